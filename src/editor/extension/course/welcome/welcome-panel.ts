import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, messageOf } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import {
  parseWelcomePanelMessage,
  type WelcomeHostMessage,
  type WelcomePanelMessage,
} from '../../../protocol/index.ts';
import { followResources } from '../../cluster/connection/follow-session.ts';
import type { GraphPanel } from '../../views/graph/graph-panel.ts';
import type { LessonPanel } from '../panel/lesson-panel.ts';
import type { Workplace } from '../workplace/lesson-workplace.ts';
import type { ObjectActions } from '../../views/objects/object-actions.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { agrees } from '../../ui/ask.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { type Asked, connectPage, createPanel, type Page, type PanelTools, restorePanel } from '../../ui/panel.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import type { Reasons } from '../../views/why/reasons.ts';
import { firstAppFile, firstAppOf, firstAppResources, firstAppService, startFirstApp } from './first-app.ts';
import { makeRoomForGraph, reopenSideBars } from './room-for-graph.ts';
import { readWelcomeBack } from './welcome-back.ts';
import { refreshMs } from '../../cluster/connection/object-store.ts';
import { setLanguage } from '../../settings.ts';
import { afterPause } from '../../ui/after-pause.ts';
import type { PracticeStore } from '../library/practice-store.ts';
import type { Practice } from '../practice/practice.ts';
import { fileUri } from '../../ui/local-files.ts';

const { lessonId: firstLesson, path: manifest } = firstAppFile;

/** The welcome page, with the graph beside it. */
export interface WelcomePanel extends Disposable {
  open(): void;
  restore(panel: vscode.WebviewPanel): void;
  /** Call this when the language has changed. */
  retell(): void;
}

export interface WelcomeTools extends PanelTools, Workplace, Reporter {
  readonly chosen: ChosenCluster;
  readonly reasons: Reasons;
  readonly graph: GraphPanel;
  readonly lessonPanel: LessonPanel;
  readonly objects: ObjectActions;
  readonly practice: Pick<Practice, 'openNew'>;
  readonly practiceStore: PracticeStore;
}

/** Rejects if the user declines, so that the page stops waiting for the app. */
async function confirmReplacing(titles: readonly string[]): Promise<true> {
  const names = titles.join(', ');
  const message = t('You already have {0}. Replace it with the first app?', names);
  if (await agrees({ message, yes: t('Replace') })) return true;
  throw new Error(t('The first app was not started, so {0} is unchanged.', names));
}

/** Creates the welcome page's manager. No page is open yet. */
export function createWelcomePanel(tools: WelcomeTools, clock: Clock): WelcomePanel {
  const { cluster, chosen, reasons, library, graph, lessonPanel, practice, practiceStore, complain } = tools;
  const { workspaceState } = tools.context;
  /** The reasons are those of the chosen cluster, but the first app is in the lab. */
  const labReasons: Pick<Reasons, 'of'> = { of: (ref) => (chosen.other === undefined ? reasons.of(ref) : undefined) };
  let page: Page<WelcomeHostMessage> | undefined;

  const manifestFile = async () => path.join(await library.folderOf({ id: firstLesson, repository: false }), manifest);
  /** Marks the lessons about Docker, so that the course leads past them. */
  const skipDocker = async (isSkipped: boolean) => {
    for (const id of (await library.course()).docker)
      library.saveProgress(id, { ...library.progressOf(id), isSkipped });
  };
  const appNow = () => cluster.session && firstAppOf(cluster.session, labReasons, t);
  const postApp = () => {
    const app = appNow();
    if (app !== undefined) page?.post(app);
  };
  const postTrouble = (error: unknown) => {
    const app = appNow() ?? { type: 'app', isClusterEmpty: false, nodeCount: 0 };
    page?.post({ ...app, state: 'trouble', message: messageOf(error) });
  };
  const postCourse = async () => {
    const back = await readWelcomeBack(library, practiceStore.get(), clock.nowMs()).catch(complain);
    page?.post({ type: 'course', back: back ?? undefined });
  };
  const retell = async () => {
    if (page !== undefined) await postCourse();
    if (page === undefined) return;
    page.panel.title = t('Welcome');
    page.post({ type: 'init', ...currentLanguage(), cluster: cluster.state });
    postApp();
  };
  const answer = async (panel: vscode.WebviewPanel, message: Asked<WelcomePanelMessage>) => {
    switch (message.type) {
      case 'ready':
        return retell();
      case 'startApp':
        graph.showBeside(panel.viewColumn);
        graph.showView('apps');
        makeRoomForGraph(workspaceState).catch(complain);
        return startFirstApp(await cluster.start(), await manifestFile(), confirmReplacing);
      case 'showInside':
        graph.showBeside(panel.viewColumn);
        graph.showView('inside');
        return makeRoomForGraph(workspaceState);
      case 'openApp':
        graph.showView('apps'); // the app's page asks the learner to delete a pod there
        await tools.objects.openInBrowser(await cluster.start(), firstAppService);
        return library.lessons(); // parsed while the learner looks at the app, because a lesson comes next
      case 'openManifest':
        await library.lessons(); // registers the lesson's folder, so that Apply keeps this file out of other clusters
        return void (await vscode.window.showTextDocument(fileUri(await manifestFile()), {
          ...(panel.viewColumn === undefined ? {} : { viewColumn: panel.viewColumn }),
        }));
      case 'next':
      case 'skipDocker':
        await skipDocker(message.type === 'skipDocker');
        await lessonPanel.open(message.type === 'next' ? 'why-containers' : firstLesson);
        return panel.dispose();
      case 'openLesson':
        await lessonPanel.open(message.lessonId);
        return panel.dispose();
      case 'review':
        return practice.openNew({ kind: 'review' });
      case 'openCourse':
        return vscode.commands.executeCommand('drydock.openCourse');
      case 'setLanguage':
        return setLanguage(message.language);
    }
  };
  const adopt = (panel: vscode.WebviewPanel) => {
    page = connectPage(tools, 'welcome', panel, parseWelcomePanelMessage, (message) =>
      answer(panel, message).catch(message.type === 'startApp' ? postTrouble : complain),
    );
    page.load();
    const update = page.disposables.add(afterPause(refreshMs, () => panel.visible && postCourse()));
    for (const listener of [
      library.onDidChangeProgress(update.soon),
      practiceStore.onDidChange(update.soon),
      cluster.onDidChange(({ state, message }) => page?.post({ type: 'cluster', state, message })),
      followResources(cluster, firstAppResources, postApp),
      reasons.onDidChange(postApp),
    ])
      page.disposables.add(listener);
    graph.guide('welcome', true);
    panel.onDidDispose(() => {
      page = undefined;
      graph.guide('welcome', false);
      reopenSideBars(workspaceState).catch(complain);
    });
  };
  return {
    open() {
      if (page === undefined) adopt(createPanel(tools, 'welcome', t('Welcome'), vscode.ViewColumn.One));
      else page.panel.reveal();
      makeRoomForGraph(workspaceState).catch(complain);
    },
    restore(panel) {
      if (page !== undefined) return void panel.dispose();
      adopt(restorePanel(tools, panel));
    },
    retell: () => void retell(),
    dispose: () => page?.panel.dispose(),
  };
}
