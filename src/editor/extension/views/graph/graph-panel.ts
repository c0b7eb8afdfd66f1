import * as vscode from 'vscode';
import type { ObjectRef, PacketTrace } from '../../../../kubernetes/api/index.ts';
import { type Disposable, Emitter, type Listen } from '../../../../base/index.ts';
import type { GraphPoint, GraphView } from '../../../protocol/index.ts';
import { columnBeside, columnOfPanel } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { createPanel, restorePanel, uncoverPanel } from '../../ui/panel.ts';
import { reach } from '../../cluster/lab/walkthrough.ts';
import type { WhyQuestion } from '../why/answer-question.ts';
import { GraphHost, type GraphTools } from './graph-host.ts';

/** The graph panel. There is at most one. */
export interface GraphPanel extends Disposable {
  /** Opens or shows the panel. Selects an object if `ref` is given. */
  show(ref?: ObjectRef, preserveFocus?: boolean): void;
  /** Fires each time that the panel is opened or brought to the front. */
  readonly onDidShow: Listen<void>;
  /** Opens, shows or moves the panel so that it does not cover this column. The focus stays. */
  showBeside(column: vscode.ViewColumn | undefined): void;
  /** Opens, shows or moves the panel in this column. The focus stays. */
  showIn(column: vscode.ViewColumn): void;
  /**
   * Call this when the welcome page or a lesson is opened or closed. Beside such a page, an empty graph shows no
   * buttons to begin with. These pages work in the lab, so opening one chooses the lab.
   */
  guide(page: 'welcome' | 'lesson', isThere: boolean): void;
  /** Shows what a lesson's text speaks of. Does not open the panel. */
  point(point: GraphPoint): void;
  /** Fires for each `point`, also while the panel is closed. */
  readonly onDidPoint: Listen<GraphPoint>;
  /** Fires with the id of a lesson or an exercise when the learner presses the button of its cover. */
  readonly onDidLiftCover: Listen<string>;
  /** The time line marks, and *Inside* replays, only what came after this time of the lab. 0: everything. */
  setLessonStart(timeMs: number): void;
  /** Opens a tab of the panel, if the panel is open. */
  showView(view: GraphView): void;
  /** Shows the panel beside the active editor, and folds the apps of all other namespaces. The focus stays. */
  showNamespaces(namespaces: readonly string[]): void;
  /** Returns to the present, if the panel shows the past. It also unfolds what `showNamespaces` has folded. */
  showNow(): void;
  /** Brings an open panel to the front, unless it would cover this column. */
  uncover(besides: vscode.ViewColumn | undefined): void;
  /** Opens the panel with the story of a request. revision: what the request wrote. */
  follow(revision: string): void;
  /** Opens the panel with the way of a packet. */
  showPacket(trace: PacketTrace): void;
  /** Opens the panel with the answer to a question about a request or an object. */
  explain(question: WhyQuestion): Promise<void>;
  /** Closes that answer. Call this when it is out of date. */
  closeAnswer(): void;
  /** Call this when the language has changed. */
  retell(): void;
  /** Uses a panel that VS Code has kept during a reload. */
  restore(panel: vscode.WebviewPanel): void;
}

const wholeLab: GraphPoint = { type: 'point', marks: [], apps: [] };

/** Creates the panel's manager. No panel is open yet. */
export function createGraphPanel(tools: GraphTools): GraphPanel {
  let host: GraphHost | undefined;
  const guides = new Set<string>();
  let pointed: GraphPoint | undefined;
  let isNarrowed = false;
  let lessonStartMs = 0;
  const points = new Emitter<GraphPoint>();
  const lifts = new Emitter<string>();
  const shows = new Emitter<void>();
  const guided = () => ({ type: 'guided', isGuided: guides.size > 0 }) as const;
  /** An open lesson points at objects of the lab, which another cluster does not have. */
  const showsLab = () => tools.chosen.other === undefined;
  const adopt = (panel: vscode.WebviewPanel) => {
    const guidance = () => (pointed === undefined || !showsLab() ? [guided()] : [guided(), pointed]);
    host = new GraphHost(tools, panel, guidance, (lessonId) => lifts.fire(lessonId));
    host.setLessonStart(lessonStartMs);
    reach('hasGraph');
    panel.onDidDispose(() => {
      if (host?.panel === panel) host = undefined;
    });
  };
  const reveal = (column = columnOfPanel('graph') ?? vscode.ViewColumn.Beside, preserveFocus = false) => {
    if (host === undefined) adopt(createPanel(tools, 'graph', t('Cluster Graph'), column, preserveFocus));
    else host.panel.reveal(undefined, preserveFocus);
    shows.fire();
  };
  const showBeside = (column: vscode.ViewColumn | undefined) => {
    // A panel that is moved becomes a preview, which the next file would replace.
    if (column !== undefined && host?.panel.viewColumn === column) host.panel.dispose();
    reveal(columnBeside(column), true);
  };
  return {
    show(ref, preserveFocus) {
      reveal(undefined, preserveFocus);
      if (ref !== undefined) host?.postWhenReady({ type: 'select', ref });
    },
    onDidShow: shows.event,
    showBeside,
    showIn(column) {
      if (host?.panel.viewColumn !== column) host?.panel.dispose();
      reveal(column, true);
    },
    guide(page, isThere) {
      if (isThere) {
        tools.chosen.chooseLab();
        guides.add(page);
      } else guides.delete(page);
      host?.post(guided());
    },
    point(point) {
      pointed = point;
      isNarrowed = false;
      if (!showsLab()) return;
      host?.post(point);
      points.fire(point);
    },
    onDidPoint: points.event,
    onDidLiftCover: lifts.event,
    setLessonStart(timeMs) {
      lessonStartMs = timeMs;
      host?.setLessonStart(timeMs);
    },
    showView: (view) => host?.postWhenReady({ type: 'showView', view }),
    showNamespaces([namespace, ...moreNamespaces]) {
      showBeside(vscode.window.activeTextEditor?.viewColumn);
      const point: GraphPoint = { ...wholeLab, ...(namespace !== undefined && { namespace, moreNamespaces }) };
      isNarrowed = true;
      host?.post({ type: 'showNow' });
      host?.postWhenReady(point);
      points.fire(point);
    },
    showNow() {
      host?.post({ type: 'showNow' });
      if (isNarrowed) host?.post(wholeLab);
      isNarrowed = false;
    },
    uncover(besides) {
      const column = columnOfPanel('graph'); // after a reload, a hidden tab has no host
      if (host === undefined && column !== undefined && column !== besides) reveal(column, true);
      else uncoverPanel(host?.panel, besides);
    },
    follow(revision) {
      reveal();
      host?.postWhenReady({ type: 'showStory', revision });
    },
    showPacket(trace) {
      reveal();
      host?.showPacket(trace);
    },
    async explain(question) {
      reveal();
      await host?.why.ask(question);
    },
    closeAnswer: () => host?.why.close(),
    retell: () => host?.retell(),
    restore(panel) {
      if (host !== undefined) return void panel.dispose();
      adopt(restorePanel(tools, panel));
    },
    dispose: () => host?.panel.dispose(),
  };
}
