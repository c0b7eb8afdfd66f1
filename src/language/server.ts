/**
 * The language server: LSP over the process's own channel, around the pure features. The only file here that knows LSP.
 */
import {
  CodeActionKind,
  CompletionItemKind,
  createConnection,
  DiagnosticSeverity,
  DiagnosticTag,
  FileChangeType,
  InsertTextFormat,
  InsertTextMode,
  MarkupKind,
  ProposedFeatures,
  TextDocumentSyncKind,
  type CodeAction,
  type CompletionItem,
  type Diagnostic,
  type TextEdit,
} from 'vscode-languageserver/node';
import { fileURLToPath } from 'node:url';
import { openTextFolder } from '../world/real/index.ts';
import { loadApiSchema } from './api-schema.ts';
import { changeFields } from './change-fields.ts';
import { createClusterChecks } from './cluster-checks.ts';
import { parseManifestFile } from './document.ts';
import type { Completion } from './completion.ts';
import { completeLesson, isLessonFile, lessonProblems } from './lesson-file.ts';
import { isLiveFile } from './live-file.ts';
import { listManifests } from './manifests.ts';
import type { SharedWord } from './navigate.ts';
import { OpenCharts } from './open-charts.ts';
import { inPlainWords } from './plain-words.ts';
import { applyEdits, differenceOf, inEnglish, type Problem, type Translate, translateWith } from './problem.ts';
import {
  type ChangeParams,
  type ChangeResult,
  type ChartResult,
  type FileParams,
  type RenderedResult,
  type KindsParams,
  type LanguageServerOptions,
  type DryRunParams,
  type DryRunResult,
  type ExplainParams,
  type ExplainResult,
  type LineEdit,
  type LiveObjectsParams,
  type LiveObjectsResult,
  type NeighboursParams,
  type NeighboursResult,
  mayBeOfChart,
  questions,
  type ManifestsParams,
  type ManifestsResult,
  requests,
  type StringifyParams,
} from './requests.ts';
import { splitDocuments } from './split.ts';
import { stringifyObject } from './stringify.ts';
import { createTextFile, type Place, type TextFile } from './text-file.ts';
import { withCustomKinds } from './with-custom-kinds.ts';
import { createLanguageWorkspace, type LanguageWorkspace } from './workspace.ts';

const connection = createConnection(ProposedFeatures.all);
const files = new Map<string, TextFile>();
/** Files that were deleted, and not edited since. VS Code may keep them open for minutes, also without a tab. */
const deleted = new Set<string>();
const baseSchema = loadApiSchema();
let schema = baseSchema;
let translate: Translate = inEnglish;
let workspace: LanguageWorkspace = createLanguageWorkspace(baseSchema, translate);
/** The texts of the files around the open ones, by URI. */
let neighbours: ReadonlyMap<string, string> = new Map();

/** These open the suggestions only inside the {{ }} of a chart. */
const templateTriggers = ['.', '"', '$'];
const fixAllKind = `${CodeActionKind.SourceFixAll}.drydock`;
const severities: Readonly<Record<Problem['severity'], DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  information: DiagnosticSeverity.Information,
  faded: DiagnosticSeverity.Hint,
};
const schedule = (delayMs: number, run: () => void) => {
  const timer = setTimeout(run, delayMs);
  return { dispose: () => clearTimeout(timer) };
};
const checks = createClusterChecks(
  () => workspace,
  {
    dryRun: async (manifest, uri) =>
      (await connection.sendRequest<DryRunResult>(questions.dryRun, { manifest, uri } satisfies DryRunParams)).problems,
    liveObjects: async (kind) =>
      (await connection.sendRequest<LiveObjectsResult>(questions.liveObjects, { kind } satisfies LiveObjectsParams))
        .objects,
  },
  schedule,
  (uri) => publishSoon(uri),
);
const charts = new OpenCharts({
  ask: (uri) => connection.sendRequest<ChartResult>(questions.chart, { uri } satisfies FileParams),
  load() {
    const file = './chart-language.js'; // a bundle of its own, which the bundler must not follow
    return (require(file) as typeof import('./chart/main.ts')).openChart;
  },
  textOf: (uri) => files.get(uri)?.text,
  schema: () => schema,
  translate: (...message) => translate(...message),
  schedule,
  show: (uri) => publishSoon(uri),
  release: (uri) => changedFile(uri),
});

