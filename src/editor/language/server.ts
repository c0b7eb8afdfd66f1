// Limits of the checks of kustomizations and Compose files:
// - Nothing is downloaded. A remote base or an unsupported field gets a note, and the tool's check stops there. So does
//   an error from a variable that `.env` lacks, because your terminal may set it.
// - `compose.yaml` is checked together with its override file. The references of other files, such as
//   `compose.dev.yaml`, are not checked, and neither are the patch targets of a kustomize `Component`.
// - Files of up to 128 KiB are checked.

/** The language server: LSP over the process's own channel, around the pure features. */
import { fileURLToPath } from 'node:url';
import {
  type CodeAction,
  CodeActionKind,
  type CompletionItem,
  createConnection,
  FileChangeType,
  LSPErrorCodes,
  ProposedFeatures,
  ResponseError,
  TextDocumentSyncKind,
} from 'vscode-languageserver/node';
import { createTranslate, inEnglish, type Translate } from '../../base/index.ts';
import { decodeTextFile, isKustomizationFile } from '../../formats/index.ts';
import { openTextFolder, realClock } from '../../platform/real/index.ts';
import { type ClusterChecks, createClusterChecks } from './checks/cluster-checks.ts';
import { isLiveFile } from './checks/live-file.ts';
import type { Completion } from './completion/completion.ts';
import { isLocalFileUri } from './documents/local-files.ts';
import { mayBeOfChart } from './documents/purpose.ts';
import { splitDocuments } from './documents/split.ts';
import { stringifyObject } from './documents/stringify.ts';
import { changeFields } from './fixes/change-fields.ts';
import { completeLesson, isLessonFile, lessonProblems } from './lesson-file.ts';
import type { SharedWord } from './links/navigate.ts';
import { toCompletionItem, toDiagnostic, toMarkdown, toQuickFixes, toWorkspaceEdit } from './lsp-forms.ts';
import type { MeaningHost } from './meanings/subject.ts';
import { OpenCharts } from './open-charts.ts';
import { applyEdits, differenceOf, type Fix, type Problem } from './problem.ts';
import {
  type ChangeParams,
  type ChangeResult,
  type ChartResult,
  type DryRunResult,
  type ExplainParams,
  type ExplainResult,
  type FileParams,
  isChartPreview,
  type KindsParams,
  type LanguageServerOptions,
  type LineEdit,
  type LiveObjectsParams,
  type LiveObjectsResult,
  type ManifestsParams,
  type ManifestsResult,
  type PatchesParams,
  type PictureParams,
  type NeighboursParams,
  type NeighboursResult,
  questions,
  type RenderedResult,
  requests,
  type SelectPodsParams,
  type SelectPodsResult,
  type StringifyParams,
} from './requests.ts';
import {
  type DownloadParams,
  type FixParams,
  type InputsParams,
  type LiveOriginParams,
  type OriginParams,
  projectRequests,
  type RenderParams,
  type RenderResult,
  type SourcesParams,
  type TargetResult,
} from './project-requests.ts';
import {
  answerOrigin,
  answerRender,
  fieldAt,
  type ReadManifests,
  resultOfRendering,
} from './project/answer-requests.ts';
import { Renderings } from './project/renderings.ts';
import { type FieldOrigin, fieldOriginAt } from './project/field-origin.ts';
import { OpenProjects } from './project/open-projects.ts';
import { localUriOf, textsByPath } from './tool-files/node/file-paths.ts';
import { withGuides } from './guides/with-guides.ts';
import { loadApiSchema } from './schema/api-schema.ts';
import type { SchemaSource } from './schema/schema.ts';
import { serveStructure } from './serve-structure.ts';
import { drawManifests } from './draw-manifests.ts';
import { createTextFile, type Place, type TextFile } from './text-file.ts';
import { createLanguageWorkspace, type LanguageWorkspace } from './workspace.ts';
import { OpenToolFiles } from './tool-files/open-tool-files.ts';
import { createToolRunner, startToolWorker } from './tool-files/node/tool-runner.ts';

