import path from 'node:path';
import * as vscode from 'vscode';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore } from '../../base/index.ts';
import { realClock } from '../../platform/real/index.ts';
import { createRealWorld } from '../../platform/real/index.ts';
import { createReadPanel } from './course/book/read-panel.ts';
import { refOfEntry, refOfManifest } from './editing/manifests/command-target.ts';
import type { ClusterSession, LabSession } from './cluster/connection/session.ts';
import { globalStateOf } from './global-state.ts';
import { createGraphPanel } from './views/graph/graph-panel.ts';
import { watchControlPlanes } from './cluster/lab/control-planes.ts';
import { watchMissingTrust } from './cluster/lab/folder-trust.ts';
import { showOutage } from './ui/quorum-warning.ts';
import { createWindowLabs } from './cluster/lab/window-labs.ts';
import { createLanguageAnswers } from './editing/language/language-answers.ts';
import { createLanguageService } from './editing/language/language-service.ts';
import { type CoursePanel, createCoursePanel } from './course/map/course-panel.ts';
import { createLessonLibrary } from './course/library/lesson-library.ts';
import { createLessonMode } from './course/panel/lesson-mode.ts';
import { createLessonPanel } from './course/panel/lesson-panel.ts';
import { createLessonTree, type LessonEntry } from './course/map/lesson-tree.ts';
import { createLiveFiles } from './editing/live-files/live-files.ts';
import { sourceOfLiveFile } from './editing/live-files/source-of-live-file.ts';
import { createProjectTargets } from './editing/targets/project-targets.ts';
import { createRenderedViews } from './editing/targets/rendered-views.ts';
import { createApplyProblems } from './editing/manifests/apply-problems.ts';
import { isClosedLessonFile, onDidChangeLessonTab } from './editing/documents/closed-lesson-files.ts';
import { createChartActions } from './editing/releases/charts.ts';
import { createManifestActions } from './editing/manifests/manifest-actions.ts';
import { createRefusedManifests } from './editing/manifests/refused-manifests.ts';
import { createDashboards } from './views/monitoring/dashboard-panel.ts';
import { closeTabsOfLeftLabs } from './views/objects/lab-tabs.ts';
import { createObjectActions } from './views/objects/object-actions.ts';
import { pickObject } from './views/objects/pick-object.ts';
import { createForwards } from './views/objects/port-forward-menu.ts';
import { createChosenCluster } from './cluster/other-cluster/chosen-cluster.ts';
import { createPractice } from './course/practice/practice.ts';
import { createPracticeStore } from './course/library/practice-store.ts';
import { createDisclosureSource } from './course/library/disclosure-source.ts';
import { readSettings } from './settings.ts';
import { draftsFolderOf } from './views/terminal/rescued-drafts.ts';
import { Terminals } from './views/terminal/terminals.ts';
import { createClusterTree } from './views/tree/cluster-tree.ts';
import type { TreeEntry } from './views/tree/tree-entry.ts';
import { initialiseLanguage, t } from './ui/l10n.ts';
import { createTexts } from './ui/read-only-texts.ts';
import { createReporter, OnlyInLab } from './ui/report-errors.ts';
import { withProgress } from './ui/short-notices.ts';
import { createWelcomePanel } from './course/welcome/welcome-panel.ts';
import { answerQuestion } from './views/why/answer-question.ts';
import { applyFix } from './views/why/apply-fix.ts';
import { createManifestPlaces } from './views/why/manifest-places.ts';
import { Recreations } from './views/why/recreations.ts';
import { createReasons, type Reasons } from './views/why/reasons.ts';
import { createRequestOffers } from './views/why/request-offers.ts';
import { ShownTask } from './views/why/shown-task.ts';
import { whySourcesOf } from './views/why/why-sources.ts';

/** What the entry has registered with VS Code before it loaded this file. */
export interface Registered {
  readonly context: vscode.ExtensionContext;
  readonly clusterView: vscode.TreeView<TreeEntry>;
  readonly lessonView: vscode.TreeView<LessonEntry>;
  readonly status: vscode.StatusBarItem;
  readonly clusterChanged: vscode.EventEmitter<TreeEntry | undefined>;
  readonly lessonsChanged: vscode.EventEmitter<LessonEntry | undefined>;
  readonly filesChanged: vscode.EventEmitter<vscode.FileChangeEvent[]>;
  readonly textChanged: vscode.EventEmitter<vscode.Uri>;
}

