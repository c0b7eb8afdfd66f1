/** The name of the only Clock. */
export const clockName = 'cluster';

/** The most nodes that a cluster can have: the largest cluster that Kubernetes supports. */
export const nodeCountMax = 5000;

/** The number in the name of a node: 3 for node-3. Returns undefined if no node can have this name. */
export function nodeNumber(name: string): number | undefined {
  const number = Number(/^node-([1-9]\d{0,3})$/.exec(name)?.[1]);
  return number <= nodeCountMax ? number : undefined;
}

/** The name of the only ControlPlane. */
export const controlPlaneName = 'lab';

/** How many control planes a lab can have. */
export const controlPlaneCounts: readonly number[] = [1, 3, 5];

/** A watch of raftmembers with this field selector gets their messages. All other watches are spared them. */
export const raftMessagesSelector = 'status.sending=true';

/** The largest snapshot that a running lab takes. It arrives in one request, and is in memory several times. */
export const restoreBytesMax = 64 * 2 ** 20;
