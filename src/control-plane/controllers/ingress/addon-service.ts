import { fieldsOf } from '../../../base/index.ts';
import { annotationLastApplied, sameValue, type Service, services } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/*
 * Tutorials change the Service of minikube's ingress addon, and the official manifests have one of its name. So the lab
 * only creates it, and keeps its selector on the addon's pod.
 */

type Selector = Readonly<Record<string, string>>;

/** Has the selector that the lab has replaced, as JSON. */
const usersSelectorAnnotation = 'lab.drydock.dev/replaced-selector';

/** Points a Service at the addon's pod, and leaves the rest as the user has made it. */
export async function selectAddon(client: Client, service: Service, addonLabels: Selector): Promise<Service> {
  const { selector = {} } = service.spec;
  if (sameValue(selector, addonLabels)) return service;
  // kubectl merges the user's selector into the addon's.
  const own = Object.entries(selector).filter(([key, value]) => addonLabels[key] !== value);
  return setSelector(client, service, addonLabels, JSON.stringify(Object.fromEntries(own)));
}

/** True if a user has applied a manifest over a Service of this field manager. */
export function isAppliedOver({ metadata }: Service, fieldManager: string): boolean {
  const isAppliedOnServer = metadata.managedFields?.some(
    ({ manager, operation }) => operation === 'Apply' && manager !== fieldManager,
  );
  return isAppliedOnServer === true || metadata.annotations?.[annotationLastApplied] !== undefined;
}

/** Gives a Service the selector back that `selectAddon` has replaced, if there was one. */
export async function restoreSelector(client: Client, service: Service): Promise<void> {
  let selector: object;
  try {
    selector = fieldsOf(JSON.parse(service.metadata.annotations?.[usersSelectorAnnotation] ?? ''));
  } catch {
    return;
  }
  await setSelector(client, service, selector, null);
}

function setSelector(client: Client, service: Service, selector: object, replaced: string | null): Promise<Service> {
  const removed = Object.fromEntries(Object.keys(service.spec.selector ?? {}).map((key) => [key, null]));
  const { resourceVersion } = service.metadata;
  return client.resource(services).patch(service.metadata, {
    metadata: { resourceVersion, annotations: { [usersSelectorAnnotation]: replaced } },
    spec: { selector: { ...removed, ...selector } },
  });
}