const connection = createConnection(ProposedFeatures.all);
const files = new Map<string, TextFile>();
/** Files that were deleted, and not edited since. VS Code may keep them open for minutes, also without a tab. */
const deleted = new Set<string>();
const baseSchema = loadApiSchema();
let translate: Translate = inEnglish;
let workspace: LanguageWorkspace = createLanguageWorkspace(baseSchema, translate);
/** The texts of the files around the open ones, by URI. */
let neighbours: ReadonlyMap<string, TextFile> = new Map();
/** Counts the requests for them, so that a slow answer does not replace a newer one. */
let neighboursAsked = 0;
let neighboursRead = 0;
/** The open files with a warning that an edit of another file can solve. */
const linkedFiles = new Set<string>();

/** These open the suggestions only inside the {{ }} of a chart. */
const templateTriggers = ['.', '$'];
const fixAllKind = `${CodeActionKind.SourceFixAll}.drydock`;

const schedule = (delayMs: number, run: () => void) => {
  const timer = setTimeout(run, delayMs);
  return { dispose: () => clearTimeout(timer) };
};
const checks: ClusterChecks = createClusterChecks(
  () => workspace,
  {
    async dryRun(manifest, uri) {
      const params = projects.dryRunOf(uri, manifest);
      return params && (await connection.sendRequest<DryRunResult>(questions.dryRun, params)).problems;
    },
    liveObjects: async (kind) =>
      (await connection.sendRequest<LiveObjectsResult>(questions.liveObjects, { kind } satisfies LiveObjectsParams))
        .objects,
  },
  schedule,
  publishSoon,
);
const charts = new OpenCharts({
  ask: (uri) => connection.sendRequest<ChartResult>(questions.chart, { uri } satisfies FileParams),
  load() {
    const file = './chart-language.js'; // a bundle of its own, which the bundler must not follow
    return (require(file) as typeof import('./chart/main.ts')).openChart;
  },
  textOf: (uri) => files.get(uri)?.text,
  schema: () => workspace.schema(),
  translate: (...message) => translate(...message),
  schedule,
  show: publishSoon,
  release: changedFile,
});
const createRunner = () => createToolRunner(() => startToolWorker(__dirname), schedule);
const runTool = createRunner();
const renderings = new Renderings(
  runTool,
  () => textsByPath(new Map([...files].filter(([uri]) => !deleted.has(uri)))),
  createRunner(),
);
const askTarget = (uri: string) => connection.sendRequest<TargetResult>(questions.target, { uri } satisfies FileParams);
const isCauseHidden = async (uri: string): Promise<boolean> =>
  (await connection.sendRequest(questions.isCauseHidden, { uri } satisfies FileParams)) === true;
const projects = new OpenProjects({
  files,
  renderings,
  workspace: () => workspace,
  askTarget,
  askCluster: checks.changed,
  translate: (...message) => translate(...message),
  schedule,
  show: publishSoon,
  showClosed: (uri, text, problems) => sendDiagnostics(uri, problems, createTextFile(text)),
});
const toolFiles = new OpenToolFiles({
  files,
  isTaken: (uri) => charts.has(uri) || isLiveFile(uri),
  run: runTool,
  translate: (...message) => translate(...message),
  schedule,
  show: publishSoon,
});
const announceManifestFiles = serveStructure(connection, files, (uri) => workspace.hasManifest(uri));

connection.onInitialize((params) => {
  const options = params.initializationOptions as LanguageServerOptions | undefined;
  if (options?.strings !== undefined) translate = createTranslate(options.strings);
  workspace = createLanguageWorkspace(withGuides(baseSchema, options?.language ?? 'en'), translate);
  return {
    capabilities: {
      textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental },
      completionProvider: { resolveProvider: true, triggerCharacters: [' ', '"', ...templateTriggers] },
      hoverProvider: true,
      codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix, fixAllKind] },
      definitionProvider: true,
      referencesProvider: true,
      renameProvider: { prepareProvider: true },
    },
  };
});

