import * as vscode from 'vscode';
import { findResource, qualifiedName } from '../../cluster/connection/discovery.ts';
import { type ClusterSession, listSome } from '../../cluster/connection/session.ts';
import type { ObjectPath } from './object-path.ts';

/** What is in a folder of the drydock: file system. */
export async function readDirectory(session: ClusterSession, path: ObjectPath): Promise<[string, vscode.FileType][]> {
  const folder = (name: string): [string, vscode.FileType] => [encodeURIComponent(name), vscode.FileType.Directory];
  switch (path.kind) {
    case 'root':
      return [folder('cluster'), folder('namespaces')];
    case 'namespaces': {
      const namespaces = await listSome(session, await session.resourceOf({ apiVersion: 'v1', kind: 'Namespace' }));
      return namespaces.items.map((item) => folder(item.metadata.name));
    }
    case 'scope':
      return session.discovery.resources
        .filter((resource) => resource.verbs.has('list') && resource.namespaced === (path.namespace !== undefined))
        .map((resource) => folder(qualifiedName(resource)));
    case 'resource': {
      const resource = findResource(session.discovery, path);
      if (resource === undefined) return [];
      const list = await listSome(session, resource, path.namespace);
      return list.items.map((item) => [`${encodeURIComponent(item.metadata.name)}.yaml`, vscode.FileType.File]);
    }
    case 'object':
      return [];
  }
}
