import { handovers, runsControllerOf } from '../base/index.ts';
import { parseImageReference } from '../formats/index.ts';
import { catalog, createRegistry } from '../images/index.ts';
import {
  type Container,
  controllerOf,
  daemonSets,
  deployments,
  jobs,
  type Pod,
  pods,
  statefulSets,
} from '../kubernetes/api/index.ts';
import type { Client } from '../kubernetes/client/index.ts';
import { findAddOnImage } from './images.ts';

/** Finds the add-ons that a release before 0.5 could not run. Returns the value of `heldAddOnsAnnotation` by namespace. */
export async function findLeftovers(client: Client): Promise<ReadonlyMap<string, string>> {
  const allPods = (await client.resource(pods).list()).items;
  const unpulled = findUnpulledAddOnImages(allPods);
  const workloads = [
    ...(await client.resource(deployments).list()).items,
    ...(await client.resource(daemonSets).list()).items,
    ...(await client.resource(statefulSets).list()).items,
    ...(await client.resource(jobs).list()).items,
  ].map(({ metadata, spec }) => ({ metadata, spec: spec.template.spec }));

  const found = new Map<string, string>();
  for (const { metadata, spec } of [...workloads, ...allPods.filter((pod) => controllerOf(pod) === undefined)]) {
    const { namespace = '', uid } = metadata;
    const held = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].filter(
      (container) => unpulled.has(container.image ?? '') || replacesBuiltIn(container),
    );
    for (const image of new Set(held.map((container) => container.image)))
      found.set(namespace, `${found.get(namespace) ?? ''} ${uid}=${image}`.trim());
  }
  return found;
}

/** These count without a failed pull: the lab steps aside also if they wait for a Secret, or have no pod. */
function replacesBuiltIn(container: Container): boolean {
  return Object.values(handovers).some((handover) => runsControllerOf(handover, container));
}

/** Leaves out an image that some pod has run, such as one that the user has loaded under an add-on's name. */
function findUnpulledAddOnImages(allPods: readonly Pod[]): ReadonlySet<string> {
  const failed = new Set<string>();
  const pulled = new Set<string>();
  for (const { spec, status } of allPods) {
    const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
    for (const { name, image = '' } of [...(spec.initContainers ?? []), ...spec.containers]) {
      const { state, imageID } = statuses.find((each) => each.name === name) ?? {};
      if (['ErrImagePull', 'ImagePullBackOff'].includes(state?.waiting?.reason ?? '')) failed.add(image);
      else if (imageID) pulled.add(image);
    }
  }

  const registry = createRegistry(catalog);
  const isAddOn = (image: string): boolean => {
    const reference = parseImageReference(image);
    return findAddOnImage((registry.originalOf(reference) ?? reference).repository) !== undefined;
  };
  return new Set([...failed].filter((image) => !pulled.has(image) && isAddOn(image)));
}