connection.onDidOpenTextDocument(({ textDocument: { uri, text } }) => {
  setFile(uri, createTextFile(text));
  void charts.read(uri);
  changedFile(uri);
  if (isKustomizationFile(uri) || workspace.manifests(text).length > 0) void readNeighbours();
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
connection.onDidCloseTextDocument(({ textDocument: { uri } }) => {
  files.delete(uri);
  deleted.delete(uri);
  workspace.close(uri);
  charts.close(uri);
  toolFiles.close(uri);
  projects.changed(uri);
  sendProblems(uri, []);
  publishSoon(uri); // other files may have used its definitions
});

/** Reads the manifests around the open files, which may have what these refer to. */
async function readNeighbours(): Promise<void> {
  const uris = [...files.keys()].filter(isLocalFileUri);
  if (uris.length === 0) return;
  const params: NeighboursParams = { uris, listed: workspace.listedPaths() };
  const number = ++neighboursAsked;
  const { texts, isPartial } = await connection.sendRequest<NeighboursResult>(questions.neighbours, params);
  if (number < neighboursRead) return;
  neighboursRead = number;
  neighbours = new Map(Object.entries(texts).map(([uri, text]) => [uri, createTextFile(text)]));
  workspace.setNeighbours(new Map(Object.entries(texts)));
  for (const open of files.keys()) publishSoon(open);
  if (isPartial && workspace.listedPaths().length > params.listed.length) await readNeighbours();
}

/** Files whose problems are still to be sent. If several changes arrive together, they are sent once. */
const changed = new Set<string>();

function setFile(uri: string, file: TextFile): void {
  files.set(uri, file);
  workspace.setText(uri, file.text);
}

function changedFile(uri: string): void {
  deleted.delete(uri);
  projects.changed(uri);
  toolFiles.rerunSoon();
  if (charts.has(uri)) return charts.changed(uri);
  for (const open of isKustomizationFile(uri) ? files.keys() : [uri, ...linkedFiles]) publishSoon(open);
  if (!isLiveFile(uri)) checks.changed(uri);
}

function publishSoon(uri: string): void {
  if (changed.size === 0) setImmediate(publishChanged);
  changed.add(uri);
}

/** The schema of the problems that were last sent. A CustomResourceDefinition in one file changes it for all. */
let publishedSchema: SchemaSource | undefined;

function publishChanged(): void {
  const uris = publishedSchema === workspace.schema() ? [...changed] : [...files.keys(), ...projects.renderedUris()];
  publishedSchema = workspace.schema();
  changed.clear();
  announceManifestFiles();
  announcePatches();
  for (const uri of uris) {
    const file = files.get(uri);
    if (file === undefined) void projects.recheck(uri);
    if (file === undefined || deleted.has(uri)) continue;
    if (isLessonFile(uri)) void publishLesson(uri, file);
    else sendProblems(uri, problemsOf(uri));
  }
}

let announcedPatches = '';

function announcePatches(): void {
  const patches = [...files.keys()].flatMap((uri): PatchesParams['patches'] => {
    const kustomization = workspace.kustomizationOfPatch(uri);
    return kustomization === undefined ? [] : [[uri, kustomization]];
  });
  if (patches.join() !== announcedPatches) void connection.sendNotification(questions.patches, { patches });
  announcedPatches = patches.join();
}

async function publishLesson(uri: string, file: TextFile): Promise<void> {
  const problems = await openTextFolder(fileURLToPath(new URL('.', uri)), decodeTextFile).then(
    (folder) => lessonProblems(file.text, folder, translate),
    () => [], // the folder was deleted
  );
  if (files.get(uri) === file) sendProblems(uri, problems);
}

function sendProblems(uri: string, problems: readonly Problem[]): void {
  if (problems.some(({ fix }) => fix?.edits.some(({ file = uri }) => file !== uri))) linkedFiles.add(uri);
  else linkedFiles.delete(uri);
  sendDiagnostics(uri, problems, textOf(uri));
}

function sendDiagnostics(uri: string, problems: readonly Problem[], file: TextFile): void {
  void connection.sendDiagnostics({ uri, diagnostics: problems.map((problem) => toDiagnostic(problem, file)) });
}

const featuresOf = (uri: string) => (charts.has(uri) ? charts : workspace);

function ownProblemsOf(uri: string): readonly Problem[] {
  if (toolFiles.has(uri)) return toolFiles.problems(uri);
  return charts.has(uri) ? charts.problems(uri, projects.checks(uri)) : workspace.problems(uri);
}

const problemsOf = (uri: string): readonly Problem[] => projects.problems(uri, ownProblemsOf(uri));

/** An open file, or one around it. */
const textOf = (uri: string): TextFile => files.get(uri) ?? neighbours.get(uri) ?? createTextFile('');

connection.onCodeAction(async ({ textDocument: { uri }, context }): Promise<CodeAction[]> => {
  if (context.only?.some((kind) => fixAllKind.startsWith(kind)) === true) return fixAllAction(uri);
  const asked = context.diagnostics.filter(({ source, data }) => source === 'drydock' && data);
  if (asked.length === 0) return [];
  // The fixes are made anew, because any file may have changed since the diagnostics were sent.
  workspace.checkLinks(uri);
  const problems = problemsOf(uri);
  const byPlace = new Map(problems.map((problem) => [`${problem.range.start} ${problem.message}`, problem]));
  const offered = new Set<Fix>();
  const file = textOf(uri);
  const actions = asked.map(async (diagnostic) => {
    const problem = byPlace.get(`${file.offsetAt(diagnostic.range.start)} ${diagnostic.message}`);
    if (problem?.fix === undefined || offered.has(problem.fix)) return [];
    offered.add(problem.fix);
    const proven = projects.fixes(uri, problem);
    // A template is no YAML, so there is no document to try the fix on.
    const fixes = proven ? await proven : workspace.fixes(uri, problem, problems, charts.has(uri) ? [] : undefined);
    return textOf(uri).text === file.text ? toQuickFixes(fixes, diagnostic, uri, textOf) : [];
  });
  return (await Promise.all(actions)).flat();
});

function fixAllAction(uri: string): CodeAction[] {
  const file = files.get(uri);
  if (file === undefined || charts.has(uri)) return [];
  const mended = (toolFiles.has(uri) ? toolFiles : workspace).fixAll(uri, file.text);
  if (mended === file.text) return [];
  const { range, newText } = differenceOf(file.text, mended);
  const edits = [{ range: file.rangeAt(range), newText }];
  return [{ title: translate('Fix all problems'), kind: fixAllKind, edit: { changes: { [uri]: edits } } }];
}

/** Only a rendered view and a live object have origins. */
async function originAt(uri: string, position: Place): Promise<FieldOrigin | undefined> {
  if (!isChartPreview(uri) && !isLiveFile(uri)) return undefined;
  const around = { renderings, askTarget, isCauseHidden, translate };
  // A cluster that does not answer must not take the rest of the hover with it.
  return fieldOriginAt(uri, workspace.documents(uri), textOf(uri).offsetAt(position), around).catch(() => undefined);
}

connection.onDefinition(async ({ textDocument: { uri }, position }) => {
  const place = (await originAt(uri, position))?.place;
  if (place !== undefined) {
    const start = { line: place.line - 1, character: place.column - 1 };
    return { uri: localUriOf(place.file), range: { start, end: start } };
  }
  await charts.untilRead(uri);
  const inChart = charts.definition(uri, textOf(uri).offsetAt(position));
  if (inChart === undefined) return toLocations(workspace.definitions(uri, textOf(uri).offsetAt(position)));
  return { uri: inChart.uri, range: createTextFile(inChart.text).rangeAt(inChart.range) };
});
connection.onReferences(({ textDocument: { uri }, position }) => toLocations(wordAt(uri, position)?.places));
connection.onPrepareRename(({ textDocument: { uri }, position }) => {
  const word = wordAt(uri, position);
  return word === undefined ? null : { range: textOf(uri).rangeAt(word.range), placeholder: word.text };
});
connection.onRenameRequest(({ textDocument: { uri }, position, newName }) => {
  const result = workspace.rename(uri, textOf(uri).offsetAt(position), newName);
  if ('refusal' in result) return new ResponseError(LSPErrorCodes.RequestFailed, result.refusal);
  return toWorkspaceEdit(result.edits, uri, textOf);
});

function wordAt(uri: string, position: Place): SharedWord | undefined {
  const file = files.get(uri);
  return file === undefined ? undefined : workspace.wordAt(uri, file.offsetAt(position));
}

const toLocations = (places: ReturnType<LanguageWorkspace['definitions']> = []) =>
  places.map(({ file, range }) => ({ uri: file, range: textOf(file).rangeAt(range) }));

connection.onCompletion(async ({ textDocument: { uri }, position, context }): Promise<CompletionItem[]> => {
  const file = files.get(uri);
  await charts.untilRead(uri);
  if (file === undefined || file !== files.get(uri)) return []; // the user has typed on
  const offset = file.offsetAt(position);
  const isForTemplate = templateTriggers.includes(context?.triggerCharacter ?? '');
  if (isForTemplate && !charts.has(uri)) return [];
  // A space that only indents opens no list, which would take the Enter of an empty line.
  if (
    context?.triggerCharacter === ' ' &&
    file.slice({ start: offset - position.character, end: offset }).trim() === ''
  )
    return [];
  const items = charts.has(uri)
    ? charts.complete(uri, offset, isForTemplate)
    : isLessonFile(uri)
      ? completeLesson(file.text, offset)
      : toolFiles.has(uri)
        ? await toolFiles.complete(uri, offset)
        : workspace.complete(uri, offset);
  return items.map((item) => toCompletionItem(item, file));
});

connection.onCompletionResolve(async (item) => {
  const of = item.data as Completion['documents'];
  const text = of === undefined ? undefined : await workspace.document(of);
  return text === undefined ? item : { ...item, documentation: toMarkdown(text) };
});

connection.onHover(async ({ textDocument: { uri }, position }) => {
  await charts.untilRead(uri);
  const file = files.get(uri);
  if (file === undefined) return null;
  const [hover, origin] = await Promise.all([
    featuresOf(uri).hover(uri, file.offsetAt(position), meaningHost(uri)),
    originAt(uri, position),
  ]);
  const range = (origin ?? hover)?.range;
  const markdown = [origin?.markdown, hover?.markdown].filter(Boolean).join('\n\n---\n\n');
  return range === undefined ? null : { range: file.rangeAt(range), contents: toMarkdown(markdown) };
});

const meaningHost = (uri: string): MeaningHost => ({
  nowMs: realClock.nowMs(),
  timeZone: () => Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC',
  isCauseHidden: () => isCauseHidden(uri),
  async selectPods(selector, namespace) {
    const params: SelectPodsParams = { uri, selector, namespace };
    return (await connection.sendRequest<SelectPodsResult>(questions.selectPods, params)).names;
  },
  schedule,
});

connection.onRequest(requests.manifests, async ({ text, bodies, uri }: ManifestsParams): Promise<ManifestsResult> => {
  const source = uri ?? [...files].find(([open, known]) => charts.has(open) && known.text === text)?.[0];
  const isInChart = source !== undefined && text.includes('{{') && (await charts.includes(source));
  return listFile(text, { isInChart, isForApply: bodies });
});

function listFile(text: string, options: Parameters<LanguageWorkspace['contents']>[1]): ManifestsResult {
  const file = createTextFile(text);
  const { manifests, skipped } = workspace.contents(text, options);
  return {
    manifests: manifests.map(({ body, damageOffset, ...manifest }) => ({
      ...manifest,
      ...(damageOffset !== undefined && {
        problem: translate('Line {0}: {1}', file.placeAt(damageOffset).line + 1, manifest.problem ?? ''),
      }),
      range: file.rangeAt(manifest.range),
      titleRange: file.rangeAt(manifest.titleRange),
      ...(options.isForApply && body !== undefined ? { body } : {}),
    })),
    skipped: skipped.map(({ offset, ...why }) => ({ line: file.placeAt(offset).line + 1, ...why })),
  };
}

connection.onRequest(requests.picture, ({ text, namespace }: PictureParams) =>
  drawManifests(text, workspace.manifests(text), namespace),
);

connection.onRequest(requests.explain, ({ text, index, problems }: ExplainParams): ExplainResult => {
  const file = createTextFile(text);
  return {
    problems: problems.map((refusal) => {
      const { range, message, fix } = workspace.explainRefusal(text, index, refusal);
      return {
        range: file.rangeAt(range),
        message,
        path: fieldAt(text, index, range.start),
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

const readRendered: ReadManifests = (text) => listFile(text, { isInChart: false, isForApply: true }).manifests;
connection.onRequest(projectRequests.sourcesOf, (params: SourcesParams) => renderings.sourcesOf(params));
connection.onRequest<RenderResult, void>(projectRequests.renderSource, (params: RenderParams) =>
  answerRender(renderings, params, readRendered),
);
connection.onRequest<RenderResult, void>(
  projectRequests.downloadSource,
  async ({ source, variables }: DownloadParams, token) => {
    const stop = new AbortController();
    if (token.isCancellationRequested) stop.abort();
    token.onCancellationRequested(() => stop.abort());
    return resultOfRendering(await renderings.download(source, { variables, signal: stop.signal }), readRendered);
  },
);
connection.onRequest(projectRequests.liveOrigin, async (params: LiveOriginParams) => {
  return (await runTool({ ...params, tool: 'liveOrigin', texts: textsByPath(files) })).liveOrigin ?? null;
});
connection.onRequest(projectRequests.judgeInputs, async (params: InputsParams) => {
  return (await runTool({ ...params, tool: 'inputs', texts: textsByPath(files) })).judged ?? [];
});
connection.onRequest(projectRequests.proveFix, async (params: FixParams) => {
  return (await runTool({ ...params, tool: 'fix', texts: textsByPath(files) })).fix ?? null;
});
connection.onRequest(projectRequests.originOf, (params: OriginParams) =>
  answerOrigin(renderings, params, readRendered),
);

connection.onRequest(requests.stringify, ({ object }: StringifyParams): string => stringifyObject(object));

connection.onNotification(requests.customKinds, ({ kinds }: KindsParams) => {
  workspace.setInstalledKinds(kinds);
  for (const uri of files.keys()) publishSoon(uri);
  askClusterAgain();
});

connection.onNotification(requests.clusterChanged, askClusterAgain);
connection.onNotification(projectRequests.targetsChanged, () => projects.retarget());
connection.onNotification(requests.rerunTools, changedDisk);

function changedDisk(): void {
  renderings.outdateDisk();
  projects.retarget();
  toolFiles.rerunSoon();
}

function askClusterAgain(): void {
  const manifestFiles = [...files.keys()].filter((uri) => !charts.has(uri) && !isLiveFile(uri));
  checks.restart([...manifestFiles, ...projects.renderedUris()]);
  projects.publish(); // a lesson may hide other problems now
}

connection.onDidChangeWatchedFiles(({ changes }) => {
  for (const { uri, type } of changes) {
    deleted.delete(uri);
    if (type !== FileChangeType.Deleted || !files.has(uri)) continue;
    deleted.add(uri);
    sendProblems(uri, []);
  }
  void readNeighbours();
  changedDisk();
  if (changes.some(({ uri }) => mayBeOfChart(uri) || uri.endsWith('.tgz')))
    for (const uri of files.keys()) void charts.read(uri);
});

connection.listen();
