import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { isToolFile, mayBeOfChart } from '../../../language/index.ts';
import { followSession } from '../../cluster/connection/follow-session.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { realClusterLink } from '../real-cluster/image-lenses.ts';
import { offersRun } from '../run/run-links.ts';
import type { LessonMode } from '../run/run-tools.ts';
import { readSettings } from '../../settings.ts';
import { afterPause } from '../../ui/after-pause.ts';
import { t } from '../../ui/l10n.ts';
import { sayAll } from '../../ui/translate-health.ts';
import { editorText } from '../../ui/user-text.ts';
import type { Reasons } from '../why/reasons.ts';
import { type AppliedByAll, createApplyAllButton } from './apply-all-button.ts';
import { fixAllLink, fixableLines, onDidChangeFixable } from '../../editing/manifests/fix-all.ts';
import { isKubectlEdit, kubectlEditLens, warnIfAbandoned } from './kubectl-edit-lens.ts';
import { isBlankDocument, type LensRow, placeRows } from './lens-rows.ts';
import { createLiveStates, type LiveStates } from './live-states.ts';
import { type LiveState, manifestLinks } from './manifest-links.ts';
import { kustomizationOfPatch, onDidChangePatches, unlistedPatchLink } from '../../editing/tool-files/patches.ts';
import type { ProjectTargets } from '../../editing/targets/project-targets.ts';
import { sourceOfView } from '../../editing/targets/rendered-views.ts';
import { isLocalFile, localFilesLike } from '../../ui/local-files.ts';
import type { ShownTask } from '../why/shown-task.ts';
import { sayApplyAll } from './project-links.ts';
import { type FileProject, projectRows, readProject, watchedRows } from './project-rows.ts';
import { toolOfDocument } from '../../editing/tool-files/tool-documents.ts';

interface Shown {
  readonly version: number;
  readonly rows: readonly LensRow[];
  /** The rows whose objects have `states`. In a project, they have the rendered objects. */
  readonly watched: readonly LensRow[];
  readonly project: FileProject | undefined;
  readonly manifestCount: number;
  /** True if the file was empty or had a manifest since it was opened. Other YAML files get no rows. */
  readonly isForManifests: boolean;
  readonly readStates: LiveStates;
  readonly states: readonly (LiveState | undefined)[];
}

interface LensTools {
  readonly chosen: ChosenCluster;
  readonly language: LanguageService;
  readonly reasons: Reasons;
  readonly targets: ProjectTargets;
  readonly shownTask: ShownTask;
  readonly lessonMode: LessonMode;
}

/** If VS Code has not asked for new lenses after this time, the event is sent again, later each time. */
const askAgainMs = 1000;
const doublingsMax = 5;
const scrollPauseMs = 100;
const projectPauseMs = 500;

