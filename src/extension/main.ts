/** Everything that the entry loads on first use. All parts are created and connected here. */
import type { ObjectRef } from '../api/index.ts';
import * as vscode from 'vscode';
import { type Disposable, messageOf } from '../base/index.ts';
import { DisposableStore } from '../base/index.ts';
import { type Fix, memberRef } from '../health/index.ts';
import type { CustomKind } from '../language/index.ts';
import type { ClusterState, GraphDoAction } from '../protocol/index.ts';
import { namespaceOfFile } from './file-namespace.ts';
import { applyFix } from './apply-fix.ts';
import { createApplyProblems } from './apply-problems.ts';
import { type Answer, answerQuestionsWith, ask } from './ask.ts';
import { backUp, restoreFile, restoreRevision, type RunDrydock } from './backup.ts';
import { setControlPlanes } from './break-members.ts';
import { showBreakMenu, showSpeedMenu } from './break-menu.ts';
import { addNode, repairAll, setSpeed } from './break.ts';
import type { TreeEntry } from './cluster-tree-model.ts';
import { type ClusterTree, createClusterTree } from './cluster-tree.ts';
import { runDrydock } from './cluster-process.ts';
import { type Cluster, createCluster } from './cluster.ts';
import type { CommandId } from './command-ids.ts';
import { watchControlPlanes } from './control-planes.ts';
import { createCoursePanel } from './course-panel.ts';
import { followCustomKinds } from './custom-kinds.ts';
import { askForTrust, showMissingTrust, watchMissingTrust } from './folder-trust.ts';
import { createForwards } from './forwards.ts';
import { createGlossaryHover } from './glossary-hover.ts';
import { lastChange } from './graph-past.ts';
import { createGraphPanel, type GraphRequest } from './graph-panel.ts';
import { initialiseLanguage, t } from './l10n.ts';
import { createLanguageAnswers } from './language-answers.ts';
import { createLanguageService } from './language-service.ts';
import { createLessonLibrary } from './lesson-library.ts';
import { createLessonPanel } from './lesson-panel.ts';
import { createLessonTree, type LessonEntry, type LessonTree } from './lesson-tree.ts';
import { createLiveFiles, forEditing, type LiveFiles } from './live-files.ts';
import { createManifestActions } from './manifest-actions.ts';
import { pickManifests } from './manifest-files.ts';
import { createManifestLenses } from './manifest-lenses.ts';
import { reach, watchMilestones } from './milestones.ts';
import { createManifestPlaces } from './manifest-places.ts';
import { createObjectActions } from './object-actions.ts';
import { outageAfterMs, showOutage } from './outage.ts';
import { pickObject } from './pick-object.ts';
import { pickPacket } from './pick-packet.ts';
import { applyPlanesSetting } from './planes-setting.ts';
import { showQuickMenu } from './quick-menu.ts';
import { createReasons, type Reasons } from './reasons.ts';
import { createRefusedManifests } from './refused-manifests.ts';
import { sayProblems } from './say.ts';
import type { ClusterSession } from './session.ts';
import { readSettings } from './settings.ts';
import { createStatusBar } from './status-bar.ts';
import { tell } from './tell.ts';
import { createTexts, type Texts } from './texts.ts';
import { createUserTerminal } from './user-terminal.ts';
import { createWelcomePanel } from './welcome-panel.ts';
import { welcomedKey } from './welcomed-key.ts';
import { findPlaces } from './window-lab.ts';
import { createWorkspaceLesson } from './workspace-lessons.ts';

/** The API that activate() returns to tests and other extensions. */
export interface DrydockApi {
  /** How long activation took in the extension host, in ms: the entry module and activate(). */
  readonly activationMs: number;
  /** Resolves with the session when the cluster is running. Does not start it. */
  whenReady(): Promise<ClusterSession>;
  /** Starts the cluster if it is not running. */
  start(): Promise<ClusterSession>;
  readonly state: ClusterState;
  readonly session: ClusterSession | undefined;
  /** The process id of the cluster host while it is running. */
  readonly clusterPid: number | undefined;
  /** The ids of a lesson's completed steps. */
  lessonProgress(lessonId: string): readonly string[];
  /**
   * Answers modal questions instead of the user, because VS Code shows no dialogs in tests. Undefined: the user is
   * asked again.
   */
  answerQuestionsWith(answer: Answer | undefined): void;
}

