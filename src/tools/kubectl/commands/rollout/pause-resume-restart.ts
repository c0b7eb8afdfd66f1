import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { type Call, type Command, command } from '../../command-line/command.ts';
import { fieldManagerFlag } from '../../command-line/object-flags.ts';
import { printFlags } from '../../command-line/print-flags.ts';
import { Errors, textInside } from '../../errors.ts';
import { asTyped } from '../../resources/typed.ts';
import { patchObject, patchTypes } from '../../server/write-objects.ts';
import { groupKind, groupResource } from '../../server/mapping.ts';
import { type Controller, planRestart } from '../../resources/rollouts.ts';
import { rolloutFlags, rollouts, tellOfNone } from './select-rollouts.ts';
import { type FlagValues, readBy } from '../../../shared/index.ts';

const changeFlags = {
  ...rolloutFlags,
  ...printFlags,
  ...fieldManagerFlag('kubectl-rollout'),
  ...readBy({ changeRollouts }),
};

/**
 * Returns the patch for one object, or why it can't be changed: a text that follows its name, or a whole Error.
 * nowMs: the current time.
 */
type Change = (kind: string, object: Controller, nowMs: number) => object | string | Error;

/**
 * Changes each object. Continues after errors. Kubernetes: kubectl/pkg/cmd/rollout, RunPause, RunResume and RunRestart.
 */
async function changeRollouts(
  { 'field-manager': fieldManager, selectRollouts, resultPrinter }: FlagValues<typeof changeFlags>,
  call: Call<typeof changeFlags>,
  operation: string,
  change: Change,
): Promise<void> {
  const { kubectl } = call;
  const targets = await selectRollouts(call);
  const print = await resultPrinter(kubectl, { keepsOrder: true });
  const { found: loaded, error } = await targets.collect();
  const errors: unknown[] = error === undefined ? [] : [error];
  if (loaded.length === 0 && errors.length === 0) await tellOfNone(kubectl);
  for (const target of loaded) {
    const patch = change(groupKind(target.mapping), target.object as Controller, kubectl.machine.clock.nowMs());
    if (typeof patch === 'string') {
      errors.push(new Error(`error: ${groupResource(target.mapping)} ${JSON.stringify(target.name)} ${patch}`));
      continue;
    }
    if (patch instanceof Error) {
      errors.push(patch);
      continue;
    }
    const options = { fieldManager };
    await patchObject(kubectl, target, patchTypes.strategic, patch, options).then(
      (result: KubernetesObject) => print(asTyped(result), operation),
      (error: unknown) => errors.push(new Error(`failed to patch: ${textInside(error)}`)),
    );
  }
  if (errors.length > 0) throw errors.length === 1 ? errors[0] : new Errors(errors);
}

const pause = command({
  name: 'pause',
  summary: 'Pause a rollout until you resume it',
  usage: 'RESOURCE',
  completes: { types: ['deployments'] },
  examples: [['Make several changes that roll out as one', 'kubectl rollout pause deployment/web']],
  flags: changeFlags,
  run: (call, { changeRollouts }) =>
    changeRollouts(call, 'paused', (kind, { spec }) => {
      if (kind !== 'Deployment.apps') return 'pausing is not supported';
      return spec.paused === true ? 'is already paused' : { spec: { paused: true } };
    }),
});

const resume = command({
  name: 'resume',
  summary: 'Continue a paused rollout',
  usage: 'RESOURCE',
  completes: { types: ['deployments'] },
  examples: [['Roll out what was changed meanwhile', 'kubectl rollout resume deployment/web']],
  flags: changeFlags,
  run: (call, { changeRollouts }) =>
    changeRollouts(call, 'resumed', (kind, { spec }) => {
      if (kind !== 'Deployment.apps') return 'resuming is not supported';
      return spec.paused === true ? { spec: { paused: null } } : 'is not paused';
    }),
});

const restart = command({
  name: 'restart',
  summary: 'Replace all pods, one after another',
  usage: 'RESOURCE',
  completes: rollouts,
  examples: [
    ['New pods with the same template', 'kubectl rollout restart deployment/web'],
    ['All deployments with a label', 'kubectl rollout restart deployment --selector=app=web'],
  ],
  flags: changeFlags,
  run: (call, { changeRollouts }) =>
    changeRollouts(call, 'restarted', (kind, controller, nowMs) => {
      if (!/^(Deployment|DaemonSet|StatefulSet)\.apps$/.test(kind)) return 'restarting is not supported';
      const change = planRestart(controller, nowMs);
      if (change.type === 'paused') return "can't restart paused deployment (run rollout resume first)";
      if (change.type === 'patch') return change.body;
      return new Error(
        `failed to create patch for ${controller.metadata.name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
      );
    }),
});

/** `kubectl rollout pause`, `restart` and `resume` */
export const changes: readonly Command[] = [pause, restart, resume];
