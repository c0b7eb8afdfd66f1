import { argoCdNamespace, gatewayApiLabel } from '../../base/index.ts';
import {
  applications,
  gatewayGroup,
  gatewayResources,
  type ObjectRef,
  resourceRefs,
  splitApiVersion,
} from '../../kubernetes/api/index.ts';
import { ignoring } from '../../kubernetes/client/index.ts';
import { pollUntil } from '../../platform/index.ts';
import type { AddOn } from './plan.ts';
import type { ApplyCluster } from './send/apply-cluster.ts';

type Kind = Pick<ObjectRef, 'apiVersion' | 'kind'>;
type ServedKinds = readonly { readonly group: string; readonly kind: string }[];

/** How long the lab may take to serve the new kind. */
const installMsMax = 15_000;
const installPeriodMs = 200;

/** The add-on that would bring a kind which the lab lacks. */
export function addOnOfKind(served: ServedKinds, { apiVersion, kind }: Kind): AddOn | undefined {
  const { group } = splitApiVersion(apiVersion);
  if (isServed(served, group, kind)) return undefined;
  if (group === applications.group && kind === applications.kind)
    return { name: 'Argo CD', namespace: argoCdNamespace };
  return group === gatewayGroup && !served.some((each) => each.group === group) ? { name: 'Gateway API' } : undefined;
}

/** Asks the lab for the add-on of a kind, as one does with kubectl. Waits for its kinds. Rejects if they don't come. */
export async function installAddOn(
  cluster: ApplyCluster,
  kind: Kind,
  discover: () => Promise<ServedKinds>,
): Promise<void> {
  const { group } = splitApiVersion(kind.apiVersion);
  const namespaces = cluster.client.resource(resourceRefs.Namespace);
  if (group === gatewayGroup)
    // The lab installs on a change, and the label is still there if the definitions were deleted.
    for (const value of [null, 'on'])
      await namespaces.patch({ name: 'kube-system' }, { metadata: { labels: { [gatewayApiLabel]: value } } });
  else await ignoring(['AlreadyExists'], namespaces.create({ metadata: { name: argoCdNamespace }, spec: {} }));

  const wanted = group === gatewayGroup ? Object.values(gatewayResources) : [kind];
  const hasAll = async (): Promise<boolean> => {
    const served = await discover();
    return wanted.every((each) => isServed(served, group, each.kind));
  };
  if (await pollUntil(cluster.clock, hasAll, { periodMs: installPeriodMs, waitMsMax: installMsMax })) return;
  await cluster.resourceOf(kind);
}

const isServed = (served: ServedKinds, group: string, kind: string): boolean =>
  served.some((each) => each.group === group && each.kind === kind);