const completionKinds: Readonly<Record<Completion['kind'], CompletionItemKind>> = {
  field: CompletionItemKind.Property,
  value: CompletionItemKind.EnumMember,
  kind: CompletionItemKind.Class,
  snippet: CompletionItemKind.Snippet,
  function: CompletionItemKind.Function,
};

connection.onInitialize((params) => {
  const options = params.initializationOptions as LanguageServerOptions | undefined;
  if (options?.strings !== undefined) translate = translateWith(options.strings);
  workspace = createLanguageWorkspace(baseSchema, translate);
  return {
    capabilities: {
      textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental },
      completionProvider: { resolveProvider: true, triggerCharacters: [' ', ':', '-', ...templateTriggers] },
      hoverProvider: true,
      codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix, fixAllKind] },
      definitionProvider: true,
      referencesProvider: true,
      renameProvider: { prepareProvider: true },
    },
  };
});

connection.onDidOpenTextDocument(({ textDocument }) => {
  setFile(textDocument.uri, createTextFile(textDocument.text));
  void charts.read(textDocument.uri);
  changedFile(textDocument.uri);
  if (workspace.manifests(textDocument.text).length > 0) void readNeighbours();
});
connection.onDidChangeTextDocument(({ textDocument: { uri }, contentChanges }) => {
  for (const change of contentChanges) {
    const before = files.get(uri);
    if (before === undefined) return;
    if ('range' in change) {
      const range = { start: before.offsetAt(change.range.start), end: before.offsetAt(change.range.end) };
      const file = before.withChange(change);
      files.set(uri, file);
      workspace.edit(uri, { range, newText: change.text }, () => file.text);
    } else setFile(uri, createTextFile(change.text));
  }
  changedFile(uri);
});
connection.onDidCloseTextDocument(({ textDocument }) => {
  files.delete(textDocument.uri);
  deleted.delete(textDocument.uri);
  workspace.close(textDocument.uri);
  charts.close(textDocument.uri);
  void connection.sendDiagnostics({ uri: textDocument.uri, diagnostics: [] });
});

/** Reads the manifests around the open files, which may have what these refer to. */
async function readNeighbours(): Promise<void> {
  const params: NeighboursParams = { uris: [...files.keys()].filter((uri) => uri.startsWith('file:')) };
  if (params.uris.length === 0) return;
  const { texts } = await connection.sendRequest<NeighboursResult>(questions.neighbours, params);
  neighbours = new Map(Object.entries(texts));
  workspace.setNeighbours(neighbours);
  for (const open of files.keys()) publishSoon(open);
}

/**
 * Files that changed since diagnostics were last sent. If several changes arrive together, diagnostics are sent once.
 */
const changed = new Set<string>();

function setFile(uri: string, file: TextFile): void {
  files.set(uri, file);
  workspace.setText(uri, file.text);
}

function changedFile(uri: string): void {
  deleted.delete(uri);
  if (charts.has(uri)) return charts.changed(uri);
  publishSoon(uri);
  if (!isLiveFile(uri)) checks.changed(uri);
}

function publishSoon(uri: string): void {
  if (changed.size === 0) setImmediate(publishChanged);
  changed.add(uri);
}

function publishChanged(): void {
  const uris = [...changed];
  changed.clear();
  for (const uri of uris) {
    const file = files.get(uri);
    if (file === undefined || deleted.has(uri)) continue;
    if (isLessonFile(uri)) {
      void publishLesson(uri, file);
      continue;
    }
    void connection.sendDiagnostics({
      uri,
      diagnostics: (charts.has(uri) ? charts : workspace).problems(uri).map((problem) => toDiagnostic(file, problem)),
    });
  }
}

async function publishLesson(uri: string, file: TextFile): Promise<void> {
  const problems = await openTextFolder(fileURLToPath(new URL('.', uri))).then(
    (folder) => lessonProblems(file.text, folder),
    () => [], // the folder was deleted
  );
  if (files.get(uri) === file)
    await connection.sendDiagnostics({ uri, diagnostics: problems.map((problem) => toDiagnostic(file, problem)) });
}

