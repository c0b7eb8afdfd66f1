import * as vscode from 'vscode';
import { apiVersionOf, controllerOf, type KubernetesObject, type ObjectRef } from '../../../../kubernetes/api/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import { type ClusterSession, listSome, nameIn } from '../../cluster/connection/session.ts';
import { compareKinds } from '../tree/kind-folders.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';

interface ObjectChoice extends vscode.QuickPickItem {
  readonly metadata: KubernetesObject['metadata'];
  readonly resource: ServedResource;
}

/** Asks the user for an object of these kinds. Without kinds, asks for one first. For commands from the palette. */
export async function pickObject(session: ClusterSession, kinds: readonly string[]): Promise<ObjectRef | undefined> {
  const served = session.discovery.resources.filter((resource) => resource.verbs.has('list'));
  const wanted =
    kinds.length === 0 ? [await pickKind(served)] : kinds.map((kind) => served.find((each) => each.kind === kind));
  const resources = wanted.filter((resource) => resource !== undefined);
  if (resources.length === 0) {
    if (kinds.length > 0) void showInformation(t('The kind {0} is not installed in this cluster.', kinds.join(', ')));
    return undefined;
  }
  const items = await listChoices(session, resources);
  if (items.length === 0)
    return void showInformation(t('There is no {0} to choose from.', resources.map(({ kind }) => kind).join(' / ')));
  const placeHolder = t('Choose by name');
  const picked = await vscode.window.showQuickPick(items, { placeHolder, matchOnDescription: true });
  if (picked === undefined) return undefined;
  const { metadata, resource } = picked;
  return {
    apiVersion: apiVersionOf(resource),
    kind: resource.kind,
    ...nameIn(session, resource, metadata),
    uid: metadata.uid,
  };
}

/** Fails only if no resource can be listed: in another cluster, the user may be allowed to see just some. */
async function listChoices(
  session: ClusterSession,
  resources: readonly ServedResource[],
): Promise<readonly ObjectChoice[]> {
  const isMixed = resources.length > 1;
  const lists = await Promise.allSettled(
    resources.map(async (resource) =>
      (await listSome(session, resource)).items
        // A Deployment stands for its ReplicaSets, and would undo a change to them.
        .filter((object) => !isMixed || controllerOf(object)?.kind !== 'Deployment')
        .map(({ metadata }) => {
          const description = [isMixed && resource.kind, metadata.namespace].filter(Boolean).join(' · ');
          return { label: metadata.name, description, metadata, resource };
        }),
    ),
  );
  if (lists.every((list) => list.status === 'rejected')) throw lists[0]?.reason;
  return lists.flatMap((list) => (list.status === 'fulfilled' ? list.value : []));
}

async function pickKind(resources: readonly ServedResource[]): Promise<ServedResource | undefined> {
  const items = resources
    .toSorted(compareKinds)
    .map((resource) => ({ label: resource.kind, description: resource.group, resource }));
  return (await vscode.window.showQuickPick(items, { placeHolder: t('Kind') }))?.resource;
}
