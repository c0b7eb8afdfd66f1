import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import { type GroupResource, qualifiedName, type ServedResource } from '../../cluster/connection/discovery.ts';

/** What a path in the drydock: file system stands for. */
export type ObjectPath =
  | { readonly kind: 'root' }
  | { readonly kind: 'namespaces' }
  | { readonly kind: 'scope'; readonly namespace: string | undefined }
  | ({ readonly kind: 'resource'; readonly namespace: string | undefined } & GroupResource)
  | FilePath;

/** The path of one object. */
export interface FilePath extends GroupResource {
  readonly kind: 'object';
  readonly namespace: string | undefined;
  readonly name: string;
}

/**
 * Makes a path such as /namespaces/default/deployments.apps/web.yaml or /cluster/nodes/node-1.yaml. Resources are named
 * as in kubectl.
 */
export function objectPath(
  resource: Pick<ServedResource, 'resource' | 'group' | 'namespaced'>,
  ref: Pick<ObjectRef, 'name' | 'namespace'>,
): string {
  const scope = resource.namespaced ? `namespaces/${encodeURIComponent(ref.namespace ?? 'default')}` : 'cluster';
  return `/${scope}/${qualifiedName(resource)}/${encodeURIComponent(ref.name)}.yaml`;
}

/** Parses such a path. Returns undefined if it is invalid. */
export function parseObjectPath(path: string): ObjectPath | undefined {
  const parts = path
    .split('/')
    .filter((part) => part !== '')
    .map(decodeURIComponent);
  if (parts.length === 0) return { kind: 'root' };
  const isCluster = parts[0] === 'cluster';
  if (!isCluster && parts[0] !== 'namespaces') return undefined;
  if (!isCluster && parts.length === 1) return { kind: 'namespaces' };
  const namespace = isCluster ? undefined : parts[1];
  const rest = parts.slice(isCluster ? 1 : 2);
  const [resourceName, file] = rest;
  if (resourceName === undefined) return { kind: 'scope', namespace };
  const dot = resourceName.indexOf('.');
  const resource = dot < 0 ? resourceName : resourceName.slice(0, dot);
  const group = dot < 0 ? '' : resourceName.slice(dot + 1);
  if (file === undefined) return { kind: 'resource', namespace, resource, group };
  if (rest.length > 2 || !file.endsWith('.yaml')) return undefined;
  return { kind: 'object', namespace, resource, group, name: file.slice(0, -'.yaml'.length) };
}

/** Puts the context of another cluster before a path: /contexts/prod/namespaces/…. The lab has none. */
export function inContext(context: string | undefined, path: string): string {
  return context === undefined ? path : `/contexts/${encodeURIComponent(context)}${path}`;
}

/** Undoes inContext. */
export function splitContext(whole: string): { readonly context: string | undefined; readonly path: string } {
  const [, context, path = ''] = /^\/contexts\/([^/]+)(.*)$/.exec(whole) ?? [];
  return context === undefined ? { context, path: whole } : { context: decodeURIComponent(context), path };
}
