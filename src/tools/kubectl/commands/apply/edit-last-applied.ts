import { annotationLastApplied, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { toCompactJson } from '../../../../formats/index.ts';
import { command } from '../../command-line/command.ts';
import { boolean, readBy } from '../../../shared/index.ts';
import { fieldManagerFlag, fileFlags } from '../../command-line/object-flags.ts';
import { printFlags } from '../../command-line/print-flags.ts';
import { fail } from '../../errors.ts';
import { lastAppliedOf } from '../../resources/last-applied.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import { patchObject, patchTypes } from '../../server/write-objects.ts';
import { editObjects } from '../edit/edit-objects.ts';

const header = `# Please edit the 'last-applied-configuration' annotations below.
# Lines beginning with a '#' will be ignored, and an empty file will abort the edit.
#
`;

/** Kubernetes: EditOptions in ApplyEditMode. */
export const editLastApplied = command({
  name: 'edit-last-applied',
  summary: 'Edit the stored configuration that was last applied',
  usage: '(RESOURCE/NAME | -f FILENAME)',
  completes: 'resource',
  examples: [['Edit the note, not the object', 'kubectl apply edit-last-applied deployment/web']],
  flags: {
    ...fieldManagerFlag('kubectl-client-side-apply'),
    ...fileFlags,
    ...printFlags,
    'windows-line-endings': boolean('Use Windows line endings; default on Windows'),
    ...readBy({ editObjects }),
  },
  async run(call, { 'field-manager': fieldManager, selectByFlags, resultPrinter, editObjects }) {
    const { kubectl } = call;
    const found = await selectByFlags(call, { typeMeansAll: true, latest: true });
    const print = await resultPrinter(kubectl);
    const targets = (await found.load()).flatMap((target): readonly LoadedTarget[] => {
      const noted = lastAppliedOf(target.object);
      return noted === undefined ? [] : [{ ...target, object: JSON.parse(noted) as KubernetesObject }];
    });
    if (targets.length === 0)
      fail(
        'error: no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`',
      );
    return editObjects(call, targets, {
      header,
      isValidated: true,
      async save(edited, target) {
        const patch = { metadata: { annotations: { [annotationLastApplied]: `${toCompactJson(edited)}\n` } } };
        await patchObject(kubectl, target, patchTypes.merge, patch, {
          fieldManager,
        });
        await print(edited, 'edited');
      },
    });
  },
});
