import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { type Target, targetIn } from '../../cluster/apply/send-manifest.ts';
import { findDefinitions, type ServedResource } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';
import { namespaceOfFile } from '../documents/file-namespace.ts';
import type { ManifestInFile } from './manifest-in-file.ts';

/** How long an apply waits for a new kind, if a CustomResourceDefinition before it has created that kind. */
const newKindMsMax = 5000;
const newKindPeriodMs = 200;

/** A manifest with its place in the API. */
export interface NamedTarget extends Target {
  /** As kubectl names it: deployment.apps/web. */
  readonly name: string;
}

/** Finds the resource for a manifest. Waits a little if a CustomResourceDefinition has just created its kind. */
export async function targetOf(session: ClusterSession, { uri, manifest }: ManifestInFile): Promise<NamedTarget> {
  const { body, header } = manifest;
  if (body === undefined) throw new Error(manifest.problem ?? t('The YAML does not parse.'));
  const ref = { apiVersion: header.apiVersion ?? '', kind: header.kind ?? '' };
  const resource = await resourceWithin(session, ref, ref.apiVersion.includes('.') ? newKindMsMax : 0);
  const group = resource.group === '' ? '' : `.${resource.group}`;
  return {
    ...targetIn(session, resource, body as unknown as KubernetesObject, namespaceOfFile(uri)),
    name: `${header.kind?.toLowerCase() ?? '?'}${group}/${header.name ?? header.generateName ?? '?'}`,
  };
}

async function resourceWithin(
  session: ClusterSession,
  ref: { readonly apiVersion: string; readonly kind: string },
  waitMsMax: number,
): Promise<ServedResource> {
  for (let waitedMs = 0; ; waitedMs += newKindPeriodMs) {
    try {
      return await session.resourceOf(ref);
    } catch (error) {
      if (waitedMs >= waitMsMax || !(await isDefined(session, ref.kind))) throw error;
      await realClock.sleep(newKindPeriodMs);
    }
  }
}

/** True if a CustomResourceDefinition defines the kind, even if the server does not serve it yet. */
async function isDefined(session: ClusterSession, kind: string): Promise<boolean> {
  const resource = findDefinitions(session.discovery);
  if (resource === undefined) return false;
  // Another cluster may have too many definitions to list, or forbid it.
  const items =
    session.other === undefined
      ? (await session.client.resource(resource).list()).items
      : session.objects.informer(resource).lister.list();
  return items.some(({ spec }) => spec.names.kind === kind);
}