/** The row of links above each manifest, with the state of its live object. */
export function createManifestLenses(tools: LensTools): Disposable {
  const { chosen: cluster, language, reasons, targets, shownTask, lessonMode } = tools;
  const disposables = new DisposableStore();
  const changed = disposables.add(new vscode.EventEmitter<void>());
  /** What the lenses of each document showed last. They are drawn again only if this changes. */
  const said = new Map<string, Shown>();
  /** The manifest files for which VS Code has cancelled a request for lenses. They may have no row at all. */
  const cancelled = new WeakSet<vscode.TextDocument>();

  const button = disposables.add(createApplyAllButton((uri) => appliedByAll(uri, said.get(uri.toString()))));

  const isStale = ({ document }: vscode.TextEditor) => {
    const shown = said.get(document.uri.toString());
    if (shown === undefined) return cancelled.has(document);
    return (
      (shown.isForManifests || shown.project !== undefined) &&
      (shown.version !== document.version ||
        fingerprint(shown.readStates(cluster.session, shown.watched)) !== fingerprint(shown.states))
    );
  };
  // After the event, VS Code waits a moment before it asks for lenses. Another event makes it wait anew. If the editor
  // loses the focus in this moment, it never asks. On a slow machine the moment is seconds long.
  let isAwaited = false;
  let tries = 0;
  const look = () => {
    if (isAwaited || !vscode.window.visibleTextEditors.some(isStale)) return;
    isAwaited = true;
    changed.fire();
    again.soon();
  };
  const pauseMs = () => askAgainMs * 2 ** Math.min(tries++, doublingsMax);
  const again = disposables.add(
    afterPause(pauseMs, () => {
      isAwaited = false;
      look();
    }),
  );
  disposables.add(
    followSession(cluster, (session) => {
      changed.fire();
      return session?.objects.onDidChange(look);
    }),
  );
  disposables.add(reasons.onDidChange(look));
  disposables.add(onDidChangeFixable(() => changed.fire()));
  disposables.add(onDidChangePatches(() => changed.fire()));
  disposables.add(targets.onDidChange(() => changed.fire()));
  disposables.add(lessonMode.onDidChange(() => changed.fire()));
  disposables.add(followProjects(tools, said, () => changed.fire()));
  const edited = disposables.add(afterPause(askAgainMs, look));
  disposables.add(
    vscode.workspace.onDidChangeTextDocument(({ document }) => said.has(document.uri.toString()) && edited.soon()),
  );
  // An editor that loses the focus as it opens makes no first request. One event must do: a diff editor never asks.
  const isUnasked = ({ document }: vscode.TextEditor): boolean =>
    document.languageId === 'yaml' && !said.has(document.uri.toString());
  const switched = afterPause(askAgainMs, () => vscode.window.visibleTextEditors.some(isUnasked) && changed.fire());
  disposables.add(vscode.window.onDidChangeActiveTextEditor(disposables.add(switched).soon));
  const scrolled = disposables.add(afterPause(scrollPauseMs, look));
  disposables.add(vscode.window.onDidChangeTextEditorVisibleRanges(scrolled.soon));
  disposables.add(vscode.workspace.onDidSaveTextDocument(warnIfAbandoned));
  disposables.add(vscode.workspace.onDidCloseTextDocument((document) => said.delete(document.uri.toString())));
  disposables.add(
    vscode.languages.registerCodeLensProvider(
      [{ language: 'yaml' }, { language: 'helm' }, localFilesLike('**/templates/**/{*.tpl,NOTES.txt}')],
      {
        onDidChangeCodeLenses: changed.event,
        async provideCodeLenses(document, token) {
          // These documents are live objects already.
          const isLive = ['drydock', 'drydock-text', 'drydock-node'].includes(document.uri.scheme);
          if (isLive && sourceOfView(document.uri) === undefined) return [];
          if (isKubectlEdit(document)) return [await kubectlEditLens(document)];
          const { uri, version } = document;
          const isEmpty = editorText(document).trim() === '';
          // An empty file gets its row without waiting for the language server to start.
          const [manifests, errorLines, project] =
            isEmpty && !toolOfDocument(document)
              ? [[], [], undefined]
              : await Promise.all([language.headers(document), fixableLines(uri), projectOf(tools, uri)]);
          if (document.languageId !== 'yaml' && project === undefined) return [];
          if (token.isCancellationRequested) {
            if (manifests.length > 0 || isEmpty || project !== undefined) cancelled.add(document);
            edited.soon();
            return [];
          }
          // The user may have typed meanwhile, and VS Code puts the rows into the text as it is now.
          const text = editorText(document);
          const before = said.get(uri.toString());
          const isForManifests =
            before?.isForManifests ||
            manifests.length > 0 ||
            (isEmpty && !isToolFile(uri.path) && !toolOfDocument(document));
          const isTemplate = mayBeOfChart(uri.toString()) && text.includes('{{');
          const reserves =
            project === undefined
              ? isForManifests && !isTemplate && readSettings().editorHelp
              : isTemplate && /\/templates\/.*\.ya?ml$/.test(uri.path);
          const rows = placeRows(text, toolOfDocument(document) ? [] : manifests, reserves);
          const watched = project === undefined ? rows : watchedRows(uri, project, rows);
          const readStates = before?.readStates ?? createLiveStates(uri, language, reasons, look);
          const states = readStates(cluster.session, watched);
          const manifestCount = manifests.length;
          const shown = { version, rows, watched, project, manifestCount, isForManifests, readStates, states };
          said.set(uri.toString(), shown);
          isAwaited = false;
          tries = 0;
          button.update();
          const context = cluster.other?.choice.context;
          if (project === undefined) return lensesOf(document, shown, errorLines, context);
          const fixAll = errorLines.length > 0 ? fixAllLink(uri) : undefined;
          const canRun = offersRun(lessonMode, uri);
          const facts = { uri, rows, states, context, fixAll, canRun, lessonCommands: shownTask.commands };
          return projectRows(project, facts).flatMap(([line, links]) => rowOf(line, links));
        },
      },
    ),
  );
  return disposables;
}

