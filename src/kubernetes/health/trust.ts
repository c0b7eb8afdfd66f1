import type { Pod } from '../api/index.ts';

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