function toDiagnostic(file: TextFile, problem: Problem): Diagnostic {
  return {
    range: file.rangeAt(problem.range),
    message: problem.message,
    code: problem.code,
    source: 'drydock',
    severity: severities[problem.severity],
    ...(problem.severity === 'faded' ? { tags: [DiagnosticTag.Unnecessary] } : {}),
    ...(problem.fix === undefined
      ? {}
      : {
          data: {
            title: problem.fix.title,
            edits: problem.fix.edits.map(({ range, newText, file: uri }) => ({
              range: (uri === undefined ? file : textOf(uri)).rangeAt(range),
              newText,
              ...(uri === undefined ? {} : { uri }),
            })),
          },
        }),
  };
}

/** An open file, or one around it. */
const textOf = (uri: string): TextFile => files.get(uri) ?? createTextFile(neighbours.get(uri) ?? '');

/** What toDiagnostic adds to a diagnostic, for the code action. */
interface FixData {
  readonly title: string;
  readonly edits: readonly (TextEdit & { readonly uri?: string })[];
}

connection.onCodeAction(({ textDocument: { uri }, context }): CodeAction[] => {
  if (context.only?.some((kind) => fixAllKind.startsWith(kind)) === true) return fixAllAction(uri);
  return context.diagnostics.flatMap((diagnostic) => {
    const fix = diagnostic.data as FixData | undefined;
    if (diagnostic.source !== 'drydock' || fix === undefined) return [];
    const changes: Record<string, TextEdit[]> = {};
    for (const { range, newText, uri: other = uri } of fix.edits) (changes[other] ??= []).push({ range, newText });
    return [
      {
        title: fix.title,
        kind: CodeActionKind.QuickFix,
        isPreferred: true,
        diagnostics: [diagnostic],
        edit: { changes },
      },
    ];
  });
});

function fixAllAction(uri: string): CodeAction[] {
  const file = files.get(uri);
  if (file === undefined || charts.has(uri)) return [];
  const mended = workspace.fixAll(file.text);
  if (mended === file.text) return [];
  const { range, newText } = differenceOf(file.text, mended);
  const edits = [{ range: file.rangeAt(range), newText }];
  return [{ title: translate('Fix all problems'), kind: fixAllKind, edit: { changes: { [uri]: edits } } }];
}

connection.onDefinition(({ textDocument: { uri }, position }) => {
  const inChart = charts.definition(uri, textOf(uri).offsetAt(position));
  if (inChart === undefined) return toLocations(wordAt(uri, position)?.definitions);
  return { uri: inChart.uri, range: createTextFile(inChart.text).rangeAt(inChart.range) };
});
connection.onReferences(({ textDocument, position }) => toLocations(wordAt(textDocument.uri, position)?.places));
connection.onPrepareRename(({ textDocument, position }) => {
  const word = wordAt(textDocument.uri, position);
  return word === undefined ? null : { range: textOf(textDocument.uri).rangeAt(word.range), placeholder: word.text };
});
connection.onRenameRequest(({ textDocument, position, newName }) => {
  const changes: Record<string, TextEdit[]> = {};
  for (const { file, range } of wordAt(textDocument.uri, position)?.places ?? [])
    (changes[file] ??= []).push({ range: textOf(file).rangeAt(range), newText: newName });
  return { changes };
});

function wordAt(uri: string, position: Place): SharedWord | undefined {
  const file = files.get(uri);
  return file === undefined ? undefined : workspace.wordAt(uri, file.offsetAt(position));
}

const toLocations = (places: SharedWord['places'] = []) =>
  places.map(({ file, range }) => ({ uri: file, range: textOf(file).rangeAt(range) }));

connection.onCompletion(({ textDocument, position, context }): CompletionItem[] => {
  const file = files.get(textDocument.uri);
  if (file === undefined) return [];
  const offset = file.offsetAt(position);
  const isForTemplate = templateTriggers.includes(context?.triggerCharacter ?? '');
  if (isForTemplate && !charts.has(textDocument.uri)) return [];
  const items = charts.has(textDocument.uri)
    ? charts.complete(textDocument.uri, offset, isForTemplate)
    : isLessonFile(textDocument.uri)
      ? completeLesson(file.text, offset)
      : workspace.complete(textDocument.uri, offset);
  return items.map((item) => ({
    label: item.label,
    kind: completionKinds[item.kind],
    detail: item.detail,
    sortText: item.sort,
    filterText: item.label,
    insertTextFormat: InsertTextFormat.Snippet,
    insertTextMode: InsertTextMode.adjustIndentation,
    textEdit: { range: file.rangeAt(item.replace), newText: item.insert },
    ...(item.documents === undefined ? {} : { data: item.documents }),
    ...(item.markdown ? { documentation: { kind: MarkupKind.Markdown, value: item.markdown } } : {}),
    // after "key: ", suggestions for the value open at once
    ...(item.kind === 'field' && item.insert.endsWith(': ')
      ? { command: { title: '', command: 'editor.action.triggerSuggest' } }
      : {}),
  }));
});

