import type { Translate } from '../../../base/index.ts';
import { type ManifestDocument, parseManifestDocument, type PlacedDocument } from '../documents/document.ts';
import { firstContentOf } from '../documents/lines.ts';
import { whySkipped } from '../documents/list-manifests.ts';
import { readDocument } from '../documents/read-document.ts';
import { splitDocuments } from '../documents/split.ts';
import { type CountProblems, hidingErrorCount } from '../fixes/best-repair.ts';
import { keepingLineEnds } from '../fixes/line-ends.ts';
import { type Fix, type Problem, problemsMax, shift } from '../problem.ts';
import type { SchemaSource } from '../schema/schema.ts';
import { validateManifest } from './fields.ts';
import { findHeaderProblems } from './header.ts';
import { explainMisplaced } from './indentation.ts';
import { findLeftovers } from './leftovers.ts';
import { findLineNumbers, findLinePrompts } from './line-prefixes.ts';
import { findPastedProblems } from './pasted-characters.ts';
import { isAboutPlaceholder } from './placeholders.ts';
import { findRuleProblems } from './rules.ts';
import { findSecretProblems } from './secret-data.ts';
import { findSeparatorProblems } from './separators.ts';
import { findSyntaxProblems } from './syntax.ts';

/** The lines of a longer document are searched for traces of pasting only if it cannot be read as a whole. */
const searchedCharactersMax = 64 * 1024;

/**
 * Finds the problems of a file, with offsets into the file. A file without a manifest has none: it is left to other
 * extensions. Each document is checked only once. `moreOf` adds problems of a document that others have found.
 */
export function findProblems(
  documents: readonly PlacedDocument[],
  schema: SchemaSource,
  translate: Translate,
  moreOf: (document: ManifestDocument) => readonly Problem[] = () => [],
  isHidden: (problem: Problem, document: ManifestDocument) => boolean = () => false,
): readonly Problem[] {
  if (!documents.some(({ document }) => document.isManifest)) return [];
  const problems: Problem[] = [];
  for (const { start, document } of documents) {
    for (const problem of problemsOf(document, schema, translate))
      if (!isHidden(problem, document)) problems.push(shift(problem, start));
    for (const problem of moreOf(document))
      if (!isAboutPlaceholder(problem)) problems.push(shift(keepingLineEnds(document.text, problem), start));
  }
  return withOneSharedFix(problems);
}

/** Joins the shared fixes of the documents, so that one click mends the whole file. */
function withOneSharedFix(problems: readonly Problem[]): readonly Problem[] {
  const fixes = problems.flatMap(({ fix }) => (fix?.isShared === true ? [fix] : []));
  if (fixes[0] === undefined) return problems;
  const edits = new Map(fixes.flatMap((fix) => fix.edits).map((edit) => [edit.range.start, edit]));
  const fix: Fix = { ...fixes[0], edits: [...edits.values()] };
  return problems.map((problem) => (problem.fix?.isShared === true ? { ...problem, fix } : problem));
}

const found = new WeakMap<
  ManifestDocument,
  { readonly schema: SchemaSource; readonly translate: Translate; readonly problems: readonly Problem[] }
>();

/** The problems of one document in a file of manifests, with offsets into the document. */
export function problemsOf(document: ManifestDocument, schema: SchemaSource, translate: Translate): readonly Problem[] {
  const before = found.get(document);
  if (before !== undefined && before.schema === schema && before.translate === translate) return before.problems;
  const problems = findInSteps(document, schema, translate)
    .slice(0, problemsMax)
    .map((problem) => keepingLineEnds(document.text, problem));
  found.set(document, { schema, translate, problems });
  return problems;
}

