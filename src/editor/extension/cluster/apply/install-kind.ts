import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import { type AddOn, addOnOfKind, installAddOn } from '../../../../project/apply/index.ts';
import type { ClusterSession } from '../connection/session.ts';

type Kind = Pick<ObjectRef, 'apiVersion' | 'kind'>;

/** The add-on that would bring a kind which the lab lacks. Nothing is ever installed in another cluster. */
export function missingAddOn({ other, discovery }: ClusterSession, kind: Kind): AddOn | undefined {
  return other === undefined ? addOnOfKind(discovery.resources, kind) : undefined;
}

/** Installs the add-on of a kind, if the lab lacks it. Rejects if its kinds don't come. */
export async function installKind(session: ClusterSession, kind: Kind): Promise<void> {
  if (missingAddOn(session, kind) === undefined) return;
  await installAddOn(session, kind, async () => (await session.refreshDiscovery()).resources);
}