/** The parts of the extension. Commands and features take from it what they need. */
export type Parts = ReturnType<typeof createParts>;

/** Creates all parts and connects them, each layer on those before it. They end with the extension. */
export function createParts(registered: Registered) {
  const core = createCore(registered);
  const actions = createActions(core);
  const views = createViews({ ...core, ...actions });
  return { ...core, ...actions, ...views, ...createTeaching({ ...core, ...actions, ...views }) };
}

type Core = ReturnType<typeof createCore>;
type Actions = ReturnType<typeof createActions>;
type Views = ReturnType<typeof createViews>;

/** The log, the language server and the clusters: `cluster` is always a lab, and `chosen` is the one that is shown. */
function createCore(registered: Registered) {
  const { context } = registered;
  const disposables = new DisposableStore();
  context.subscriptions.push(disposables);
  const keep = <T extends Disposable>(item: T): T => disposables.add(item);

  // Never disposed: the cluster host still logs while it shuts down, and a closed channel would throw.
  const log = vscode.window.createOutputChannel('Drydock', { log: true });
  initialiseLanguage(context.extensionPath, readSettings().language);
  const cluster = keep(createWindowLabs(context, log));
  const chosen = keep(createChosenCluster(cluster, log));
  const answers = keep(createLanguageAnswers(chosen));
  const language = keep(createLanguageService(context.extensionPath, log, answers, chosen));
  keep(answers.onDidChange(() => language.clusterChanged()));
  keep(chosen.onDidChange(() => language.clusterChanged()));
  const targets = keep(createProjectTargets(chosen, language, context.workspaceState));
  keep(targets.onDidChange(language.targetsChanged));
  keep(chosen.onDidChange(language.targetsChanged)); // a chart may get another namespace
  language.setTargets(async (uri) => {
    if (uri.scheme === 'drydock') return sourceOfLiveFile({ language, targets }, chosen, uri);
    const target = await targets.of(uri);
    return target.type === 'decided' ? target.source : undefined;
  });
  const planes = keep(watchControlPlanes(chosen));
  const warnOfOutage = () => showOutage(planes.reason);
  const ready = () => withProgress(t('Starting the cluster'), cluster.start);
  /** Runs something in the chosen cluster. */
  const withSession = async <T>(run: (session: ClusterSession) => Promise<T>): Promise<T> =>
    run(chosen.session ?? (await (chosen.other === undefined ? ready() : chosen.start())));
  /** Runs what only the lab can do. While another cluster is shown, the user would think that it happens there. */
  const withLab = async <T>(run: (session: LabSession) => Promise<T>): Promise<T> => {
    if (chosen.other !== undefined)
      throw new OnlyInLab(t('This works only in the lab, and {0} is chosen.', chosen.other.choice.context));
    return run(cluster.session ?? (await ready()));
  };
  const reporter = createReporter(log, warnOfOutage);
  return {
    registered,
    context,
    keep,
    log,
    cluster,
    chosen,
    language,
    targets,
    planes,
    warnOfOutage,
    ready,
    withSession,
    withLab,
    ...reporter,
  };
}

