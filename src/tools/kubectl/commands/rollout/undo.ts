import { command } from '../../command-line/command.ts';
import { integer } from '../../../shared/index.ts';
import { dryRunFlag, printFlags } from '../../command-line/print-flags.ts';
import { templateText } from '../../describe/pod-template.ts';
import { fail, textInside } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import type { DryRun } from '../../printers/name.ts';
import { type Controller, planRollback } from '../../resources/rollouts.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import { asTyped } from '../../resources/typed.ts';
import { patchObject } from '../../server/write-objects.ts';
import { groupKind } from '../../server/mapping.ts';
import { checkHasRevisions } from './history.ts';
import { readRevisions } from './revisions.ts';
import { rolloutFlags, rollouts } from './select-rollouts.ts';

export const undo = command({
  name: 'undo',
  summary: 'Go back to an earlier version',
  usage: '(TYPE NAME | TYPE/NAME) [flags]',
  completes: rollouts,
  examples: [
    ['Back to the version before', 'kubectl rollout undo deployment/web'],
    ['Back to version 3', 'kubectl rollout undo deployment/web --to-revision=3'],
  ],
  flags: {
    ...rolloutFlags,
    ...printFlags,
    ...dryRunFlag,
    'to-revision': integer('The version to go back to; 0: the previous one'),
  },
  async run(call, { 'to-revision': toRevision, readDryRun, selectRollouts, resultPrinter }) {
    const { kubectl } = call;
    const dryRun = readDryRun(kubectl);
    const targets = await selectRollouts(call);
    const print = await resultPrinter(kubectl, { dryRun, keepsOrder: true });
    await targets.visit(async (target) => {
      checkHasRevisions(groupKind(target.mapping), 'rollbacker', 'retrieving rollbacker');
      await print(asTyped(target.object), await rollBack(kubectl, target, toRevision, dryRun));
    });
  },
});

/** Rolls one object back. Resolves with the message for the user. Kubernetes: polymorphichelpers.Rollbacker. */
async function rollBack(kubectl: Kubectl, target: LoadedTarget, toRevision: number, dryRun: DryRun): Promise<string> {
  const isDeployment = target.mapping.resource === 'deployments';
  const controller = target.object as Controller;
  const { name } = controller.metadata;
  const missing = new Error(`unable to find specified revision ${toRevision} in history`);
  if (toRevision < 0) throw missing;
  const revisions = await readRevisions(kubectl, target);
  if (toRevision === 0 && revisions.length < 2)
    throw new Error(
      isDeployment
        ? `no rollout history found for deployment ${JSON.stringify(name)}`
        : 'no last revision to roll back to',
    );
  const wanted = toRevision === 0 ? revisions.at(-2) : revisions.find(({ number }) => number === toRevision);
  if (wanted === undefined) throw missing;
  if (dryRun === 'client') return `${isDeployment ? '' : 'will roll back to '}${templateText(wanted.template)}`;
  const change = planRollback(controller, wanted);
  if (change.type === 'paused')
    fail("you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again");
  if (change.type === 'unchanged') return `skipped rollback (current template already matches revision ${toRevision})`;
  await patchObject(kubectl, target, change.patchType, change.body, { dryRun }).catch((error: unknown) =>
    fail(`failed restoring revision ${toRevision}: ${textInside(error)}`),
  );
  return 'rolled back';
}