async function projectOf({ targets, language }: LensTools, uri: vscode.Uri): Promise<FileProject | undefined> {
  const target = await targets.of(uri);
  return target.type === 'plain' ? undefined : readProject(language, uri, target);
}

/** The rows of a project's file also depend on its other files, and in a lesson on the step. */
function followProjects(
  { language, shownTask }: LensTools,
  said: ReadonlyMap<string, Shown>,
  redraw: () => void,
): Disposable {
  const disposables = new DisposableStore();
  const { soon } = disposables.add(afterPause(projectPauseMs, redraw));
  const showsProjectBesides = (changed?: vscode.Uri): boolean =>
    vscode.window.visibleTextEditors.some(
      ({ document: { uri } }) => uri.toString() !== changed?.toString() && said.get(uri.toString())?.project,
    );
  disposables.add(shownTask.onDidChange(() => showsProjectBesides() && soon()));
  disposables.add(language.onDidCheck(() => showsProjectBesides() && soon()));
  disposables.add(
    vscode.workspace.onDidChangeTextDocument(
      ({ document: { uri } }) => isLocalFile(uri) && showsProjectBesides(uri) && soon(),
    ),
  );
  return disposables;
}

function appliedByAll(uri: vscode.Uri, shown: Shown | undefined): AppliedByAll | undefined {
  const { project, manifestCount = 0 } = shown ?? {};
  if (project === undefined) return kustomizationOfPatch(uri) ? undefined : { count: manifestCount };
  return project.isInLesson ? undefined : { count: project.all.length, ofProject: sayApplyAll(project.target) };
}

function lensesOf(
  document: vscode.TextDocument,
  { rows, states, manifestCount }: Shown,
  errorLines: readonly number[],
  context: string | undefined,
): vscode.CodeLens[] {
  const { uri } = document;
  const kustomization = kustomizationOfPatch(uri);
  if (kustomization !== undefined)
    return rowOf(rows[0]?.line ?? 0, [
      unlistedPatchLink(kustomization),
      ...(errorLines.length > 0 ? [fixAllLink(uri)] : []),
    ]);
  // An error may keep its document from being a manifest.
  if (rows.length === 0) return errorLines.length === 0 ? [] : rowOf(0, [fixAllLink(uri)]);
  let nextError = 0;
  return rows.flatMap((row, index) => {
    const { manifest, at, line } = row;
    const nextLine = rows[index + 1]?.line ?? Infinity;
    const firstError = nextError;
    while ((errorLines[nextError] ?? Infinity) < nextLine) nextError++;
    const fixAll = nextError > firstError ? fixAllLink(uri) : undefined;
    if (manifest === undefined) return rowOf(line, draftLinks(uri, row, fixAll));
    const state = states[index];
    const lines = { first: line, last: Math.min(row.lastLine, nextLine - 1) };
    const realCluster =
      context === undefined ? realClusterLink(document, manifest.header.kind, lines, state?.reason) : undefined;
    const { kind, name } = manifest.header;
    return rowOf(line, manifestLinks({ uri, at, kind, name, manifestCount, context, state, fixAll, realCluster }, t));
  });
}

/** What a row has until its document is a manifest. Always two entries: see `rowOf`. */
function draftLinks(uri: vscode.Uri, row: LensRow, fixAll: vscode.Command | undefined): readonly vscode.Command[] {
  if (!isBlankDocument(row.text))
    return [
      fixAll ?? { title: t('Not a manifest yet'), command: '' },
      { title: t('needs apiVersion and kind'), command: '' },
    ];
  return [
    { title: t('New Manifest'), command: 'drydock.newManifest', arguments: [uri, row.lastLine] },
    { title: t('or type your own'), command: '' },
  ];
}

/**
 * VS Code drops a row at once if an edit fills all its empty ranges or empties all its filled ones, as the first key
 * on an empty line does. A row with both sorts of range stays.
 */
const rowOf = (line: number, links: readonly vscode.Command[]): vscode.CodeLens[] =>
  links.map((link, index) => new vscode.CodeLens(new vscode.Range(line, 0, line, index === 0 ? 1 : 0), link));

const fingerprint = (states: readonly (LiveState | undefined)[]): string =>
  JSON.stringify(states.map((state) => state && { ...state, reason: state.reason && sayAll(state.reason, t) }));
