import type { KnownManifest, Neighbourhood } from './neighbourhood.ts';
import type { Kustomization } from './kustomization.ts';
import { folderOf } from './paths.ts';
import type { DeclaredPort } from './port-facts.ts';

/**
 * Those of a file, or else of its kustomization, or else of the nearest folder. Other folders often repeat names and
 * labels, for another lesson or environment.
 */
export function nearestTo<T extends { readonly file: string }>(
  file: string,
  all: readonly T[],
  { builds }: Neighbourhood,
): readonly T[] {
  const inFile = all.filter((other) => other.file === file);
  return inFile.length > 0 ? inFile : builds.nearest(file, all);
}

/** The manifest that a name means. Undefined if kustomize generates the object, or if several files are equally near. */
export function referredTo(
  { file, facts }: KnownManifest,
  kind: string,
  name: string,
  around: Neighbourhood,
): KnownManifest | undefined {
  const whole = around.named(kind, name, facts.namespace).filter((other) => !around.builds.isPatch(other.file));
  const generators = generatorsOf(kind, name, around);
  if (generators.some((other) => around.builds.areTogether(file, other.file))) return undefined;
  const nearest = nearestTo(file, [...whole, ...generators], around);
  if (nearest.some((other) => other.file !== nearest[0]?.file)) return undefined;
  const manifests = nearest.filter((other) => 'facts' in other);
  return manifests.findLast((other) => other.facts.namespace === facts.namespace) ?? manifests.at(-1);
}

/** The kustomizations that make an object without a manifest. */
export const generatorsOf = (kind: string, name: string, { builds }: Neighbourhood): readonly Kustomization[] =>
  builds.kustomizations.filter(({ generated }) => generated.has(`${kind}/${name}`));

/** True if a kustomize patch may change a manifest. With a word, only patches that have it count. */
export const isPatched = ({ file, facts }: KnownManifest, { builds }: Neighbourhood, word?: string): boolean =>
  builds.patches(file, { kind: facts.kind, name: facts.name?.text }, word);

/** Compares the folders of two URIs. */
export const isSameFolder = (a: string, b: string): boolean => folderOf(a) === folderOf(b);

/** The nearest manifests whose pods a Service selects. */
export const workloadsBehind = ({ file, facts }: KnownManifest, around: Neighbourhood): readonly KnownManifest[] =>
  nearestTo(file, around.workloadsWith(facts.selector, facts.namespace), around);

/** The ports of all containers of a pod or workload. */
export const declaredPortsOf = ({ facts }: KnownManifest): readonly DeclaredPort[] =>
  facts.pods[0]?.containers.flatMap(({ ports }) => ports) ?? [];

/** Kind and name: `Deployment web`. */
export const manifestTitle = ({ facts }: KnownManifest): string => `${facts.kind} ${facts.name?.text ?? ''}`.trim();
