import {
  createMergePatch,
  createStrategicMergePatch,
  type JsonObject,
  type KubernetesObject,
} from '../../../../kubernetes/api/index.ts';
import { toCompactJson } from '../../../../formats/index.ts';
import { command } from '../../command-line/command.ts';
import { boolean, readBy, text } from '../../../shared/index.ts';
import {
  fieldManagerFlag,
  fileFlags,
  readValidation,
  saveConfigFlag,
  validateFlag,
} from '../../command-line/object-flags.ts';
import { printFlags } from '../../command-line/print-flags.ts';
import { recordFlag } from '../../command-line/record-flag.ts';
import { fail } from '../../errors.ts';
import { withLastApplied } from '../../resources/last-applied.ts';
import { patchSchemaOf } from '../../resources/patch-schema.ts';
import { patchObject, patchTypes } from '../../server/write-objects.ts';
import { editObjects, objectHeader } from './edit-objects.ts';

export const edit = command({
  name: 'edit',
  summary: 'Change an object in your editor',
  usage: '(RESOURCE/NAME | -f FILENAME)',
  completes: 'resource',
  description:
    'Opens the object as YAML. When you save and close the file, your changes are sent to the server. The editor comes from KUBE_EDITOR or EDITOR; otherwise it is vi, or notepad on Windows.',
  examples: [
    ['Edit a Deployment', 'kubectl edit deployment web'],
    ['In VS Code', 'KUBE_EDITOR="code --wait" kubectl edit deployment web'],
    ['As JSON', 'kubectl edit deployment web -o json'],
  ],
  flags: {
    ...fieldManagerFlag('kubectl-edit'),
    ...fileFlags,
    ...printFlags,
    ...recordFlag,
    ...saveConfigFlag,
    ...validateFlag,
    'output-patch': boolean('Print what is sent'),
    subresource: text('Edit this part of the object, e.g. status or scale'),
    'windows-line-endings': boolean('Use Windows line endings; default on Windows'),
    ...readBy({ editObjects }),
  },
  async run(
    call,
    {
      subresource,
      validate,
      'field-manager': fieldManager,
      'save-config': saveConfig,
      'output-patch': outputPatch,
      selectByFlags,
      editObjects,
      resultPrinter,
      recorded,
    },
  ) {
    const { kubectl } = call;
    const found = await selectByFlags(call, { subresource, typeMeansAll: true, latest: true });
    const fieldValidation = readValidation(validate);
    const targets = await found.load();
    if (targets.length === 0) fail('edit cancelled, no objects found');
    const options = { fieldManager, fieldValidation, subresource };
    return editObjects(call, targets, {
      header: objectHeader,
      isValidated: fieldValidation !== 'Ignore',
      async save(edited, target) {
        // Only some of the output formats can be edited, so this is checked first.
        const print = await resultPrinter(kubectl);
        const { managedFields = [] } = target.object.metadata;
        const whole = { ...edited, metadata: { ...edited.metadata, managedFields } };
        const after = recorded(call, saveConfig ? withLastApplied(whole) : whole);
        const patch = createPatch({ ...target.object, metadata: { ...target.object.metadata, managedFields } }, after);
        if (patch.text === '{}') return print(edited, 'skipped');
        if (outputPatch) await kubectl.print(`Patch: ${patch.text}`);
        return print(await patchObject(kubectl, target, patch.type, patch.text, options), 'edited');
      },
    });
  },
});

function createPatch(before: KubernetesObject, after: KubernetesObject) {
  const [a, b] = [before, after] as unknown as readonly [JsonObject, JsonObject];
  const schema = patchSchemaOf(before.apiVersion ?? '', before.kind ?? '');
  const patch = schema === undefined ? createMergePatch(a, b) : createStrategicMergePatch(a, b, schema);
  const metadata = patch['metadata'] as JsonObject | undefined;
  if (patch['apiVersion'] !== undefined || patch['kind'] !== undefined || metadata?.['name'] !== undefined)
    fail('At least one of apiVersion, kind and name was changed');
  return {
    type: schema === undefined ? patchTypes.merge : patchTypes.strategic,
    text: toCompactJson(patch),
  } as const;
}
