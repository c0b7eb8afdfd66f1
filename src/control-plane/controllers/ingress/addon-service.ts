import { fieldsOf } from '../../../base/index.ts';
import { annotationLastApplied, sameValue, type Service, services } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';

/*
 * Tutorials change the Service of minikube's ingress addon, and the official manifests have one of its name. So the lab
 * only creates it, and keeps its selector on the addon's pod.
 */

/** Points a Service at other pods, and leaves the rest as the user has made it. */
export async function selectPods(client: Client, service: Service, selector: object): Promise<Service> {
  if (sameValue(service.spec.selector, selector)) return service;
  const patch = [{ op: 'add', path: '/spec/selector', value: selector }];
  return client.resource(services).patch(service.metadata, patch, { type: 'application/json-patch+json' });
}

/** True if a user has applied a manifest over a Service of this field manager. */
export function isAppliedOver({ metadata }: Service, fieldManager: string): boolean {
  const isAppliedOnServer = metadata.managedFields?.some(
    ({ manager, operation }) => operation === 'Apply' && manager !== fieldManager,
  );
  return isAppliedOnServer === true || metadata.annotations?.[annotationLastApplied] !== undefined;
}

/** Gives a Service the selector of the user's last `kubectl apply` back, if that is known. */
export async function restoreSelector(client: Client, service: Service): Promise<void> {
  let applied: unknown;
  try {
    applied = JSON.parse(service.metadata.annotations?.[annotationLastApplied] ?? '');
  } catch {
    return; // a server-side apply leaves no record
  }
  await selectPods(client, service, fieldsOf(applied, 'spec', 'selector'));
}
