import * as vscode from 'vscode';
import { apiVersionOf, type ObjectRef } from '../../../kubernetes/api/index.ts';
import type { ServedResource } from '../connection/discovery.ts';
import { type ClusterSession, listSome, nameIn } from '../connection/session.ts';
import { t } from '../ui/l10n.ts';

/** Asks the user for an object, and first for its kind if needed. For commands from the command palette. */
export async function pickObject(session: ClusterSession, kind: string | undefined): Promise<ObjectRef | undefined> {
  const resources = session.discovery.resources.filter((resource) => resource.verbs.has('list'));
  const resource = kind === undefined ? await pickKind(resources) : resources.find((each) => each.kind === kind);
  if (resource === undefined) return undefined;
  const { items } = await listSome(session, resource);
  const picked = await vscode.window.showQuickPick(
    items.map(({ metadata }) => ({ label: metadata.name, description: metadata.namespace ?? '', metadata })),
    { placeHolder: resource.kind },
  );
  if (picked === undefined) return undefined;
  const { metadata } = picked;
  return {
    apiVersion: apiVersionOf(resource),
    kind: resource.kind,
    ...nameIn(session, resource, metadata),
    uid: metadata.uid,
  };
}

async function pickKind(resources: readonly ServedResource[]): Promise<ServedResource | undefined> {
  const items = resources.map((resource) => ({ label: resource.kind, description: resource.group, resource }));
  return (await vscode.window.showQuickPick(items, { placeHolder: t('Kind') }))?.resource;
}
