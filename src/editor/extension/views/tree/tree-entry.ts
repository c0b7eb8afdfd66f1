import type { Translate } from '../../../../base/index.ts';
import type { KubernetesObject, ObjectRef } from '../../../../kubernetes/api/index.ts';
import type { ReleaseName, RevisionSummary } from '../../../../project/index.ts';
import type { Health, Reason } from '../../../../why/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import type { OtherCluster } from '../../cluster/connection/session.ts';

/** One line of the Cluster tree. It uses nothing from VS Code. */
export interface TreeEntry {
  /** Unique in the tree. It stays the same after a refresh. */
  readonly id: string;
  readonly label: string;
  readonly description: string;
  readonly icon: TreeIcon;
  /** Words for the `when` clauses of context menus, separated by spaces. */
  readonly context: string;
  readonly expandable: 'no' | 'collapsed' | 'expanded';
  /** The text for screen readers. */
  readonly accessibleLabel: string;
  readonly tooltip: string;
  /** The object of this line, if it shows one. */
  readonly ref?: ObjectRef;
  /** The Helm release that this line is about. */
  readonly release?: ReleaseName;
  readonly target?: TreeTarget;
}

export type TreeIcon =
  'node' | 'namespace' | 'folder' | 'section' | 'more' | 'cloud' | 'info' | 'release' | 'values' | Health;

/** Describes which children an entry has. */
export type TreeTarget =
  | { readonly kind: 'controlPlane' }
  | { readonly kind: 'nodes' }
  | { readonly kind: 'node'; readonly name: string }
  | { readonly kind: 'namespaces' }
  | { readonly kind: 'namespace'; readonly name: string }
  | { readonly kind: 'customKinds'; readonly namespace: string }
  | { readonly kind: 'clusterScoped' }
  | { readonly kind: 'releases'; readonly namespace: string }
  | { readonly kind: 'release' | 'releaseSecrets'; readonly release: ReleaseName }
  | { readonly kind: 'objects'; readonly resource: ServedResource; readonly namespace?: string };

/** The data for the tree. Asking for objects starts their watch. Undefined: they are not loaded yet. */
export interface TreeSource {
  readonly server: string;
  readonly version: string;
  /** Only if the cluster is not the lab. */
  readonly other?: OtherCluster;
  readonly resources: readonly ServedResource[];
  objects(resource: ServedResource): Iterable<KubernetesObject> | undefined;
  /** What is in the Secret of a release's revision. Undefined: it is being read. */
  summaryOf(secret: KubernetesObject): RevisionSummary | { readonly error: string } | undefined;
  /** How many lines of a list are shown. "Show more" increases it. */
  limitOf(id: string): number;
  /** Why an object is not as it should be, if it is known. */
  reasonOf(ref: ObjectRef): Reason | undefined;
  /** All reasons, errors first. */
  readonly reasons: readonly Reason[];
  /** The learner looks for a cause that may be a component. Its state is a verdict of ours, and no word of kubectl. */
  readonly mayBeComponent?: boolean | undefined;
  /** The namespaces of the open lesson. */
  readonly lessonNamespaces?: readonly string[];
  readonly text: Translate;
  nowMs(): number;
}

/** A line without children. A screen reader says its label and its description. */
export function leaf(id: string, label: string, description: string, icon: TreeIcon, context: string): TreeEntry {
  const accessibleLabel = `${label} ${description}`.trim();
  return { id, label, description, icon, context, expandable: 'no', accessibleLabel, tooltip: '' };
}

/** A heading with lines below it. */
export function section(
  id: string,
  label: string,
  description: string,
  target: TreeTarget,
  expandable: TreeEntry['expandable'],
): TreeEntry {
  return { ...leaf(id, label, description, 'section', `section ${id}`), expandable, target };
}

/** The tree shows only what can be listed and watched. */
export const isWatched = ({ verbs }: ServedResource): boolean => verbs.has('watch') && verbs.has('list');

export const watchedResource = ({ resources }: TreeSource, group: string, kind: string) =>
  resources.find((candidate) => candidate.group === group && candidate.kind === kind && isWatched(candidate));

/** The objects of a kind that are known so far. Starts their watch. */
export function objectsOf(source: TreeSource, group: string, kind: string): Iterable<KubernetesObject> {
  const resource = watchedResource(source, group, kind);
  return resource === undefined ? [] : (source.objects(resource) ?? []);
}