/** Each step needs a document in which the steps before it have found no error. */
function findInSteps(document: ManifestDocument, schema: SchemaSource, translate: Translate): readonly Problem[] {
  const { text, yaml, unread, purpose } = document;
  const countProblems = problemCounter(schema, translate);
  const isSearched = text.length <= searchedCharactersMax || (yaml.errors.length > 0 && unread === undefined);
  const ofPasting = [
    () => findPastedProblems(text, countProblems, translate),
    () => findLineNumbers(text, countProblems, translate),
    () => findLinePrompts(text, translate),
    () => findLeftovers(document, translate),
    () => findSeparatorProblems(document, translate),
  ];
  const ofManifest = [
    () => findSyntaxProblems(document, schema, countProblems, translate),
    () => findHeaderProblems(document, schema, translate, countProblems),
    () => {
      const ofSecrets = findSecretProblems(document, translate);
      // A number in a Secret's data is also a wrong type.
      const marked = new Set(ofSecrets.map(({ range }) => range.start));
      const ofFields = fieldProblems(document, schema, translate).filter(({ range }) => !marked.has(range.start));
      return [...explainMisplaced(document, ofFields, schema, countProblems, translate), ...ofSecrets];
    },
    () => findRuleProblems(document, schema, translate).filter((problem) => !isAboutPlaceholder(problem)),
  ];
  const steps = [
    ...(isSearched && purpose !== 'tool' ? ofPasting : []),
    ...(purpose === 'manifest' ? ofManifest : [() => notAManifest(document, translate)]),
  ];
  let problems: readonly Problem[] = [];
  for (const step of steps) {
    problems = problems.concat(step());
    if (problems.some(({ severity, code }) => severity === 'error' && code !== 'duplicate-key')) break;
  }
  return problems;
}

/** The errors of the first step that finds any, without the search for repairs. Step 0 is the syntax. */
export function errorsOf(
  document: ManifestDocument,
  schema: SchemaSource,
  translate: Translate,
): { readonly step: number; readonly errors: readonly Problem[] } {
  const ofYaml = (isDuplicate: boolean): readonly Problem[] =>
    document.yaml.errors
      .filter(({ code }) => (code === 'DUPLICATE_KEY') === isDuplicate)
      .map(({ message, pos: [start, end] }) => ({
        range: { start, end },
        severity: 'error',
        code: 'yaml-syntax',
        message,
      }));
  const steps = [
    () => ofYaml(false),
    () => ofYaml(true),
    () => findHeaderProblems(document, schema, translate),
    () => fieldProblems(document, schema, translate),
    () => findRuleProblems(document, schema, translate),
  ];
  for (const [step, find] of steps.entries()) {
    const errors = find().filter((problem) => problem.severity === 'error' && !isAboutPlaceholder(problem));
    if (errors.length > 0) return { step, errors };
  }
  return { step: steps.length, errors: [] };
}

function fieldProblems(document: ManifestDocument, schema: SchemaSource, translate: Translate): readonly Problem[] {
  return validateManifest(document, schema, translate).filter((problem) => !isAboutPlaceholder(problem));
}

/** kubectl refuses a file in which one document is no manifest. Apply skips that document. */
function notAManifest(document: ManifestDocument, translate: Translate): readonly Problem[] {
  const line = firstContentOf(document.text);
  if (line === undefined) return [];
  const range = { start: line.start, end: line.end };
  return [{ range, severity: 'error', code: 'not-a-manifest', message: whySkipped(document, translate) }];
}

function problemCounter(schema: SchemaSource, translate: Translate): CountProblems {
  const countIn = (text: string): number => {
    if ('error' in readDocument(text)) return Infinity; // much quicker than a tree
    if (firstContentOf(text) === undefined) return 0;
    const document = parseManifestDocument(text);
    const ofHeader = findHeaderProblems(document, schema, translate).length;
    const errors = fieldProblems(document, schema, translate).filter(({ severity }) => severity === 'error');
    const hiding = errors.filter(({ hidesFields }) => hidesFields).length;
    return document.yaml.errors.length + errors.length + (ofHeader + hiding) * hidingErrorCount;
  };
  return (text) => splitDocuments(text).reduce((sum, chunk) => sum + countIn(chunk.text), 0);
}