/** What the entry has registered with VS Code before it loaded this file. */
export interface Shell {
  readonly context: vscode.ExtensionContext;
  readonly clusterView: vscode.TreeView<TreeEntry>;
  readonly lessonView: vscode.TreeView<LessonEntry>;
  readonly status: vscode.StatusBarItem;
  readonly clusterChanged: vscode.EventEmitter<TreeEntry | undefined>;
  readonly lessonsChanged: vscode.EventEmitter<LessonEntry | undefined>;
  readonly filesChanged: vscode.EventEmitter<vscode.FileChangeEvent[]>;
  readonly textChanged: vscode.EventEmitter<vscode.Uri>;
}

export interface Main extends Omit<DrydockApi, 'activationMs'> {
  readonly clusterTree: ClusterTree;
  readonly lessonTree: LessonTree;
  readonly files: LiveFiles;
  readonly texts: Texts;
  terminalProfile(): Promise<vscode.TerminalProfile>;
  restoreGraph(panel: vscode.WebviewPanel): Promise<void>;
  restoreLesson(panel: vscode.WebviewPanel): Promise<void>;
  restoreWelcome(panel: vscode.WebviewPanel): Promise<void>;
  startLanguage(): void;
  /** Starts the cluster if it is not running. Shows errors to the user. */
  autoStart(): void;
  run(id: CommandId, args: readonly unknown[]): Promise<unknown>;
  shutDown(): Promise<void>;
}

