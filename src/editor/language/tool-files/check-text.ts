import type { Translate } from '../../../base/index.ts';
import { findPastedProblems } from '../checks/pasted-characters.ts';
import { findSyntaxProblems } from '../checks/syntax.ts';
import { type ManifestDocument, parseManifestDocument, parseManifestFile } from '../documents/document.ts';
import { lineStartOf } from '../documents/lines.ts';
import { readDocument } from '../documents/read-document.ts';
import { bestRepair, type CountProblems, repairCharactersMax } from '../fixes/best-repair.ts';
import { keepingLineEnds } from '../fixes/line-ends.ts';
import { dashRepairs, indentationRepairs, signRepairs } from '../fixes/repairs.ts';
import { type Problem, shift } from '../problem.ts';
import type { SchemaSource } from '../schema/schema.ts';
import { findFieldProblems } from './check-fields.ts';
import type { Dialect } from './dialects.ts';

const noKinds: SchemaSource = { kinds: [], type: () => undefined, description: async () => undefined };

/** The problems that show without any other file, of the first document that has some: its syntax, or its fields. */
export function findTextProblems(text: string, dialect: Dialect, translate: Translate): readonly Problem[] {
  for (const { start, document } of parseManifestFile(text)) {
    if (document.yaml.errors.length > 0 && dialect.isReadable?.(text)) return [];
    const problems = checkDocument(document, dialect, translate);
    if (problems.length > 0) return problems.map((problem) => shift(keepingLineEnds(document.text, problem), start));
  }
  return [];
}

function checkDocument(document: ManifestDocument, dialect: Dialect, translate: Translate): readonly Problem[] {
  const countProblems: CountProblems = (changed) => {
    if ('error' in readDocument(changed)) return Infinity;
    const { errors, contents } = parseManifestDocument(changed).yaml;
    return errors.length + findFieldProblems(contents, dialect, translate).length;
  };
  const { text, yaml } = document;
  const ofFields = yaml.errors.length > 0 ? undefined : findFieldProblems(yaml.contents, dialect, translate);
  if (ofFields?.length === 0) return [];
  const pasted = findPastedProblems(text, countProblems, translate);
  if (pasted.some(({ severity }) => severity === 'error')) return pasted;
  if (ofFields === undefined) return findSyntaxProblems(document, noKinds, countProblems, translate);
  return withLayoutFix(text, ofFields, countProblems, translate);
}

/** Gives the first problem the fix of its line, if a space, a dash or the indentation explains all problems. */
function withLayoutFix(
  text: string,
  problems: readonly Problem[],
  countProblems: CountProblems,
  translate: Translate,
): readonly Problem[] {
  const [first] = problems;
  if (first === undefined || first.fix !== undefined || text.length > repairCharactersMax) return problems;
  const line = lineStartOf(text, first.range.start);
  const repairs = [signRepairs, dashRepairs, indentationRepairs].flatMap((find) => find(text, line, translate));
  const repair = bestRepair(text, repairs, countProblems, 1);
  // Maps such as `environment` take any key, so this is only a guess.
  return repair === undefined ? problems : problems.with(0, { ...first, fix: { ...repair.fix, isManual: true } });
}
