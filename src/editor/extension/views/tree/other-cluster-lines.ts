import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import type { OtherCluster } from '../../cluster/connection/session.ts';
import { leaf, type TreeEntry, type TreeSource } from './tree-entry.ts';

/** The first line of the tree. It stands for the control plane, of which most clusters show nothing. */
export function clusterLine({ name }: OtherCluster, { server, version, text }: TreeSource): TreeEntry {
  const about = `${version} · ${server.replace(/^https:\/\//, '')}`;
  const tooltip = text('This is not the lab. You are asked before each change.');
  return { ...leaf('otherCluster', name, about, 'cloud', 'otherCluster'), accessibleLabel: name, tooltip };
}

/** Why not all objects of a resource are shown, in a few words. Undefined: all are. */
export function gapText(resource: ServedResource | undefined, { other, text }: TreeSource): string | undefined {
  const gap = resource && other?.gapOf(resource);
  return gap && (gap === 'forbidden' ? text('no permission') : text('too many to show all'));
}

/** A line that offers another namespace: if only one is shown, or if a list would be shorter then. */
export function scopeLines(id: string, resource: ServedResource | undefined, source: TreeSource): readonly TreeEntry[] {
  const { other, text } = source;
  if (other === undefined) return [];
  const gap = gapText(resource, source);
  if (resource !== undefined && gap === undefined) return [];
  if (resource?.namespaced === false) return [leaf(`gap/${id}`, gap ?? '', '', 'info', 'note')];
  const label = text('Choose Namespace');
  return [{ ...leaf(`gap/${id}`, label, gap ?? '', 'info', 'gap'), accessibleLabel: label }];
}

/** For a user who may not list namespaces, or who looks at only one. */
export function namespacesOf(names: Iterable<string>): readonly KubernetesObject[] {
  return [...new Set(names)].map(
    (name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }) as KubernetesObject,
  );
}