/** Creates the extension. The entry calls this once. */
export function createMain(shell: Shell): Main {
  const { context } = shell;
  const disposables = new DisposableStore();
  context.subscriptions.push(disposables);
  const keep = <T extends Disposable>(item: T): T => disposables.add(item);

  const log = keep(vscode.window.createOutputChannel('Drydock', { log: true }));
  initialiseLanguage(context.extensionPath, readSettings().language);
  const nameViews = () => {
    shell.clusterView.title = t('Cluster');
    shell.lessonView.title = t('Lessons');
  };
  nameViews(); // VS Code's own language may be another one
  const cluster = keep(createCluster(context, log));
  const language = keep(createLanguageService(context.extensionPath, log, createLanguageAnswers(cluster)));
  keep(cluster.onDidChange(() => language.clusterChanged()));
  const problems = keep(createApplyProblems(language));
  const texts = createTexts(shell.textChanged);
  const files = keep(
    createLiveFiles(cluster, language, problems, shell.filesChanged, (name, text) => texts.show(name, text)),
  );
  const forwards = keep(createForwards(log));
  const refused = keep(createRefusedManifests());
  const planes = keep(watchControlPlanes(cluster));
  const warnOfOutage = () => showOutage(planes.reason);
  const manifests = createManifestActions(
    language,
    problems,
    refused,
    (name, text) => texts.show(name, text),
    warnOfOutage,
  );
  const objects = createObjectActions(texts, forwards, (ref) => reasons.of(ref));
  const reasons: Reasons = keep(
    createReasons(cluster, planes, refused, async (fix) =>
      applyFix(await cluster.start(), { language, manifests, objects, refused }, fix),
    ),
  );
  const terminal = keep(createUserTerminal(context, cluster, log));
  const clusterTree = keep(createClusterTree(cluster, reasons, shell.clusterChanged));
  const library = keep(createLessonLibrary(context, log));
  const lessonTree = keep(createLessonTree(library, shell.lessonsChanged));
  const trust = keep(watchMissingTrust(cluster));
  const graph = keep(
    createGraphPanel({
      cluster,
      trust,
      planes,
      reasons,
      places: keep(createManifestPlaces(language, () => cluster.session?.credentials.namespace ?? 'default')),
      course: () => library.course(),
      extensionUri: context.extensionUri,
      log,
      async showYaml(name, object) {
        const uri = texts.show(name, await language.stringify(forEditing(object)));
        await vscode.window.showTextDocument(uri, { preview: true, viewColumn: vscode.ViewColumn.One });
      },
      act: (request) => void report(() => doForGraph(request)),
      report: (run) => void report(run),
    }),
  );
  const lessonPanel = keep(
    createLessonPanel({
      context,
      cluster,
      trust,
      library,
      terminal,
      log,
      showObject: (ref) => graph.show(ref),
      uncoverGraph: (besides) => graph.uncover(besides),
      point: (point) => graph.point(point),
      hide(riddle) {
        reasons.hide(riddle);
        language.hide(riddle);
      },
      shown: (isThere) => graph.guide('lesson', isThere),
    }),
  );
  const course = keep(
    createCoursePanel({
      extensionUri: context.extensionUri,
      cluster,
      library,
      lessonPanel,
      log,
      showGraph: () => graph.show(undefined, true),
      report: (run) => void report(run),
    }),
  );
  keep(
    library.onDidChangeLessons(() => {
      void lessonPanel.retell();
      shell.lessonsChanged.fire(undefined);
    }),
  );
  keep(createGlossaryHover(library.glossary));
  const welcome = keep(
    createWelcomePanel({
      cluster,
      reasons,
      extensionUri: context.extensionUri,
      library,
      log,
      shown: (isThere) => graph.guide('welcome', isThere),
      openLesson: (lessonId) => lessonPanel.open(lessonId, vscode.ViewColumn.One),
      complain: (error) => complain(error),
    }),
  );
  keep(
    vscode.workspace.onDidChangeConfiguration((event) => {
      if (!event.affectsConfiguration('drydock.language')) return;
      initialiseLanguage(context.extensionPath, readSettings().language);
      nameViews();
      library.forget();
      for (const { retell } of [graph, welcome]) void retell();
      shell.clusterChanged.fire(undefined);
    }),
  );
  keep(createStatusBar(cluster, reasons, shell.status));
  keep(
    reasons.onDidChange(() => {
      const { length } = reasons.problems;
      shell.clusterView.badge = length === 0 ? undefined : { value: length, tooltip: sayProblems(length, t) };
    }),
  );
  keep(watchMilestones(cluster));
  if (context.globalState.keys().some((key) => key.startsWith('lesson.'))) reach('hasLesson');
  keep(showMissingTrust(trust, shell.clusterView));
  keep(watchCluster(cluster, forwards.stopAll, language.setCustomKinds));
  let hasLenses = false;

  const ready = () => startWithProgress(cluster);
  const withSession = async <T>(run: (session: ClusterSession) => Promise<T>): Promise<T> =>
    run(cluster.session ?? (await ready()));
  const complain = (error: unknown) => {
    if (error instanceof vscode.CancellationError) return;
    log.error(error instanceof Error ? (error.stack ?? error.message) : String(error));
    const showLog = t('Show Log');
    void vscode.window.showErrorMessage(messageOf(error), showLog).then((choice) => {
      if (choice === showLog) log.show();
    });
  };
  /** Runs something for the user. An error is shown once, and logged. */
  const report = async <T>(run: () => Promise<T>): Promise<T | undefined> => {
    const slow = setTimeout(warnOfOutage, outageAfterMs);
    try {
      return await run();
    } catch (error) {
      warnOfOutage();
      complain(error);
      return undefined;
    } finally {
      clearTimeout(slow);
    }
  };
  const followSetting = () => {
    const client = cluster.session?.client;
    if (client !== undefined)
      void report(() => applyPlanesSetting(client, findPlaces(context, log).dataDir, readSettings().controlPlanes));
  };
  keep(cluster.onDidChange(followSetting));
  keep(
    vscode.workspace.onDidChangeConfiguration(
      (event) => event.affectsConfiguration('drydock.controlPlanes') && followSetting(),
    ),
  );
  const drydock: RunDrydock = (args) =>
    withSession(({ kubeconfigPath }) => runDrydock({ ...findPlaces(context, log), kubeconfigPath }, args));
  const doForGraph = (request: GraphRequest): Promise<unknown> =>
    withSession(async (session) => {
      switch (request.type) {
        case 'action':
          return actOnGraph(session, request);
        case 'hurry':
          return setSpeed(session.client, request.speed);
        case 'takeOffer':
          if (request.what !== 'repair') return setControlPlanes(session.client, request.what === 'one' ? 1 : 3);
          return planes.reason?.fixes[0] && reasons.apply(planes.reason.fixes[0]);
      }
    });
  const actOnGraph = (session: ClusterSession, { action, ref }: GraphDoAction): Promise<unknown> => {
    switch (action) {
      case 'details':
        return objects.describe(session, ref);
      case 'openYaml':
        return objects.openYaml(session, ref);
      case 'logs':
        return objects.logs(session, ref);
      case 'shell':
        return objects.shell(session, ref);
      case 'scale':
        return objects.scale(session, ref);
      case 'delete':
        return objects.remove(session, ref);
    }
  };

  const commands: Readonly<Record<CommandId, (args: readonly unknown[]) => Promise<unknown> | unknown>> = {
    'drydock.startCluster': ready,
    'drydock.stopCluster': () => cluster.stop(),
    'drydock.restartCluster': () =>
      vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title: t('Restarting the cluster') }, () =>
        cluster.restart(),
      ),
    'drydock.resetCluster': () => resetAfterAsking(cluster),
    'drydock.killCluster': () => cluster.pid !== undefined && process.kill(cluster.pid, 'SIGKILL'),
    'drydock.backUp': ([file]) => backUp(drydock, asFile(file)),
    'drydock.restoreFile': ([file]) => restoreFile(drydock, asFile(file)),
    'drydock.restoreRevision': ([revision]) => restoreRevision(drydock, String(revision)),
    'drydock.quickMenu': () => showQuickMenu(cluster, reasons, (ref) => graph.show(ref)),
    'drydock.welcome': () => {
      void context.globalState.update(welcomedKey, true);
      void vscode.commands.executeCommand('setContext', welcomedKey, true);
      welcome.open();
      graph.show(undefined, true);
      return vscode.workspace.getConfiguration('drydock').get('autoStart') === 'never' ? undefined : ready();
    },
    'drydock.apply': async (args) => {
      const picked = await pickManifests(language, args);
      return picked.length === 0 ? undefined : withSession((session) => manifests.apply(session, picked));
    },
    'drydock.diff': async (args) => {
      const [first] = await pickManifests(language, args);
      return first === undefined ? undefined : withSession((session) => manifests.diff(session, first));
    },
    'drydock.deleteManifests': async (args) => {
      const picked = await pickManifests(language, args);
      return picked.length === 0 ? undefined : withSession((session) => manifests.remove(session, picked));
    },
    'drydock.showInGraph': async (args) => graph.show(refOfEntry(args[0]) ?? (await refOfManifest(args))),
    'drydock.openGraph': () => graph.show(),
    'drydock.showRaft': () => graph.show(memberRef('etcd-1')),
    'drydock.follow': async (args) => {
      const ref = await refOfManifest(args);
      return withSession(async (session) => {
        const revision = await lastChange(
          session,
          ref && { resource: (await session.resourceOf(ref)).resource, namespace: ref.namespace, name: ref.name },
        );
        if (revision === undefined) graph.show(ref);
        else graph.follow(revision);
      });
    },
    'drydock.followPacket': (args) =>
      withSession(async (session) => {
        const trace = await pickPacket(session, refOfEntry(args[0]));
        if (trace !== undefined) graph.showPacket(trace);
      }),
    'drydock.openYaml': (args) => withObject(args, (session, ref) => objects.openYaml(session, ref)),
    'drydock.describe': (args) => withObject(args, (session, ref) => objects.describe(session, ref)),
    'drydock.logs': (args) => withObject(args, (session, ref) => objects.logs(session, ref), 'Pod'),
    'drydock.showFiles': (args) => withObject(args, objects.showFiles, 'PersistentVolumeClaim'),
    'drydock.shell': (args) => withObject(args, (session, ref) => objects.shell(session, ref), 'Pod'),
    'drydock.openInBrowser': (args) =>
      withObject(args, (session, ref) => objects.openInBrowser(session, ref), 'Service'),
    'drydock.load': (args) => withObject(args, (session, ref) => objects.load(session, ref), 'Service'),
    'drydock.portForward': (args) => withObject(args, (session, ref) => objects.portForward(session, ref), 'Pod'),
    'drydock.stopPortForward': () => forwards.stop(),
    'drydock.scale': (args) => withObject(args, (session, ref) => objects.scale(session, ref), 'Deployment'),
    'drydock.deleteObject': (args) => withObject(args, (session, ref) => objects.remove(session, ref)),
    'drydock.break': (args) => withObject(args, ({ client }, ref) => showBreakMenu(client, ref), 'Node'),
    'drydock.repairAll': () => withSession(({ client }) => repairAll(client)),
    'drydock.addNode': () => withSession(({ client }) => addNode(client)),
    'drydock.speedUp': () => withSession(({ client }) => showSpeedMenu(client)),
    'drydock.openTerminal': async () => terminal.open(await lessonPanel.terminalPlace()),
    'drydock.showLog': () => log.show(),
    'drydock.showMore': ([entry]) => clusterTree.showMore((entry as TreeEntry).id),
    'drydock.refresh': async () => {
      await cluster.session?.refreshDiscovery();
      shell.clusterChanged.fire(undefined);
    },
    'drydock.newManifest': async () => {
      await vscode.window.showTextDocument(await vscode.workspace.openTextDocument({ language: 'yaml', content: '' }));
      await vscode.commands.executeCommand('editor.action.triggerSuggest');
    },
    'drydock.openLesson': async ([id]) => {
      const lessonId = typeof id === 'string' ? id : await pickLesson();
      return lessonId === undefined ? undefined : lessonPanel.open(lessonId);
    },
    'drydock.openCourse': ([page]) => course.open(page === 'record' ? page : undefined),
    'drydock.newLesson': async () => {
      const taken = (await library.course()).path.flatMap(({ lessons }) => lessons);
      const id = await createWorkspaceLesson(context.extensionPath, [...taken, ...library.allProgress().keys()]);
      if (id === undefined) return;
      library.forget();
      lessonPanel.close();
      await lessonPanel.open(id, vscode.ViewColumn.Two); // beside its file
    },
    'drydock.resetLesson': async ([entry]) => {
      const lessonId =
        typeof entry === 'string'
          ? entry
          : ((entry as { readonly lesson?: { readonly id: string } } | undefined)?.lesson?.id ?? (await pickLesson()));
      return lessonId === undefined ? undefined : lessonPanel.reset(lessonId);
    },
    'drydock.trustFolder': () => askForTrust(trust, cluster.session?.client),
    'drydock.fix': ([fix]) => reasons.apply(fix as Fix),
    'drydock.copyName': ([entry]) => vscode.env.clipboard.writeText(refOfEntry(entry)?.name ?? ''),
  };
  /** Finds the object of a tree line or a manifest. Otherwise the user picks one by name. */
  const withObject = (
    args: readonly unknown[],
    run: (session: ClusterSession, ref: ObjectRef) => Promise<void>,
    kindToPick?: string,
  ) =>
    withSession(async (session) => {
      const ref = refOfEntry(args[0]) ?? (await refOfManifest(args)) ?? (await pickObject(session, kindToPick));
      return ref === undefined ? undefined : run(session, ref);
    });
  const refOfManifest = async (args: readonly unknown[]): Promise<ObjectRef | undefined> => {
    if (!(args[0] instanceof vscode.Uri)) return undefined;
    const [first] = await pickManifests(language, args);
    const header = first?.manifest.header;
    if (header?.name === undefined || header.apiVersion === undefined || header.kind === undefined) return undefined;
    const { apiVersion, kind, name } = header;
    const namespaced = cluster.session?.discovery.ofKind(apiVersion, kind)?.namespaced ?? true;
    return {
      apiVersion,
      kind,
      name,
      ...(namespaced
        ? {
            namespace:
              header.namespace ?? namespaceOfFile(args[0]) ?? cluster.session?.credentials.namespace ?? 'default',
          }
        : {}),
    };
  };
  const pickLesson = async (): Promise<string | undefined> => {
    const lessons = await library.lessons();
    return (
      await vscode.window.showQuickPick(
        lessons.map((lesson) => ({
          label: lesson.title,
          description: t('{0} min', lesson.minutes),
          detail: lesson.summary,
          id: lesson.id,
        })),
        { placeHolder: t('Lesson') },
      )
    )?.id;
  };

  return {
    clusterTree,
    lessonTree,
    files,
    texts,
    whenReady: () => cluster.whenReady(),
    start: () => cluster.start(),
    get state() {
      return cluster.state;
    },
    get session() {
      return cluster.session;
    },
    get clusterPid() {
      return cluster.pid;
    },
    lessonProgress: (lessonId) => library.progressOf(lessonId).doneSteps,
    answerQuestionsWith,
    terminalProfile: () => terminal.profile(),
    async restoreGraph(panel) {
      graph.restore(panel);
    },
    restoreLesson: (panel) => lessonPanel.restore(panel),
    async restoreWelcome(panel) {
      welcome.restore(panel);
    },
    startLanguage() {
      if (!hasLenses) keep(createManifestLenses(cluster, language, reasons));
      hasLenses = true;
      void language.start().catch((error: unknown) => log.error(messageOf(error)));
    },
    autoStart: () => void report(ready),
    run: (id, args) => report(async () => commands[id](args)),
    shutDown: () => cluster.shutDown(),
  };
}

