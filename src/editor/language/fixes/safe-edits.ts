import { addTo, type Translate } from '../../../base/index.ts';
import { parseManifestFile, type PlacedDocument } from '../documents/document.ts';
import { wordAt } from '../links/navigate.ts';
import type { Neighbourhood } from '../links/neighbourhood.ts';
import { rename, type Renaming } from '../links/rename.ts';
import type { Fix, Problem, TextEdit } from '../problem.ts';
import type { SchemaSource } from '../schema/schema.ts';
import { fixAll } from './fix-all.ts';
import { countUses, errorCausedBy } from './try-edits.ts';

/** The edits that reach the user. Each has been tried on a copy. */
export interface SafeEdits {
  /** The fixes of one of a file's problems, the preferred one first. `documents`: if the file is not open. */
  fixes(file: string, problem: Problem, all: readonly Problem[], documents?: readonly PlacedDocument[]): readonly Fix[];
  /** The text of a file after the fixes of all errors that are shown. */
  fixAll(file: string, text: string): string;
  /** Renames the name or label at an offset. */
  rename(file: string, offset: number, name: string): Renaming;
}

interface Files {
  documentsOf(file: string): readonly PlacedDocument[];
  rulesOf(file: string, documents: readonly PlacedDocument[]): SchemaSource;
  /** What the editor shows for a file with these documents, without links and dry runs. */
  shownProblems(file: string, documents: readonly PlacedDocument[]): readonly Problem[];
  neighbourhood(): Neighbourhood;
}

/** The edits for the files of a workspace. */
export function createSafeEdits(files: Files, translate: Translate): SafeEdits {
  const errorIn = (file: string, edits: readonly TextEdit[], documents = files.documentsOf(file)) =>
    errorCausedBy(edits, documents, files.rulesOf(file, documents), translate);
  const errorOf = (
    file: string,
    edits: readonly TextEdit[],
    documents?: readonly PlacedDocument[],
  ): Problem | undefined => {
    const byFile = new Map<string, TextEdit[]>();
    for (const edit of edits) addTo(byFile, edit.file ?? file, edit);
    return [...byFile].map(([other, own]) => errorIn(other, own, other === file ? documents : undefined)).find(Boolean);
  };
  return {
    fixes: (file, { fix }, all, documents = files.documentsOf(file)) =>
      [fix ?? [], fix?.alternative ?? []]
        .flat()
        .filter(suitsAllUses(all, documents))
        .filter((one) => errorOf(file, one.edits, documents) === undefined),
    fixAll(file, text) {
      let documents: readonly PlacedDocument[] = [];
      const problemsOf = (next: string): readonly Problem[] => {
        documents = parseManifestFile(next, documents);
        const all = files.shownProblems(file, documents);
        const isSuitable = suitsAllUses(all, documents);
        return all.filter(({ fix }) => fix !== undefined && isSuitable(fix));
      };
      return fixAll(text, problemsOf, (edits) => errorIn(file, edits, documents) === undefined);
    },
    rename(file, offset, name) {
      const word = wordAt(files.neighbourhood(), file, offset);
      const result = word === undefined ? { edits: [] } : rename(word, name, files.neighbourhood(), translate);
      const error = 'edits' in result ? errorOf(file, result.edits) : undefined;
      return error === undefined ? result : { refusal: error.message };
    },
  };
}

/** An edit below an anchor changes its aliases too. That is right only if each of them has the same problem. */
function suitsAllUses(all: readonly Problem[], documents: readonly PlacedDocument[]): (fix: Fix) => boolean {
  const keyOf = ({ title, edits }: Fix): string => `${edits[0]?.range.start} ${title}`;
  const equals = new Map<string, Fix[]>();
  for (const { fix } of all) if (fix !== undefined) addTo(equals, keyOf(fix), fix);
  return (fix) =>
    fix.isExact || fix.isShared || countUses(fix.edits, documents) <= (equals.get(keyOf(fix))?.length ?? 1);
}
