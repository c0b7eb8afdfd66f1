import { addTo } from '../../../base/index.ts';
import { documentAt, type PlacedDocument } from '../documents/document.ts';
import { keyText, mergedPairs } from '../documents/nodes.ts';
import { mayBeOfChart } from '../documents/purpose.ts';
import { shiftRange, type TextRange } from '../problem.ts';
import type { Builds } from './builds.ts';
import { followPath, scalarAt } from './follow-path.ts';
import { leavesOf, type Mention, mentionsIn } from './mentions.ts';
import { manifestTitle } from './nearest.ts';
import { isSameNamespace, type KnownManifest, type Neighbourhood } from './neighbourhood.ts';
import { folderOf, isKustomizationFile } from './paths.ts';

/** A mention in a file. Its range has offsets into the file. */
export interface Location extends Mention {
  readonly file: string;
  readonly placed: PlacedDocument;
}

/** A name or a label, with every place that means the same. */
export interface SharedWord {
  /** The word under the cursor. */
  readonly range: TextRange;
  readonly text: string;
  /** Where an object gets the name, or pods get the label. */
  readonly definitions: readonly Location[];
  /** All places, with the definitions. */
  readonly places: readonly Location[];
  /** True if the definitions are copies in several folders that are equally near. */
  readonly isAmbiguous: boolean;
}

/** Finds the name or label at an offset of a file. */
export function wordAt(around: Neighbourhood, file: string, offset: number): SharedWord | undefined {
  const { builds, files } = around;
  const placed = documentAt(files.find(([other]) => other === file)?.[1] ?? [], offset);
  const at =
    placed && locationsIn(file, placed, builds).find(({ range }) => offset >= range.start && offset <= range.end);
  if (at === undefined || at.text === '' || at.subjects.length === 0) return undefined;
  const all = locationsOf(at.text, around);
  const candidates = all.filter((other) => other.isDefinition && isAlike(at, other));
  const meant = meantBy(file, candidates, builds);
  // A use may leave the kind or the namespace open, and its definition settles them.
  const origin = at.isDefinition ? at : (meant.find(({ namespace }) => namespace === at.namespace) ?? meant[0] ?? at);
  const linked = linkedTo(
    file,
    all.filter((other) => isAlike(origin, other)),
    around,
  );
  const taken = new Set(linked.flatMap(({ isDefinition, namespace }) => (isDefinition ? [namespace] : [])));
  const places = linked.filter(
    ({ namespace }) => isLabel(at) || namespace === origin.namespace || !taken.has(namespace),
  );
  const isAmbiguous = areCopies(file, meant, builds);
  const definitions = isAmbiguous ? meant : places.filter(({ isDefinition }) => isDefinition);
  return { range: at.range, text: at.text, definitions, places, isAmbiguous };
}

/** All names and labels with this text. */
export function locationsOf(text: string, { files, builds }: Neighbourhood): readonly Location[] {
  return files
    .flatMap(([file, documents]) =>
      documents.flatMap((placed) => (placed.document.text.includes(text) ? locationsIn(file, placed, builds) : [])),
    )
    .filter((location) => location.text === text);
}

/** False for the name of an object. */
export const isLabel = ({ subjects }: Mention): boolean => subjects[0]?.endsWith('=') === true;

/** True if two mentions can be of the same kind or label, in the same namespace. */
export function isAlike(a: Mention, b: Mention): boolean {
  if (!isSameNamespace(a.namespace, b.namespace) || isLabel(a) !== isLabel(b)) return false;
  return a.subjects.some((one) => b.subjects.some((other) => one === other || one === '*' || other === '*'));
}

function locationsIn(file: string, placed: PlacedDocument, builds: Builds): readonly Location[] {
  const { document, start } = placed;
  const [isKustomization, isPatch] = [isKustomizationFile(file), builds.isPatch(file)];
  if (!document.isManifest && !isKustomization && !isPatch) return [];
  if (mayBeOfChart(file) && document.text.includes('{{')) return [];
  return leavesOf(document, isKustomization)
    .flatMap((leaf) => mentionsIn(leaf, document.text))
    .map((mention) => ({
      ...mention,
      file,
      placed,
      range: shiftRange(mention.range, start),
      isDefinition: mention.isDefinition && !isPatch && !mention.isInlinePatch,
    }));
}

/** The places of a file, and of all files that a chain of uses and their definitions joins to it. */
function linkedTo(start: string, places: readonly Location[], around: Neighbourhood): readonly Location[] {
  const { builds } = around;
  const definitions = places.filter(({ isDefinition }) => isDefinition);
  // A Service often has the label itself, but looks for it on pods.
  const ofPods = definitions.filter(
    ({ path }) => /^(Pod|Kustomization)$/.test(path[0] ?? '') || path.includes('template'),
  );
  const targets = ofPods.length > 0 && ofPods.every(isLabel) ? ofPods : definitions;
  const byFile = new Map<string, Location[]>();
  for (const place of places) addTo(byFile, place.file, place);
  const links = new Map<string, string[]>();
  const link = (file: string, others: readonly { readonly file: string }[]): void => {
    for (const other of new Set(others.map((each) => each.file))) {
      addTo(links, file, other);
      addTo(links, other, file);
    }
  };
  for (const [file, own] of byFile) {
    const meant = targets.length > 0 ? meantBy(file, targets, builds) : builds.nearest(file, places);
    if (!areCopies(file, meant, builds)) link(file, meant);
    const near = new Set(meant.map(ownerOf));
    const selected = own.flatMap((place) => selectedBy(place, around));
    link(
      file,
      selected.filter((other) => !near.has(manifestTitle(other))),
    );
  }
  const reached = new Set([start]);
  for (const file of reached) for (const other of links.get(file) ?? []) reached.add(other);
  return places.filter(({ file }) => reached.has(file));
}

/** A selector with several labels may pass over nearer pods that have only this one. */
function selectedBy(place: Location, around: Neighbourhood): readonly KnownManifest[] {
  if (place.isDefinition || !isLabel(place) || followPath(place.root, 'spec', 'template') !== null) return [];
  const labels = mergedPairs(place.parent).map((pair) => ({ key: keyText(pair), text: scalarAt(pair.value) ?? '' }));
  const others = labels.filter(({ key }) => key !== place.path.at(-1));
  if (others.length === 0) return [];
  const selected = around.builds.nearest(place.file, around.workloadsWith([...others, ...labels], place.namespace));
  return selected.length === 1 ? selected : [];
}

/** The nearest definitions. An object of the file itself hides its copies in other files. */
function meantBy(file: string, definitions: readonly Location[], builds: Builds): readonly Location[] {
  const own = new Set(definitions.filter((other) => other.file === file).map(ownerOf));
  return builds.nearest(file, definitions).filter((other) => other.file === file || !own.has(ownerOf(other)));
}

/** True if one object is in several folders, and no kustomization joins them to the file. */
function areCopies(file: string, definitions: readonly Location[], builds: Builds): boolean {
  const loose = definitions.filter((other) => !builds.areTogether(file, other.file));
  return new Set(loose.map((other) => folderOf(other.file) + ownerOf(other))).size > new Set(loose.map(ownerOf)).size;
}

const ownerOf = (place: Location): string =>
  isLabel(place) ? `${place.path[0]} ${scalarAt(place.root, 'metadata', 'name')}` : `${place.subjects[0]}`;