const asFile = (argument: unknown) => (argument instanceof vscode.Uri ? argument : undefined);

/** Starts the cluster and shows this in the status bar. */
function startWithProgress(cluster: Cluster): Promise<ClusterSession> {
  return Promise.resolve(
    vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title: t('Starting the cluster') }, () =>
      cluster.start(),
    ),
  );
}

async function resetAfterAsking(cluster: Cluster): Promise<void> {
  const yes = t('Reset');
  const choice = await ask({
    message: t('Reset the cluster?'),
    detail: t('This deletes every object in the cluster. Your files stay as they are.'),
    choices: [yes],
  });
  if (choice === yes)
    await vscode.window.withProgress(
      { location: vscode.ProgressLocation.Window, title: t('Resetting the cluster') },
      () => cluster.reset(),
    );
}

/**
 * Does what is needed when the cluster starts or stops: tells the user, gives the editor its kinds, and ends everything
 * that used the cluster.
 */
function watchCluster(
  cluster: Cluster,
  stopForwards: () => void,
  setCustomKinds: (kinds: readonly CustomKind[]) => Promise<void>,
): Disposable {
  const disposables = new DisposableStore();
  let kindsListener: Disposable | undefined;
  let wasLost = false;
  disposables.add(
    cluster.onDidChange(({ state, message }) => {
      if (state !== 'running') stopForwards();
      if (state === 'lost') {
        wasLost = true;
        tell(message ?? t('The cluster stopped unexpectedly.'));
      } else if (state === 'running') {
        if (wasLost) tell(t('The cluster is back.'));
        wasLost = false;
        const { session } = cluster;
        kindsListener?.dispose();
        if (session !== undefined) kindsListener = followCustomKinds(session, setCustomKinds);
      } else if (state === 'stopped' && message !== undefined && wasLost)
        void vscode.window.showErrorMessage(t('The cluster does not start again: {0}', message));
    }),
  );
  return {
    dispose() {
      kindsListener?.dispose();
      disposables.dispose();
    },
  };
}

/** The object of a tree line. Also accepts a plain ref, so that other code and tests can call commands. */
function refOfEntry(argument: unknown): ObjectRef | undefined {
  if (typeof argument !== 'object' || argument === null || argument instanceof vscode.Uri) return undefined;
  const { ref } = argument as { readonly ref?: ObjectRef };
  const plain = ref ?? (argument as Partial<ObjectRef>);
  return typeof plain.apiVersion === 'string' && typeof plain.kind === 'string' && typeof plain.name === 'string'
    ? (plain as ObjectRef)
    : undefined;
}
