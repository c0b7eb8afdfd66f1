import * as vscode from 'vscode';
import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';

/** Events about a change come a moment after it. */
const eventsMs = 1000;
/** The documents that are followed, so that one that is shown again is not followed twice. */
const followed = new Set<string>();

/**
 * Calls `refresh` when an object changes, as long as the document about it is open. A deleted object leaves the last
 * text.
 */
export function followObject(
  session: ClusterSession,
  resource: ServedResource,
  { name, namespace }: Pick<ObjectRef, 'name' | 'namespace'>,
  uri: vscode.Uri,
  refresh: () => void,
): void {
  const id = uri.toString();
  if (!resource.verbs.has('watch') || followed.has(id)) return;
  followed.add(id);
  const informer = session.objects.informer(resource);
  const versionNow = () => informer.lister.get(namespace, name)?.metadata.resourceVersion;
  let version = versionNow();
  const changes = session.objects.onDidChangeOf([resource], () => {
    const next = versionNow();
    if (next === undefined || next === version) return;
    const isFirst = version === undefined; // the watch has only started
    version = next;
    if (isFirst) return;
    refresh();
    setTimeout(refresh, eventsMs);
  });
  const closing = vscode.workspace.onDidCloseTextDocument((document) => {
    if (document.uri.toString() !== id) return;
    followed.delete(id);
    changes.dispose();
    closing.dispose();
  });
}
