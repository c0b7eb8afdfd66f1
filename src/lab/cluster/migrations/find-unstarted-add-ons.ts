import { findAddOnImage } from '../../../add-ons/index.ts';
import { handovers, runsControllerOf } from '../../../base/index.ts';
import { parseImageReference } from '../../../formats/index.ts';
import { catalog, createRegistry } from '../../../images/index.ts';
import {
  type Container,
  controllerOf,
  daemonSets,
  deployments,
  jobs,
  type KubernetesObject,
  namespaces,
  type PodSpec,
  pods,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import { ranBefore } from './node-runtimes.ts';
import type { StoredObjects } from './stored-objects.ts';

/** Releases 0.6 to 0.8 listed such add-ons on their Namespace, as words of the form WORKLOAD_UID=IMAGE. */
export const heldAnnotation = 'lab.drydock.dev/held-add-ons';

/** The add-ons that were installed with a release before 0.5 and have never run, as words of `heldAnnotation`. */
export function findUnstartedAddOns(objects: StoredObjects): ReadonlySet<string> {
  const listed = objects.map(namespaces, ({ metadata }) => metadata.annotations?.[heldAnnotation]?.split(' ') ?? []);
  return new Set([...listed.flat(), ...(ranBefore(objects, 5) ? findInWorkloads(objects) : [])]);
}

function findInWorkloads(objects: StoredObjects): readonly string[] {
  const unpulled = findUnpulledAddOnImages(objects);
  const wordsOf = ({ metadata }: KubernetesObject, spec: PodSpec | undefined) =>
    [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
      .filter((container) => unpulled.has(container.image ?? '') || replacesBuiltIn(container))
      .map(({ image }) => `${metadata.uid}=${image}`);

  return [
    ...objects.map(deployments, (each) => wordsOf(each, each.spec.template.spec)),
    ...objects.map(daemonSets, (each) => wordsOf(each, each.spec.template.spec)),
    ...objects.map(statefulSets, (each) => wordsOf(each, each.spec.template.spec)),
    ...objects.map(jobs, (each) => wordsOf(each, each.spec.template.spec)),
    ...objects.map(pods, (pod) => (controllerOf(pod) === undefined ? wordsOf(pod, pod.spec) : [])),
  ].flat();
}

/** These count without a failed pull: the lab steps aside also if they wait for a Secret, or have no pod. */
export function replacesBuiltIn(container: Container): boolean {
  return Object.values(handovers).some((handover) => runsControllerOf(handover, container));
}

/** Leaves out an image that some pod has run, such as one that the user has loaded under an add-on's name. */
function findUnpulledAddOnImages(objects: StoredObjects): ReadonlySet<string> {
  const failed = new Set<string>();
  const pulled = new Set<string>();
  objects.map(pods, ({ spec, status }) => {
    const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
    for (const { name, image = '' } of [...(spec.initContainers ?? []), ...spec.containers]) {
      const { state, imageID } = statuses.find((each) => each.name === name) ?? {};
      if (['ErrImagePull', 'ImagePullBackOff'].includes(state?.waiting?.reason ?? '')) failed.add(image);
      else if (imageID) pulled.add(image);
    }
  });

  const registry = createRegistry(catalog);
  const isAddOn = (image: string): boolean => {
    const reference = parseImageReference(image);
    return findAddOnImage((registry.originalOf(reference) ?? reference).repository) !== undefined;
  };
  return new Set([...failed].filter((image) => !pulled.has(image) && isAddOn(image)));
}
