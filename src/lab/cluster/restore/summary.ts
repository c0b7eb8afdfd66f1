import type { RestoredObjects } from '../../../kubernetes/api/index.ts';
import { meansTheSame, objectIn, prefix } from './keys.ts';
import type { KeyChange } from './plan.ts';

const examplesMax = 8;
/** The cluster keeps these for itself. They would hide what the user cares about. */
const byTheCluster =
  /^\/registry\/(events\/|leases\/|ipaddresses\/|services\/endpoints\/|endpointslices\/|volumeattachments\/|configmaps\/[^/]+\/kube-root-ca\.crt$|serviceaccounts\/[^/]+\/default$)/;

/** Says which objects come back, change and go away. */
export function summaryOf(changes: readonly KeyChange[]) {
  const shown = changes.filter(({ key }) => !byTheCluster.test(key));
  return {
    created: listed(shown.filter(({ today }) => today === undefined)),
    changed: listed(shown.filter(({ next, today }) => next && today && !meansTheSame(next, today))),
    deleted: listed(shown.filter(({ next }) => next === undefined)),
  };
}

function listed(changes: readonly KeyChange[]): RestoredObjects {
  const first = [0, 1, 2].flatMap((rank) => changes.filter((change) => rankOf(change) === rank).slice(0, examplesMax));
  return { count: changes.length, examples: first.slice(0, examplesMax).map(nameOf) };
}

function rankOf({ key, next, today }: KeyChange): number {
  if (key.startsWith(prefix.namespaces)) return 0;
  return objectIn(next ?? today)?.metadata.ownerReferences === undefined ? 1 : 2;
}

/** Like "Deployment shop/web". */
function nameOf({ key, next, today }: KeyChange): string {
  const object = objectIn(next ?? today);
  if (object === undefined) return JSON.stringify(key.slice(0, 100));
  const { namespace, name } = object.metadata;
  return `${object.kind} ${namespace ? `${namespace}/` : ''}${name}`.replace(/\p{C}/gu, '').slice(0, 100);
}
