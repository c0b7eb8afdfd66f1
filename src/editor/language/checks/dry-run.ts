import type { Translate } from '../../../base/index.ts';
import { problemsOf } from './diagnostics.ts';
import { type ManifestDocument, type PlacedDocument, toObject } from '../documents/document.ts';
import type { Neighbourhood } from '../links/neighbourhood.ts';
import { hasPlaceholder } from './placeholders.ts';
import { explainRefusal } from './refusal.ts';
import { missingNamespaceIn } from './plain-words.ts';
import type { Problem } from '../problem.ts';
import type { FieldProblem } from '../requests.ts';
import type { SchemaSource } from '../schema/schema.ts';

/** Larger documents are not sent while the user types. */
const charactersMax = 256 * 1024;
/** At most this many manifests of a file are sent at a time. */
const manifestsMax = 100;

/** A manifest for the API server to try, and the function that takes its answer. */
export interface DryRun {
  readonly body: Readonly<Record<string, unknown>>;
  answer(problems: readonly FieldProblem[]): void;
}

/** What the API server said about documents. An answer belongs to an unchanged document. */
export interface Answers {
  readonly problems: WeakMap<ManifestDocument, readonly FieldProblem[]>;
  /** The documents whose answer is still right. The others keep theirs until a new one arrives. */
  current: WeakSet<ManifestDocument>;
}

/** The manifests without an answer and without problems of their own. A List is left out. */
export function listDryRuns(
  documents: readonly PlacedDocument[],
  answers: Answers,
  schema: SchemaSource,
  translate: Translate,
): readonly DryRun[] {
  return documents
    .map(({ document }) => document)
    .filter((document) => document.isManifest && document.header.kind !== 'List' && !answers.current.has(document))
    .filter((document) => document.text.length <= charactersMax && !hasPlaceholder(document.text))
    .filter((document) => problemsOf(document, schema, translate).every(({ severity }) => severity !== 'error'))
    .slice(0, manifestsMax)
    .map((document) => ({
      body: toObject(document) ?? {},
      answer(problems) {
        answers.problems.set(document, problems);
        answers.current.add(document);
      },
    }));
}

/**
 * The problems that the API server found. Leaves out what another manifest will change: the namespace or account that
 * is missing now.
 */
export function findServerProblems(
  document: ManifestDocument,
  answers: Answers,
  around: () => Neighbourhood,
  translate: Translate,
): readonly Problem[] {
  return (answers.problems.get(document) ?? [])
    .filter(({ message }) => !isProvided(message, around))
    .map((refusal) => ({
      ...explainRefusal(document, refusal, [], translate),
      ...offerNamespace(missingNamespaceIn(refusal.message), translate),
    }));
}

/** A missing namespace is no mistake of the file, and one click solves it for all files. */
function offerNamespace(name: string | undefined, translate: Translate): Partial<Pick<Problem, 'severity' | 'fix'>> {
  if (name === undefined) return {};
  const command = { id: 'drydock.createNamespace', argument: name };
  return { severity: 'warning', fix: { title: translate('Create the namespace {0}', name), edits: [], command } };
}

const kindsByResource: Readonly<Record<string, string>> = {
  namespaces: 'Namespace',
  serviceaccount: 'ServiceAccount',
  PriorityClass: 'PriorityClass',
};

function isProvided(message: string, around: () => Neighbourhood): boolean {
  const missing = /(namespaces|serviceaccount) "([^"]+)" not found|no (PriorityClass) with name (\S+) was found/.exec(
    message,
  );
  const kind = kindsByResource[missing?.[1] ?? missing?.[3] ?? ''];
  return kind !== undefined && around().named(kind, missing?.[2] ?? missing?.[4] ?? '', undefined).length > 0;
}
