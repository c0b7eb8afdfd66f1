import type { ObjectRef } from '../api/index.ts';
import * as vscode from 'vscode';
import type { Disposable } from '../base/index.ts';
import { DisposableStore } from '../base/index.ts';
import { applyFix } from './apply-fix.ts';
import { createApplyProblems } from './apply-problems.ts';
import { createClusterTree } from './cluster-tree.ts';
import { type Cluster, createCluster } from './cluster.ts';
import { watchControlPlanes } from './control-planes.ts';
import { createCoursePanel } from './course-panel.ts';
import { watchMissingTrust } from './folder-trust.ts';
import { createForwards } from './forwards.ts';
import { createGraphPanel } from './graph-panel.ts';
import { initialiseLanguage, t } from './l10n.ts';
import { createLanguageAnswers } from './language-answers.ts';
import { createLanguageService } from './language-service.ts';
import { createLessonLibrary } from './lesson-library.ts';
import { createLessonPanel } from './lesson-panel.ts';
import { createLessonTree } from './lesson-tree.ts';
import { createLiveFiles, forEditing } from './live-files.ts';
import { createManifestActions } from './manifest-actions.ts';
import { createManifestPlaces } from './manifest-places.ts';
import { createObjectActions } from './object-actions.ts';
import { showOutage } from './outage.ts';
import { pickObject } from './pick-object.ts';
import { createReasons, type Reasons } from './reasons.ts';
import { createRefusedManifests } from './refused-manifests.ts';
import type { ClusterSession } from './session.ts';
import { readSettings } from './settings.ts';
import { createTexts } from './texts.ts';
import { createUserTerminal } from './user-terminal.ts';
import { createWelcomePanel } from './welcome-panel.ts';
import type { Shell } from './main.ts';
import { createReporter } from './report.ts';
import { doForGraph } from './graph-actions.ts';
import { refOfEntry, refOfManifest } from './command-target.ts';

/** The parts of the extension. Commands and features take from it what they need. */
export type Parts = ReturnType<typeof createParts>;

/** Creates all parts and connects them, each layer on those before it. They end with the extension. */
export function createParts(shell: Shell) {
  const core = createCore(shell);
  const actions = createActions(core);
  const views = createViews({ ...core, ...actions });
  return { ...core, ...actions, ...views, ...createTeaching({ ...core, ...actions, ...views }) };
}

type Core = ReturnType<typeof createCore>;
type Actions = ReturnType<typeof createActions>;
type Views = ReturnType<typeof createViews>;

/** The log, the cluster and the language server. */
function createCore(shell: Shell) {
  const { context } = shell;
  const disposables = new DisposableStore();
  context.subscriptions.push(disposables);
  const keep = <T extends Disposable>(item: T): T => disposables.add(item);

  const log = keep(vscode.window.createOutputChannel('Drydock', { log: true }));
  initialiseLanguage(context.extensionPath, readSettings().language);
  const cluster = keep(createCluster(context, log));
  const language = keep(createLanguageService(context.extensionPath, log, createLanguageAnswers(cluster)));
  keep(cluster.onDidChange(() => language.clusterChanged()));
  const planes = keep(watchControlPlanes(cluster));
  const warnOfOutage = () => showOutage(planes.reason);
  const ready = () => startWithProgress(cluster);
  const withSession = async <T>(run: (session: ClusterSession) => Promise<T>): Promise<T> =>
    run(cluster.session ?? (await ready()));
  const reporter = createReporter(log, warnOfOutage);
  return { shell, context, keep, log, cluster, language, planes, warnOfOutage, ready, withSession, ...reporter };
}

/** What the user can do with manifests and objects, and why something is wrong. */
function createActions({ shell, keep, log, cluster, language, planes, warnOfOutage, withSession }: Core) {
  const problems = keep(createApplyProblems(language));
  const texts = createTexts(shell.textChanged);
  const files = keep(
    createLiveFiles(cluster, language, problems, shell.filesChanged, (name, text) => texts.show(name, text)),
  );
  const forwards = keep(createForwards(log));
  const refused = keep(createRefusedManifests());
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
  /** Finds the object of a tree line or a manifest. Otherwise the user picks one by name. */
  const withObject = (
    args: readonly unknown[],
    run: (session: ClusterSession, ref: ObjectRef) => Promise<void>,
    kindToPick?: string,
  ) =>
    withSession(async (session) => {
      const ref =
        refOfEntry(args[0]) ??
        (await refOfManifest({ cluster, language }, args)) ??
        (await pickObject(session, kindToPick));
      return ref === undefined ? undefined : run(session, ref);
    });
  return { texts, files, forwards, manifests, objects, reasons, withObject };
}

/** The terminal, the trees and the graph. */
function createViews(parts: Core & Actions) {
  const { shell, context, keep, log, cluster, language, planes, reasons, texts, report, withSession } = parts;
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
      act: (request) => void report(() => withSession((session) => doForGraph(parts, session, request))),
      report: (run) => void report(run),
    }),
  );
  return { terminal, clusterTree, library, lessonTree, trust, graph };
}

/** Lessons, the course map and the welcome page. */
function createTeaching(parts: Core & Actions & Views) {
  const { context, keep, log, cluster, language, reasons, terminal, library, trust, graph, report, complain } = parts;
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
  const welcome = keep(
    createWelcomePanel({
      cluster,
      reasons,
      extensionUri: context.extensionUri,
      library,
      log,
      shown: (isThere) => graph.guide('welcome', isThere),
      openLesson: (lessonId) => lessonPanel.open(lessonId, vscode.ViewColumn.One),
      complain,
    }),
  );
  return { lessonPanel, course, welcome };
}

/** Starts the cluster and shows this in the status bar. */
function startWithProgress(cluster: Cluster): Promise<ClusterSession> {
  return Promise.resolve(
    vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title: t('Starting the cluster') }, () =>
      cluster.start(),
    ),
  );
}
