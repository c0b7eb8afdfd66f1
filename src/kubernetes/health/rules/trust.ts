import { message } from '../../../base/index.ts';
import type { Pod } from '../../api/index.ts';
import { quote } from '../proofs.ts';
import { type Rule, stateRule } from '../rule.ts';

/** A pod whose programs wait until the user trusts their folder. */
export const trustRule: Rule<'Pod'> = stateRule('Pod', (pod) => {
  const folders = untrustedFoldersOf(pod);
  if (folders === undefined) return undefined;
  return {
    id: 'trust',
    lesson: 'first-app/cluster-node-pod',
    health: 'warning',
    sentence: message('Your own programs run once you trust this folder.'),
    short: message('waits for you'),
    proof: quote(message('Folder'), folders),
    fixes: [{ kind: 'trust', title: message('Trust this folder') }],
  };
});

/**
 * The folders that the user must trust before all programs of a pod can run, separated by commas. Undefined: none. They
 * come from the end of the kubelet's message.
 */
export function untrustedFoldersOf({ status }: Pod): string | undefined {
  const held = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ].find(({ state }) => state?.waiting?.reason === 'WaitingForTrust');
  return held === undefined ? undefined : (held.state?.waiting?.message ?? '').replace(/^.*?: /, '');
}
