import type { BaseLanguageClient as LanguageClient } from 'vscode-languageclient';
import * as vscode from 'vscode';
import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../../base/index.ts';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import type { JudgedInput, LiveOrigin, ProvenFix } from '../../../../project/index.ts';
import type { FieldChange } from '../../../../why/index.ts';
import {
  type ChangeResult,
  type CustomKind,
  type LanguageServerOptions,
  type ExplainResult,
  type FieldProblem,
  type FileParams,
  type RenderedResult,
  type LineRange,
  type ManifestsParams,
  type ManifestsResult,
  type PictureParams,
  type PictureResult,
  type PlacedManifest,
  type DownloadParams,
  type FixParams,
  type InputsParams,
  type LiveOriginParams,
  type OriginParams,
  type OriginResult,
  projectRequests,
  type RenderedRef,
  type RenderParams,
  type RenderResult,
  type SourcesParams,
  type TargetResult,
  questions,
  requests,
  structureRequests,
} from '../../../language/index.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { usualNamespace } from '../documents/manifest-ref.ts';
import { readChart } from '../tool-files/chart-folder.ts';
import type { HiddenCause } from '../documents/disclosure.ts';
import { lessonFolderOf } from '../documents/file-namespace.ts';
import { givesAnswer } from '../documents/hidden-cause.ts';
import { currentLanguage } from '../../ui/l10n.ts';
import { editorText } from '../../ui/user-text.ts';
import { createEditorHelp, type EditorHelp } from './editor-help.ts';
import type { LanguageAnswers } from './language-answers.ts';
import { watchOutsideFolders } from './outside-folders.ts';
import { createStructureProviders } from './structure-providers.ts';
import { setPatches } from '../tool-files/patches.ts';
import { onUnwatchedChange } from '../tool-files/tool-documents.ts';
import { runtime } from '../../runtime/runtime.ts';
import { fileUri, isLocalFile, localFilesLike } from '../../ui/local-files.ts';

/** The connection to the language server. YAML is only parsed in that server's process. */
export interface LanguageService extends Disposable, Pick<EditorHelp, 'onDidCheck'> {
  /** Starts the server. All other calls start it too. */
  start(): Promise<void>;
  /** The manifests of a file's text, and its documents that are no manifests. */
  manifests(text: string, uri: vscode.Uri): Promise<ManifestsResult>;
  /** The manifests of a document without their bodies, for code that only needs their positions and names. */
  headers(document: vscode.TextDocument): Promise<readonly PlacedManifest[]>;
  /** What a picture needs of the manifests in a text. */
  picture(params: PictureParams): Promise<PictureResult>;
  /** What errors of the API server about one document mean, and their places. */
  explain(text: string, index: number, problems: readonly FieldProblem[]): Promise<ExplainResult['problems']>;
  /** How a text changes if fields of one of its documents change. */
  change(text: string, index: number, changes: readonly FieldChange[]): Promise<ChangeResult['edit']>;
  stringify(object: unknown): Promise<string>;
  /** An object of the cluster as people edit it: without managedFields. */
  yamlOf(object: KubernetesObject): Promise<string>;
  /** The output of an open template of a Helm chart, such as NOTES.txt, with the chart's own values. */
  rendered(uri: vscode.Uri): Promise<RenderedResult>;
  /** The sources that use a file, or that lie in a folder. Null if the search has failed. */
  sourcesOf(uri: vscode.Uri, isForCommand?: boolean): Promise<readonly ProjectSource[] | null>;
  /** Renders with the unsaved texts. A chart gets the namespace that Apply would give it. */
  renderSource(source: ProjectSource): Promise<RenderResult>;
  /** The same, but it downloads remote bases and files. After a cancellation it resolves with a failure. */
  downloadSource(
    source: ProjectSource,
    variables: DownloadParams['variables'],
    token: vscode.CancellationToken,
  ): Promise<RenderResult>;
  /** Where a field of a rendered object came from, and the value that it is rendered with. */
  originOf(source: ProjectSource, object: RenderedRef, path: OriginParams['path']): Promise<OriginResult>;
  /** Where a field of a live object is written. Null if that is unknown, or if the source has another value now. */
  liveOrigin(params: LiveOriginParams): Promise<LiveOrigin | null>;
  /** The inputs of a source that did nothing or something unintended. Empty if it can't be rendered. */
  judgeInputs(params: InputsParams): Promise<readonly JudgedInput[]>;
  /** The edits that make a fix in a source. Null if no new rendering proves any. It changes no file. */
  proveFix(params: FixParams): Promise<ProvenFix | null>;
  /**
   * Sets who knows the source of a user's file, a rendered view or a live object. Underlines and hovers follow that
   * source. `targetOf` must not ask the user, and answers undefined while several sources could be meant.
   */
  setTargets(targetOf: (uri: vscode.Uri) => Promise<ProjectSource | undefined>): void;
  /** Call it when `targetOf` may have another answer. */
  targetsChanged(): void;
  setCustomKinds(kinds: readonly CustomKind[]): Promise<void>;
  /** Tells the server, if it runs, that the cluster may now say something else about manifests. */
  clusterChanged(): void;
  /** Call this when the user has chosen another language. A server that runs starts again. */
  retell(): void;
  /** From now on, the editor does not show the problems that would reveal these causes. */
  hide(hidden: readonly HiddenCause[]): void;
}

