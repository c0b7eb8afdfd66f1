import { command } from '../../command-line/command.ts';
import { integer } from '../../../shared/index.ts';
import { printFlags } from '../../command-line/print-flags.ts';
import { templateText } from '../../describe/pod-template.ts';
import { fail } from '../../errors.ts';
import { alignRows, describeColumns } from '../../../../formats/index.ts';
import type { Revision } from '../../resources/rollouts.ts';
import { asTyped } from '../../resources/typed.ts';
import { groupKind } from '../../server/mapping.ts';
import { readRevisions } from './revisions.ts';
import { rolloutFlags, rollouts } from './select-rollouts.ts';

export const history = command({
  name: 'history',
  summary: 'Show earlier versions',
  usage: '(TYPE NAME | TYPE/NAME) [flags]',
  completes: rollouts,
  examples: [
    ['All versions', 'kubectl rollout history deployment/web'],
    ['The pod template of version 3', 'kubectl rollout history deployment/web --revision=3'],
  ],
  flags: { ...rolloutFlags, ...printFlags, revision: integer('Show the pods of this revision') },
  async run(call, { revision, output, selectRollouts, resultPrinter }) {
    const { kubectl } = call;
    const targets = await selectRollouts(call);
    if (revision < 0) fail(`revision must be a positive integer: ${revision}`);
    const print = await resultPrinter(kubectl, { keepsOrder: true });
    await targets.visit(async (target) => {
      checkHasRevisions(groupKind(target.mapping), 'history viewer', 'retrieving history');
      const revisions = await readRevisions(kubectl, target);
      const wanted = revision === 0 ? undefined : revisions.find(({ number }) => number === revision);
      const isMissing = revision > 0 && wanted === undefined;
      if (output !== '') {
        if (isMissing) fail('unable to find the specified revision');
        for (const { object } of wanted === undefined ? revisions : [wanted]) await print(asTyped(object), '');
        return;
      }
      if (isMissing && revisions.length > 0) fail('unable to find the specified revision');
      const head = revision === 0 ? '' : `with revision #${revision}`;
      await print(target.object, `${head}\n${textOf(revisions, wanted)}`);
    });
  },
});

function textOf(revisions: readonly Revision[], wanted: Revision | undefined): string {
  if (revisions.length === 0) return 'No rollout history found.';
  if (wanted !== undefined) {
    const { metadata, ...rest } = wanted.template;
    const cause = wanted.patch === undefined ? wanted.changeCause : '';
    const annotations =
      cause === '' ? metadata?.annotations : { ...metadata?.annotations, 'kubernetes.io/change-cause': cause };
    return templateText({
      ...rest,
      metadata: { ...metadata, ...(annotations === undefined ? {} : { annotations }) },
    } as Revision['template']);
  }
  const rows = revisions.map(({ number, changeCause }) => [number, changeCause || '<none>']);
  return alignRows([['REVISION', 'CHANGE-CAUSE'], ...rows], describeColumns);
}

/** Throws if the kind has no rollouts. Kubernetes: kubectl/pkg/apps, GroupKindElement. */
export function checkHasRevisions(kind: string, tool: string, doing: string): void {
  if (/^(Deployment|DaemonSet|StatefulSet)\.apps$/.test(kind)) return;
  const name = JSON.stringify(kind);
  if (/^(Pod|ReplicationController|(Job|CronJob)\.batch|ReplicaSet\.apps)$/.test(kind))
    fail(`no ${tool} has been implemented for ${name}`);
  const [own = '', ...group] = kind.split('.');
  fail(`error ${doing} for ${name}, no visitor method exists for {${group.join('.')} ${own}}`);
}
