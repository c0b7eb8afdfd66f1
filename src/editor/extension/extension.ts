/**
 * The file that VS Code loads first. It registers everything by name, and loads the rest (main.ts, in its own bundle)
 * on first use. So a window that does not use Drydock needs only a few milliseconds.
 */
import * as vscode from 'vscode';
import { commandIds } from './command-ids.ts';
import { ownLayoutKey } from './course/layout/layout-key.ts';
import { ownLessonsPath, setProgressContext, setTeacherContext } from './course/library/course-context.ts';
import type { LessonEntry } from './course/map/lesson-tree.ts';
import type { DrydockApi, Main } from './main.ts';
import { looksLikeManifest } from './editing/documents/looks-like-manifest.ts';
import { registerLazyTool } from './register-tool.ts';
import { isFailedKubectl, offeredKey } from './views/terminal/failed-kubectl.ts';
import { panelTerminalKey } from './views/terminal/panel-key.ts';
import type { TreeEntry } from './views/tree/tree-entry.ts';
import { welcomedKey } from './course/welcome/welcomed-key.ts';
import { handedOverKey } from './course/panel/handed-over-key.ts';

/** Measured as early as possible in this module. */
const moduleAtMs = performance.now();
let main: Main | undefined;

/** VS Code calls this at the first activation event. Returns Drydock's API for tests and other extensions. */
export function activate(context: vscode.ExtensionContext): DrydockApi {
  const activatedAtMs = performance.now();
  const clusterChanged = new vscode.EventEmitter<TreeEntry | undefined>();
  const lessonsChanged = new vscode.EventEmitter<LessonEntry | undefined>();
  const filesChanged = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  const textChanged = new vscode.EventEmitter<vscode.Uri>();

  const clusterView = vscode.window.createTreeView<TreeEntry>('drydock.cluster', {
    showCollapseAll: true,
    treeDataProvider: {
      onDidChangeTreeData: clusterChanged.event,
      getChildren(entry) {
        if (entry === undefined) used();
        return load().clusterTree.getChildren(entry);
      },
      getTreeItem: (entry) => load().clusterTree.getTreeItem(entry),
      getParent: (entry) => load().clusterTree.getParent?.(entry),
    },
  });
  const lessonView = vscode.window.createTreeView<LessonEntry>('drydock.lessons', {
    treeDataProvider: {
      onDidChangeTreeData: lessonsChanged.event,
      getChildren: (entry) => load().lessonTree.getChildren(entry),
      getTreeItem: (entry) => load().lessonTree.getTreeItem(entry),
    },
  });
  const status = vscode.window.createStatusBarItem('drydock.status', vscode.StatusBarAlignment.Left, 20);
  const registered = { clusterView, lessonView, status, clusterChanged, lessonsChanged, filesChanged, textChanged };

  const load = (): Main => {
    if (main === undefined) {
      // the bundler must not follow this name, because main is its own bundle
      const file = './extension-main.js';
      main = (require(file) as typeof import('./main.ts')).createMain({ context, ...registered });
    }
    return main;
  };
  const autoStart = (): unknown => vscode.workspace.getConfiguration('drydock').get('autoStart');
  let wasUsed = false;
  /**
   * Call this when the user looks at Drydock. It starts the cluster, but only once in each window, so that a stopped
   * cluster stays stopped.
   */
  const used = () => {
    if (wasUsed) return;
    wasUsed = true;
    if (autoStart() === 'onUse') setTimeout(() => load().autoStart(), 0); // after the current request is answered
  };
  const look = (editor: vscode.TextEditor | undefined) => {
    if (!wasUsed && editor !== undefined && isYaml(editor.document) && looksLikeManifest(editor.document.getText()))
      used();
  };
  // Other extensions give workflows and the templates of charts a language of their own.
  const isYaml = ({ languageId, fileName }: vscode.TextDocument) =>
    ['yaml', 'dockercompose', 'github-actions-workflow', 'helm'].includes(languageId) ||
    fileName.endsWith('_helpers.tpl');
  const startHelpFor = (document: vscode.TextDocument): void => {
    if (document.uri.path.includes(`/${ownLessonsPath.join('/')}/`)) load(); // it checks a lesson at each save
    if (isYaml(document)) load().startLanguage();
    if (isYaml(document) || document.languageId === 'dockerfile') load().startImageNotes();
  };
  /** Brings a panel back after a reload. */
  const restoreWith = (
    viewType: string,
    part: 'course' | 'dashboards' | 'graph' | 'lessonPanel' | 'reader' | 'welcome',
  ) =>
    vscode.window.registerWebviewPanelSerializer(viewType, {
      async deserializeWebviewPanel(panel) {
        if (!['course', 'reader', 'welcome'].includes(part)) used(); // these need no cluster
        await load()[part].restore(panel);
      },
    });
  context.subscriptions.push(
    ...Object.values(registered),
    ...commandIds.map((id) => vscode.commands.registerCommand(id, (...args: unknown[]) => load().run(id, args))),
    registerLazyFiles('drydock', () => load().files, filesChanged.event, used),
    // After a restart, VS Code needs it to show the unsaved text of a node's file.
    registerLazyFiles('drydock-node', () => load().remoteFiles),
    vscode.workspace.registerTextDocumentContentProvider('drydock-text', {
      onDidChange: textChanged.event,
      provideTextDocumentContent: (uri, token) => load().texts.provideTextDocumentContent(uri, token),
    }),
    vscode.window.registerTerminalProfileProvider('drydock.terminal', {
      provideTerminalProfile: () => load().terminal.profile(),
    }),
    vscode.window.registerTerminalProfileProvider('drydock.systemTerminal', {
      provideTerminalProfile: () => load().terminal.profile('system'),
    }),
    vscode.window.onDidEndTerminalShellExecution((event) => {
      if (isFailedKubectl(event) && context.globalState.get(offeredKey) !== true) void load().offerTerminal();
    }),
    restoreWith('drydock.course', 'course'),
    restoreWith('drydock.dashboard', 'dashboards'),
    restoreWith('drydock.graph', 'graph'),
    restoreWith('drydock.lesson', 'lessonPanel'),
    restoreWith('drydock.read', 'reader'),
    restoreWith('drydock.welcome', 'welcome'),
    vscode.workspace.onDidOpenTextDocument(startHelpFor),
    vscode.window.onDidChangeActiveTextEditor(look),
  );
  registerLazyTool(context, () => load().reportTool);
  status.command = 'drydock.quickMenu';
  status.text = '$(server) Drydock';
  status.show();
  // after activation: handle documents that are already open, and start the cluster if the user wants it at once
  setTimeout(() => {
    vscode.workspace.textDocuments.forEach(startHelpFor);
    look(vscode.window.activeTextEditor);
    setProgressContext(context.globalState.keys());
    void setTeacherContext();
    if (context.workspaceState.get(ownLayoutKey) !== undefined) load(); // it gives the layout back after the lesson
    if (context.workspaceState.get(panelTerminalKey) !== undefined) void load().terminal.restore();
    if (context.globalState.get(handedOverKey) !== undefined && vscode.workspace.workspaceFolders === undefined)
      load().openHandedOver();
    if (autoStart() === 'always') load().autoStart();
    if (context.globalState.get(welcomedKey) === true)
      void vscode.commands.executeCommand('setContext', welcomedKey, true);
    else if (context.extensionMode !== vscode.ExtensionMode.Test) void load().run('drydock.welcome', []);
  }, 0);
  return {
    activationMs: moduleMs + performance.now() - activatedAtMs,
    whenReady: () => load().cluster.whenReady(),
    start: () => load().cluster.start(),
    get state() {
      return main?.cluster.state ?? 'stopped';
    },
    get session() {
      return main?.cluster.session;
    },
    get clusterPid() {
      return main?.cluster.pid;
    },
    lessonProgress: (lessonId) => load().library.progressOfReference(lessonId).doneSteps,
    answerQuestionsWith: (answer) => load().answerQuestionsWith(answer),
  };
}

