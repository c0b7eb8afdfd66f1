import type { KnownManifest, Neighbourhood } from './neighbourhood.ts';
import type { DeclaredPort } from './port-facts.ts';

/**
 * The manifests of a file, or else those of its folder, or else all. Other folders often repeat names and labels, for
 * another lesson or environment.
 */
export function nearestTo(file: string, manifests: readonly KnownManifest[]): readonly KnownManifest[] {
  const inFile = manifests.filter((other) => other.file === file);
  return inFile.length > 0 ? inFile : preferFolderOf(file, manifests);
}

/** The manifests of a file's folder, or else all. */
export function preferFolderOf(file: string, manifests: readonly KnownManifest[]): readonly KnownManifest[] {
  const inFolder = manifests.filter((other) => isSameFolder(other.file, file));
  return inFolder.length > 0 ? inFolder : manifests;
}

/** Compares the folders of two URIs. */
export const isSameFolder = (a: string, b: string): boolean =>
  a.slice(0, a.lastIndexOf('/') + 1) === b.slice(0, b.lastIndexOf('/') + 1);

/** The nearest manifests whose pods a Service selects. */
export const workloadsBehind = ({ file, facts }: KnownManifest, around: Neighbourhood): readonly KnownManifest[] =>
  nearestTo(file, around.workloadsWith(facts.selector, facts.namespace));

/** The ports of all containers of a pod or workload. */
export const declaredPortsOf = ({ facts }: KnownManifest): readonly DeclaredPort[] =>
  facts.pods[0]?.containers.flatMap(({ ports }) => ports) ?? [];

/** Kind and name: `Deployment web`. */
export const manifestTitle = ({ facts }: KnownManifest): string => `${facts.kind} ${facts.name?.text ?? ''}`.trim();