/** What the user can do with manifests and objects, and why something is wrong. */
function createActions(core: Core) {
  const { registered, keep, log, chosen, language, planes, warnOfOutage, withSession } = core;
  const problems = keep(createApplyProblems(language));
  keep(chosen.onDidChange(problems.clearAll)); // what one cluster has refused, another may accept
  const texts = createTexts(registered.textChanged);
  const renderedViews = keep(createRenderedViews(language, texts));
  const files = keep(createLiveFiles({ ...core, problems, texts }, registered.filesChanged));
  const forwards = keep(createForwards(log));
  const refused = keep(
    createRefusedManifests((uri, index) => {
      problems.clear(uri, index);
      language.clusterChanged();
    }),
  );
  keep(
    onDidChangeLessonTab((uri) => {
      if (!isClosedLessonFile(uri)) return;
      problems.clear(uri);
      refused.removeOfFile(uri);
    }),
  );
  const { disk } = createRealWorld(path.join(core.context.globalStorageUri.fsPath, 'recreations'));
  const recreations = new Recreations(disk, core);
  keep(chosen.onDidChange(() => void recreations.offerUnfinished()));
  const manifests = createManifestActions({ language, problems, refused, recreations, warnOfOutage }, texts);
  const charts = createChartActions({ language, manifests, texts }, path.join(core.context.extensionPath, 'dist'));
  const objects = createObjectActions(
    core,
    texts,
    forwards,
    draftsFolderOf(core.context),
    async (session, ref) =>
      reasons.of(ref) ??
      (await answerQuestion({ type: 'object', ref }, whySourcesOf(session, { reasons, practiceStore }))).reasons[0],
  );
  const practiceStore = keep(createPracticeStore(globalStateOf(core.context)));
  const places = keep(createManifestPlaces(core));
  const reasons: Reasons = createReasons(chosen, planes, refused, core.language, async (fix) =>
    applyFix(
      await chosen.start(),
      {
        ...core,
        renderedViews,
        manifests,
        objects,
        refused,
        recreations,
        places,
        charts,
        isThrowAway: chosen.isThrowAway,
      },
      fix,
    ),
  );
  keep(reasons);
  const disclosureSource = keep(
    createDisclosureSource(practiceStore, (disclosure) => {
      reasons.setDisclosure(disclosure);
      language.hide(disclosure.hidden);
    }),
  );
  /** Finds the object of a tree line or a manifest. Otherwise the user picks one by name. */
  const withObject = (
    args: readonly unknown[],
    run: (session: ClusterSession, ref: ObjectRef) => Promise<void>,
    ...kindsToPick: readonly string[]
  ) =>
    withSession(async (session) => {
      const ref = refOfEntry(args[0]) ?? (await refOfManifest(core, args)) ?? (await pickObject(session, kindsToPick));
      return ref === undefined ? undefined : run(session, ref);
    });
  const shownTask = keep(new ShownTask());
  return {
    texts,
    places,
    renderedViews,
    files,
    forwards,
    manifests,
    charts,
    recreations,
    objects,
    reasons,
    disclosureSource,
    practiceStore,
    shownTask,
    withObject,
  };
}

/** The terminal, the trees, the graph and dashboards. */
function createViews(parts: Core & Actions) {
  const { registered, context, keep, log, cluster, chosen, reasons } = parts;
  const offers = keep(
    createRequestOffers(parts, (question) => void parts.report(() => parts.withLab(() => graph.explain(question)))),
  );
  const terminal = keep(new Terminals(context, cluster, log, offers));
  const clusterTree = keep(createClusterTree(chosen, reasons, parts.charts.runReleaseJob, registered.clusterChanged));
  const library = keep(createLessonLibrary(context, log));
  const lessonTree = keep(createLessonTree(library, registered.lessonsChanged));
  const trust = keep(watchMissingTrust(cluster));
  const graph = keep(createGraphPanel({ ...parts, library, trust, terminal }));
  keep(
    graph.onDidPoint(({ namespace, moreNamespaces = [] }) =>
      clusterTree.expandNamespaces(namespace === undefined ? [] : [namespace, ...moreNamespaces]),
    ),
  );
  keep(closeTabsOfLeftLabs(cluster));
  const dashboards = keep(createDashboards(parts));
  return { terminal, clusterTree, library, lessonTree, trust, graph, dashboards };
}

/** Lessons, practice, the course map and the welcome page. */
function createTeaching(parts: Core & Actions & Views) {
  const { keep } = parts;
  const lessonPanel = keep(createLessonPanel(parts, realClock));
  keep(parts.graph.onDidLiftCover((lessonId) => void parts.report(() => lessonPanel.takeFirstHint(lessonId))));
  const practice = keep(
    createPractice({ ...parts, lessonPanel, showPractice: (atScore) => course.open('practice', atScore) }, realClock),
  );
  const course: CoursePanel = keep(createCoursePanel({ ...parts, lessonPanel, practice }, realClock));
  const welcome = keep(createWelcomePanel({ ...parts, lessonPanel, practice }, realClock));
  const reader = keep(createReadPanel(parts));
  const lessonMode = keep(createLessonMode(lessonPanel, parts.practiceStore));
  return { lessonPanel, lessonMode, practice, course, welcome, reader };
}