connection.onCompletionResolve(async (item) => {
  const of = item.data as Completion['documents'];
  const text = of === undefined ? undefined : await workspace.document(of);
  return text === undefined ? item : { ...item, documentation: { kind: MarkupKind.Markdown, value: text } };
});

connection.onHover(async ({ textDocument, position }) => {
  const file = files.get(textDocument.uri);
  const hover =
    file === undefined
      ? undefined
      : await (charts.has(textDocument.uri) ? charts : workspace).hover(textDocument.uri, file.offsetAt(position));
  return file === undefined || hover === undefined
    ? null
    : { range: file.rangeAt(hover.range), contents: { kind: MarkupKind.Markdown, value: hover.markdown } };
});

connection.onRequest(requests.manifests, ({ text, bodies }: ManifestsParams): ManifestsResult => {
  const file = createTextFile(text);
  // What goes to the cluster is read as a whole, and not put together from edits.
  const manifests = bodies ? listManifests(parseManifestFile(text)) : workspace.manifests(text);
  return {
    manifests: manifests.map(({ body, ...manifest }) => ({
      ...manifest,
      range: file.rangeAt(manifest.range),
      titleRange: file.rangeAt(manifest.titleRange),
      ...(bodies && body !== undefined ? { body } : {}),
    })),
  };
});

connection.onRequest(requests.explain, ({ text, index, problems }: ExplainParams): ExplainResult => {
  const file = createTextFile(text);
  return {
    problems: problems.map(({ field, message }) => {
      const fix = workspace.fixAt(text, index, field);
      return {
        range: file.rangeAt(workspace.locate(text, index, field)),
        message: inPlainWords(message, field, translate),
        ...(fix === undefined ? {} : { fix: { title: fix.title, edit: editOf(text, applyEdits(text, fix.edits)) } }),
      };
    }),
  };
});

connection.onRequest(requests.change, ({ text, index, changes }: ChangeParams): ChangeResult => {
  const { start, end } = splitDocuments(text)[index] ?? { start: 0, end: 0 };
  const changed = text.slice(0, start) + changeFields(text.slice(start, end), changes) + text.slice(end);
  return changed === text ? {} : { edit: editOf(text, changed) };
});

function editOf(before: string, after: string): LineEdit {
  const { range, newText } = differenceOf(before, after);
  return { range: createTextFile(before).rangeAt(range), newText };
}

connection.onRequest<RenderedResult, void>(
  requests.rendered,
  async ({ uri }: FileParams): Promise<RenderedResult> =>
    (await charts.rendered(uri)) ?? { error: 'Chart.yaml file is missing' },
);

connection.onRequest(requests.stringify, ({ object }: StringifyParams): string => stringifyObject(object));

connection.onNotification(requests.customKinds, ({ kinds }: KindsParams) => {
  schema = withCustomKinds(baseSchema, kinds);
  workspace.setSchema(schema);
  for (const uri of files.keys()) changed.add(uri);
  setImmediate(publishChanged);
});

connection.onNotification(requests.clusterChanged, () =>
  checks.restart([...files.keys()].filter((uri) => !charts.has(uri))),
);

connection.onDidChangeWatchedFiles(({ changes }) => {
  for (const { uri, type } of changes) {
    deleted.delete(uri);
    if (type !== FileChangeType.Deleted || !files.has(uri)) continue;
    deleted.add(uri);
    void connection.sendDiagnostics({ uri, diagnostics: [] });
  }
  void readNeighbours();
  if (changes.some(({ uri }) => mayBeOfChart(uri) || uri.endsWith('.tgz')))
    for (const uri of files.keys()) void charts.read(uri);
});

connection.listen();
