import { isAlias } from 'yaml';
import { addTo, baseName } from '../../../base/index.ts';
import type { PlacedDocument } from '../documents/document.ts';
import { resolved } from '../documents/nodes.ts';
import { flowOf, quotedLike } from '../documents/stringify.ts';
import { withLineEndsOf } from '../fixes/line-ends.ts';
import { quote, shiftRange, type TextEdit, type Translate } from '../problem.ts';
import { leavesOf } from './mentions.ts';
import { isAlike, isLabel, type Location, locationsOf, type SharedWord } from './navigate.ts';
import type { Neighbourhood } from './neighbourhood.ts';
import { folderOf, isKustomizationFile, pathOfUri } from './paths.ts';

/** Edits, each with its file, or the reason why there are none. */
export type Renaming = { readonly edits: readonly TextEdit[] } | { readonly refusal: string };

/** Writes a new string at all places of a word, and changes no other value. */
export function rename(word: SharedWord, name: string, around: Neighbourhood, translate: Translate): Renaming {
  if (name === word.text) return { edits: [] };
  if (word.isAmbiguous)
    return { refusal: translate('Several folders define {0}. Rename it where it is defined.', quote(word.text)) };
  if (isTaken(word, name, around)) return { refusal: translate('Another object is already called {0}.', quote(name)) };
  const broken = word.places.find(({ placed }) => placed.document.yaml.errors.length > 0);
  if (broken !== undefined)
    return {
      refusal: translate('Fix the YAML of {0} first, so that no use is missed.', baseName(pathOfUri(broken.file))),
    };
  const byDocument = new Map<PlacedDocument, Location[]>();
  for (const place of word.places) addTo(byDocument, place.placed, place);
  const edits = [...byDocument].map(([placed, places]) => editsIn(placed, places, name));
  if (edits.includes(undefined))
    return {
      refusal: translate('A YAML alias shares {0} with another field, which would change too.', quote(word.text)),
    };
  return { edits: edits.flatMap((each) => each ?? []) };
}

function isTaken({ definitions }: SharedWord, name: string, around: Neighbourhood): boolean {
  const isBeside = (a: string, b: string): boolean => folderOf(a) === folderOf(b) || around.builds.areTogether(a, b);
  return locationsOf(name, around)
    .filter((other) => other.isDefinition && !isLabel(other))
    .some((other) => definitions.some((own) => isAlike(own, other) && isBeside(own.file, other.file)));
}

/** An alias of a scalar is written out if only one of the two changes. Undefined if a shared map is in the way. */
function editsIn(
  { document, start }: PlacedDocument,
  places: readonly Location[],
  name: string,
): readonly TextEdit[] | undefined {
  const file = places[0]?.file ?? '';
  const nodes = new Set<unknown>(places.map(({ node }) => node));
  const leaves = document.hasAnchors ? leavesOf(document, isKustomizationFile(file)) : [];
  if (leaves.filter(({ node }) => nodes.has(node)).length > places.length) return undefined;
  const kept = leaves
    .filter(({ node }) => !nodes.has(node) && nodes.has(resolved(node)))
    .map(({ range, node }) => ({ range, newText: flowOf(resolved(node)?.toJSON()) }));
  const changed = places
    .filter(({ node }) => !isAlias(node) || !nodes.has(resolved(node)))
    .map(({ range, node, isPart }) => ({
      range: shiftRange(range, -start),
      newText: isPart ? name : (quotedLike(node, name) ?? flowOf(name)),
    }));
  const edits = new Map([...kept, ...changed].map((edit) => [edit.range.start, withLineEndsOf(document.text, edit)]));
  return [...edits.values()].map(({ range, newText }) => ({ file, range: shiftRange(range, start), newText }));
}