/** Registers a file system whose provider is loaded on first use. */
function registerLazyFiles(
  scheme: string,
  provider: () => Omit<vscode.FileSystemProvider, 'onDidChangeFile'>,
  onDidChangeFile: vscode.Event<vscode.FileChangeEvent[]> = new vscode.EventEmitter<vscode.FileChangeEvent[]>().event,
  onStat?: () => void,
): vscode.Disposable {
  return vscode.workspace.registerFileSystemProvider(
    scheme,
    {
      onDidChangeFile,
      watch: (uri) => provider().watch(uri, { recursive: false, excludes: [] }),
      stat(uri) {
        onStat?.();
        return provider().stat(uri);
      },
      readDirectory: (uri) => provider().readDirectory(uri),
      createDirectory: (uri) => provider().createDirectory(uri),
      readFile: (uri) => provider().readFile(uri),
      writeFile: (uri, content, options) => provider().writeFile(uri, content, options),
      delete: (uri, options) => provider().delete(uri, options),
      rename: (from, to, options) => provider().rename(from, to, options),
    },
    { isCaseSensitive: true },
  );
}

/** VS Code calls this when the window closes. The cluster host must end before the extension host does. */
export async function deactivate(): Promise<void> {
  await main?.cluster.shutDown();
}

/** Measured here, because VS Code may do other work between loading and activating this module. */
const moduleMs = performance.now() - moduleAtMs;