/** Creates the service. Its process starts on first use. It asks `answers` about the cluster and the workspace. */
export function createLanguageService(
  extensionPath: string,
  log: vscode.LogOutputChannel,
  answers: LanguageAnswers,
  chosen: Pick<ChosenCluster, 'session'>,
): LanguageService {
  let client: LanguageClient | undefined;
  let started: Promise<LanguageClient> | undefined;
  let customKinds: readonly CustomKind[] = [];
  let hidden: readonly HiddenCause[] = [];
  let targetOf: Parameters<LanguageService['setTargets']>[0] | undefined;
  const help = createEditorHelp((uri, { code }) => !givesAnswer(hidden, uri.toString(), code));
  /** Templates read the namespace, and the server knows no context. */
  const placed = (source: ProjectSource): ProjectSource =>
    source.type === 'chart' ? { ...source, namespace: usualNamespace({ source }, chosen.session) } : source;

  const start = (): Promise<LanguageClient> => {
    started ??= (async () => {
      client = await runtime().createLanguageClient(extensionPath, {
        documentSelector: [
          { language: 'yaml' },
          { language: 'dockercompose' },
          { language: 'helm' },
          localFilesLike('**/templates/**/{_*.tpl,NOTES.txt}'),
        ],
        outputChannel: log,
        initializationOptions: (): LanguageServerOptions => currentLanguage(),
        synchronize: {
          fileEvents: vscode.workspace.createFileSystemWatcher(
            '{**/*.yaml,**/*.yml,**/Kustomization,**/*.env,**/_*.tpl,**/charts/*.tgz,**/lessons/*/*.md}',
          ),
        },
        middleware: help.middleware,
      });
      const { State } = await import('vscode-languageclient');
      client.onRequest(questions.dryRun, answers.dryRun);
      client.onRequest(questions.liveObjects, answers.liveObjects);
      client.onRequest(questions.selectPods, answers.selectPods);
      client.onRequest(questions.isCauseHidden, ({ uri }: FileParams) => givesAnswer(hidden, uri, 'not-there'));
      client.onRequest(questions.neighbours, answers.neighbours);
      client.onRequest(questions.chart, ({ uri }: FileParams) => readChart(vscode.Uri.parse(uri)));
      client.onRequest(questions.target, async ({ uri }: FileParams): Promise<TargetResult> => {
        const file = vscode.Uri.parse(uri);
        const source = await targetOf?.(file);
        return { source: source && placed(source), root: rootOf(source ? fileUri(source.folder) : file) };
      });
      client.onNotification(structureRequests.manifestFiles, structure.setFiles);
      client.onNotification(questions.patches, setPatches);
      client.onDidChangeState(({ newState }) => {
        if (newState === State.Stopped) log.warn('the language server stopped'); // the client starts it again
        if (newState === State.Running && customKinds.length > 0)
          void client?.sendNotification(requests.customKinds, { kinds: customKinds });
      });
      await client.start();
      return client;
    })();
    started.catch(() => (started = undefined)); // the next call tries again
    return started;
  };
  const request = async <Result>(method: string, params: object) => (await start()).sendRequest<Result>(method, params);
  const structure = createStructureProviders(request);
  const notify = (method: string, ...params: readonly [object?]): void => {
    if (client?.isRunning() === true) void client.sendNotification(method, ...params);
  };
  const unwatched = onUnwatchedChange(() => notify(requests.rerunTools));
  const outside = watchOutsideFolders(() => notify('workspace/didChangeWatchedFiles', { changes: [] }));
  const list = (params: ManifestsParams) => request<ManifestsResult>(requests.manifests, params);
  const stringify = (object: unknown) => request<string>(requests.stringify, { object });
  return {
    onDidCheck: help.onDidCheck,
    async start() {
      await start();
    },
    manifests: (text, uri) => list({ text, uri: uri.toString(), bodies: true }),
    headers: async (document) =>
      (await list({ text: editorText(document), uri: document.uri.toString(), bodies: false })).manifests,
    picture: (params) => request<PictureResult>(requests.picture, params),
    explain: async (text, index, problems) =>
      (await request<ExplainResult>(requests.explain, { text, index, problems })).problems,
    change: async (text, index, changes) =>
      (await request<ChangeResult>(requests.change, { text, index, changes })).edit,
    stringify,
    yamlOf: (object) => stringify(forEditing(object)),
    rendered: (uri) => request<RenderedResult>(requests.rendered, { uri: uri.toString() }),
    async sourcesOf(uri, isForCommand = false) {
      if (!isLocalFile(uri)) return [];
      const params: SourcesParams = { path: uri.fsPath, root: rootOf(uri), isForCommand };
      return request(projectRequests.sourcesOf, params);
    },
    renderSource: (source) => request(projectRequests.renderSource, { source: placed(source) } satisfies RenderParams),
    downloadSource: async (source, variables, token) =>
      (await start()).sendRequest(
        projectRequests.downloadSource,
        { source, variables } satisfies DownloadParams,
        token,
      ),
    originOf: (source, object, path) =>
      request(projectRequests.originOf, { source: placed(source), object, path } satisfies OriginParams),
    liveOrigin: (params) => request(projectRequests.liveOrigin, params),
    judgeInputs: (params) => request(projectRequests.judgeInputs, params),
    proveFix: (params) => request(projectRequests.proveFix, params),
    setTargets(next) {
      targetOf = next;
      notify(projectRequests.targetsChanged);
    },
    targetsChanged: () => notify(projectRequests.targetsChanged),
    clusterChanged: () => notify(requests.clusterChanged),
    retell() {
      started = started?.then(async (running) => {
        await running.stop();
        await running.start();
        return running;
      });
      started?.catch(() => (started = undefined)); // the next call tries again
    },
    hide(next) {
      if (JSON.stringify(next) === JSON.stringify(hidden)) return;
      hidden = next;
      this.clusterChanged(); // the server then sends all problems again
    },
    async setCustomKinds(kinds) {
      customKinds = kinds;
      await (await start()).sendNotification(requests.customKinds, { kinds });
    },
    dispose() {
      help.dispose();
      unwatched.dispose();
      outside.dispose();
      structure.dispose();
      void client?.stop().catch(() => undefined); // it ends together with the window anyway
    },
  };
}

/** Converts a range of the language server to VS Code's. */
export function toVsCodeRange({ start, end }: LineRange): vscode.Range {
  return new vscode.Range(start.line, start.character, end.line, end.character);
}

/** The lesson or the open folder that has a local file. */
function rootOf(uri: vscode.Uri): string | undefined {
  return isLocalFile(uri) ? (lessonFolderOf(uri) ?? vscode.workspace.getWorkspaceFolder(uri)?.uri)?.fsPath : undefined;
}

function forEditing(object: KubernetesObject): object {
  const { managedFields: _, ...metadata } = object.metadata;
  const { apiVersion, kind, ...rest } = object;
  return { apiVersion, kind, ...rest, metadata };
}
