import { shiftRange, type TextRange } from '../problem.ts';
import type { Label, Word } from './facts.ts';
import { isSameNamespace, type KnownManifest, type Neighbourhood } from './neighbourhood.ts';

/** A word in a file. */
export interface Location {
  readonly file: string;
  readonly range: TextRange;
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
}

/** Finds the name or label at an offset of a file. */
export function wordAt(around: Neighbourhood, file: string, offset: number): SharedWord | undefined {
  const isHere = ({ range }: Word, start: number) => offset >= range.start + start && offset <= range.end + start;
  for (const manifest of around.manifests) {
    if (manifest.file !== file) continue;
    const { start, facts } = manifest;
    if (facts.name !== undefined && isHere(facts.name, start))
      return nameWord(around, manifest, facts.name, facts.kind, facts.namespace);
    const reference = facts.references.find((word) => isHere(word, start));
    if (reference !== undefined)
      return nameWord(around, manifest, reference, reference.kind, reference.namespace ?? facts.namespace);
    const label = facts.labels.find((word) => isHere(word, start));
    if (label !== undefined) return labelWord(around, manifest, label);
  }
  return undefined;
}

function nameWord(
  around: Neighbourhood,
  at: KnownManifest,
  word: Word,
  kind: string,
  namespace: string | undefined,
): SharedWord {
  const definitions = around
    .named(kind, word.text, namespace)
    .flatMap((manifest) => (manifest.facts.name === undefined ? [] : place(manifest, manifest.facts.name)));
  const references = around.manifests.flatMap((manifest) =>
    manifest.facts.references
      .filter((other) => other.kind === kind && other.text === word.text)
      .filter((other) => isSameNamespace(other.namespace ?? manifest.facts.namespace, namespace))
      .map((other) => place(manifest, other)),
  );
  return { ...wordIn(at, word), definitions, places: [...definitions, ...references] };
}

function labelWord(around: Neighbourhood, at: KnownManifest, label: Label): SharedWord {
  const uses = around.manifests
    .filter((manifest) => isSameNamespace(manifest.facts.namespace, at.facts.namespace))
    .flatMap((manifest) =>
      manifest.facts.labels
        .filter((other) => other.key === label.key && other.text === label.text)
        .map((other) => ({ place: place(manifest, other), isSelector: other.isSelector })),
    );
  return {
    ...wordIn(at, label),
    definitions: uses.flatMap((use) => (use.isSelector ? [] : use.place)),
    places: uses.map((use) => use.place),
  };
}

const wordIn = ({ start }: KnownManifest, { text, range }: Word) => ({ text, range: shiftRange(range, start) });

const place = ({ file, start }: KnownManifest, { range }: Word): Location => ({
  file,
  range: shiftRange(range, start),
});
