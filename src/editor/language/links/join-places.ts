import { addTo } from '../../../base/index.ts';
import { keyText, mergedPairs } from '../documents/nodes.ts';
import type { Builds } from './builds.ts';
import { followPath, scalarAt } from './follow-path.ts';
import { isLabel, type Location } from './mentions.ts';
import { isSameNamespace } from './neighbourhood.ts';
import { folderOf } from './paths.ts';

/** The places that must change together. */
export interface JoinedPlaces {
  readonly places: readonly Location[];
  /** A use that can mean several copies of an object, and would lose one of them. */
  readonly ambiguousUse: Location | undefined;
}

/** From where a name is looked up. The places of one scope always change together. */
type Scope = Pick<Location, 'file' | 'namespace'>;

/** Finds the names of all objects with the kind and name of the one that has a place. */
export type CopyFinder = (place: Location) => readonly Location[];

interface Link {
  readonly from: Location;
  readonly to: readonly Location[];
}

/** Follows uses to their definitions and back. All places have the same name or label, in any namespace. */
export function joinPlaces(
  start: Location,
  places: readonly Location[],
  copiesOf: CopyFinder,
  builds: Builds,
): JoinedPlaces {
  const links = linksAmong(places, copiesOf, builds);
  const neighbours = new Map<string, string[]>();
  for (const { from, to } of links) {
    if (areCopies(from.file, to, builds)) continue;
    for (const other of to) {
      addTo(neighbours, scopeKey(from), scopeKey(other));
      addTo(neighbours, scopeKey(other), scopeKey(from));
    }
  }
  const reached = new Set([scopeKey(start)]);
  for (const scope of reached) for (const other of neighbours.get(scope) ?? []) reached.add(other);

  const isReached = (place: Location): boolean => reached.has(scopeKey(place));
  const isCut = ({ from, to }: Link): boolean =>
    !from.isDefinition && to.some((other) => other.isDefinition && isReached(other) !== isReached(from));
  return { places: places.filter(isReached), ambiguousUse: links.find(isCut)?.from };
}

/** The nearest definitions. Files that repeat an object of this file are hidden. In a folder, the exact namespace wins. */
export function meantBy(
  { file, namespace }: Scope,
  definitions: readonly Location[],
  builds: Builds,
): readonly Location[] {
  const visible = definitions.filter((other) => isSameNamespace(namespace, other.namespace));
  const own = new Set(visible.filter((other) => other.file === file).map(ownerOf));
  const hidden = new Set(visible.filter((other) => own.has(ownerOf(other))).map((other) => other.file));
  const nearest = builds.nearest(file, visible).filter((other) => other.file === file || !hidden.has(other.file));
  const exact = new Set(nearest.filter((other) => other.namespace === namespace).map(ownerInFolder));
  return nearest.filter((other) => other.namespace === namespace || !exact.has(ownerInFolder(other)));
}

/** True if one object is in several folders or namespaces, and no kustomization joins them to the file. */
export function areCopies(file: string, definitions: readonly Location[], builds: Builds): boolean {
  const loose = definitions.filter((other) => !builds.areTogether(file, other.file));
  const copies = new Set(loose.map((other) => `${ownerInFolder(other)} ${other.isDefinition && other.namespace}`));
  return copies.size > new Set(loose.map(ownerOf)).size;
}

function linksAmong(places: readonly Location[], copiesOf: CopyFinder, builds: Builds): readonly Link[] {
  const definitions = places.filter(({ isDefinition }) => isDefinition);
  return [...grouped(places, scopeKey).values()].flatMap((own) => {
    const from = own.find(({ isDefinition }) => !isDefinition) ?? own[0];
    if (from === undefined) return [];
    const isVisible = ({ namespace }: Location): boolean => isSameNamespace(from.namespace, namespace);
    const visible = definitions.filter(isVisible);
    if (visible.length === 0) {
      const others = places.filter((other) => isVisible(other) && !other.isInAnyNamespace);
      return [{ from, to: builds.nearest(from.file, others) }];
    }
    // A Service often has the label itself, but looks for it on pods.
    const targets = visible.some(isPodLabel) ? visible.filter(isPodLabel) : visible;
    const hasTarget = own.some((place) => targets.includes(place));
    const near = meantBy(from, targets, builds).filter(({ namespace }) => !hasTarget || namespace === from.namespace);
    const selections = own.filter(selectsOthers).flatMap((selector) => {
      const objects = new Map([selector, ...near].map((place) => [`${ownerOf(place)} ${ownNamespace(place)}`, place]));
      const repeated = [...objects.values()].filter((place) => copiesOf(place).length > 1);
      const isOfSameApp = (target: Location): boolean =>
        near.includes(target) ||
        builds.areTogether(selector.file, target.file) ||
        repeated.every((place) =>
          meanSameCopy({ file: selector.file, namespace: ownNamespace(place) }, target.file, copiesOf(place), builds),
        );
      return selectedBy(selector, targets, builds).map((copies) => ({
        from: selector,
        to: copies.filter(isOfSameApp),
      }));
    });
    return [{ from, to: near }, ...selections];
  });
}

/** The nearest copies of each object that has all labels of a selector. */
function selectedBy(
  selector: Location,
  targets: readonly Location[],
  builds: Builds,
): readonly (readonly Location[])[] {
  const wanted = selector.path.includes('matchExpressions') ? [] : mergedPairs(selector.parent);
  const matching = targets.filter(
    ({ path, parent }) =>
      path[0] !== 'Kustomization' && wanted.every((pair) => scalarAt(parent, keyText(pair)) === scalarAt(pair.value)),
  );
  const objects = grouped(matching, (target) => `${ownerOf(target)} ${selector.isInAnyNamespace && target.namespace}`);
  return [...objects.values()].map((copies) => meantBy(selector, copies, builds));
}

/** False if the other file belongs to another copy of the app, because another copy of an object is as near to it. */
function meanSameCopy(scope: Scope, file: string, copies: readonly Location[], builds: Builds): boolean {
  const [ours, theirs] = [meantBy(scope, copies, builds), meantBy({ ...scope, file }, copies, builds)];
  return theirs.some((copy) => ours.includes(copy)) && !areCopies(file, theirs, builds);
}

/** False for the selector of a workload, which manages only its own pods. */
function selectsOthers(place: Location): boolean {
  const { path, root } = place;
  if (!isLabel(place) || path[0] === 'Kustomization') return false;
  if (path[2] === 'selector') return followPath(root, 'spec', 'template') === null;
  return path.slice(0, -1).some((key) => key.endsWith('Selector'));
}

function grouped(
  places: readonly Location[],
  keyOf: (place: Location) => string,
): ReadonlyMap<string, readonly Location[]> {
  const groups = new Map<string, Location[]>();
  for (const place of places) addTo(groups, keyOf(place), place);
  return groups;
}

const isPodLabel = (place: Location): boolean =>
  isLabel(place) && (/^(Pod|Kustomization)$/.test(place.path[0] ?? '') || place.path.includes('template'));

const scopeKey = ({ file, namespace = '' }: Scope): string => `${namespace} ${file}`;

const ownNamespace = ({ root }: Location): string | undefined => scalarAt(root, 'metadata', 'namespace');

const ownerOf = (place: Location): string =>
  isLabel(place) ? `${place.path[0]} ${scalarAt(place.root, 'metadata', 'name')}` : `${place.subjects[0]}`;

const ownerInFolder = (place: Location): string => folderOf(place.file) + ownerOf(place);
