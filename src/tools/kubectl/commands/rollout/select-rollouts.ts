import type { Call } from '../../command-line/command.ts';
import { fileFlags, hasFiles, selectorFlag } from '../../command-line/object-flags.ts';
import { fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import type { Targets } from '../../resources/select.ts';
import { type FlagValues, readBy } from '../../../shared/index.ts';

/** The flags that all of `kubectl rollout` have. */
export const rolloutFlags = { ...fileFlags, ...selectorFlag, ...readBy({ selectRollouts }) };

/** The types that shells offer as arguments of these commands. */
export const rollouts = { types: ['deployments', 'daemonsets', 'statefulsets'] };

/** The objects that the command names. A type without a name means all its objects. */
function selectRollouts(
  { selectByFlags }: FlagValues<typeof rolloutFlags>,
  call: Call<typeof rolloutFlags>,
): Promise<Targets> {
  if (call.args.length === 0 && !hasFiles(call.flags)) fail('required resource not specified');
  return selectByFlags(call, { typeMeansAll: true, latest: true });
}

/** Prints upstream's message for an empty selection. */
export const tellOfNone = (kubectl: Kubectl): Promise<void> =>
  kubectl.tell(`No resources found in ${kubectl.namespace} namespace.`);
