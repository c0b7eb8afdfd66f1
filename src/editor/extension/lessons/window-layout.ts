import * as vscode from 'vscode';
import { createMutex, type Disposable, DisposableStore, messageOf } from '../../../base/index.ts';
import type { GraphPanel } from '../graph/graph-panel.ts';
import { dockTerminalsIn, undockTerminals } from '../terminal/terminal-dock.ts';
import { columnOfPanel, isPanelTab, isTerminalTab, tabsOfPanel, untilTabs } from '../ui/editor-column.ts';
import type { PanelTools } from '../ui/panel.ts';
import { ownLayoutKey } from './layout-key.ts';
import {
  type Area,
  areaOf,
  areaWidthMin,
  countGroups,
  type EditorLayout,
  lessonLayout,
  type Pane,
  probeLayout,
  terminalShareOf,
  withHeightFor,
  withoutRows,
  withTerminalGroups,
} from './layout-sizes.ts';

/** The parts around the editor area. None of these commands writes a setting. */
const bars = {
  panel: { close: 'workbench.action.closePanel', toggle: 'workbench.action.togglePanel' },
  secondary: { close: 'workbench.action.closeAuxiliaryBar', toggle: 'workbench.action.toggleAuxiliaryBar' },
  primary: { close: 'workbench.action.closeSidebar', toggle: 'workbench.action.toggleSidebarVisibility' },
} as const;
type Bar = keyof typeof bars;

/** The window as it was before the lesson. */
interface OwnLayout {
  readonly editors: EditorLayout;
  /** The bars that were closed for the lesson. */
  readonly closed: readonly Bar[];
  readonly graphColumn: vscode.ViewColumn | undefined;
}

const { One, Two, Three, Four } = vscode.ViewColumn;
const run = (command: string, ...args: readonly unknown[]) => vscode.commands.executeCommand(command, ...args);
const getLayout = () => vscode.commands.executeCommand<EditorLayout>('vscode.getEditorLayout');
const setLayout = (layout: EditorLayout) => run('vscode.setEditorLayout', layout);

/**
 * Gives a lesson the window's full height, with the graph above the terminals beside it. The user's editors stay in
 * their groups, behind ours. When the lesson's tab is gone, the user's layout comes back, also after a reload.
 */
export class WindowLayout implements Disposable {
  private readonly tools: PanelTools & { readonly graph: GraphPanel };
  private readonly disposables = new DisposableStore();
  private readonly mutex = createMutex();
  /** The terminal that the user's panel showed. */
  private ownTerminal: vscode.Terminal | undefined;
  private splitsTerminals = false;
  private stepPane: Pane = 'graph';
  /** The pane for which the rows were last sized, and the share that the terminals then got. */
  private sizedFor: Pane | undefined;
  private terminalShare = 0;

  constructor(tools: WindowLayout['tools']) {
    this.tools = tools;
    this.disposables.add(dockTerminalsIn((use) => this.mutex(async () => use(await this.makeRoomForTerminal()))));
    this.disposables.add(vscode.window.tabGroups.onDidChangeTabs(({ closed }) => closed.length > 0 && this.check()));
    this.disposables.add(vscode.window.tabGroups.onDidChangeTabs(() => this.resizeRows()));
    this.check();
  }

  /** True while a lesson has the window. */
  get isArranged(): boolean {
    return this.own !== undefined;
  }

  /**
   * Arranges the window, and calls `open`, which must open the lesson in the first column. Resolves to false, and does
   * neither, if the user has more groups than a lesson needs or a floating window: merging them could not be undone.
   * The graph and the terminals wait until `open` resolves, so that they do not slow down the lesson's page.
   */
  arrange(open: () => Promise<void>): Promise<boolean> {
    return this.mutex(async () => {
      await closeTabs('lesson');
      await this.giveBack();
      const editors = await getLayout();
      const count = countGroups(editors);
      if (count > 3 || count !== vscode.window.tabGroups.all.length) return false;
      const graphColumn = columnOfPanel('graph');
      this.ownTerminal = vscode.window.activeTerminal;
      await setLayout(probeLayout);
      const { closed, area } = await closeBars();
      await this.save({ editors, graphColumn, closed });
      const loaded = open();
      if (graphColumn !== Two) await closeTabs('graph');
      await untilTabs(() => columnOfPanel('lesson') === One && (columnOfPanel('graph') ?? Two) === Two);
      const layout = lessonLayout(area, terminalRowPx());
      [this.sizedFor, this.terminalShare] = ['graph', terminalShareOf(layout)];
      await setLayout(vscode.window.tabGroups.all[2]?.tabs.length ? layout : withoutRows(layout));
      // VS Code opens no file in a locked group, so none covers the lesson.
      await run('workbench.action.focusFirstEditorGroup');
      await run('workbench.action.lockEditorGroup');
      await loaded;
      if (!this.isInPlace) return true;
      this.tools.graph.showIn(Two);
      await untilTabs(() => columnOfPanel('graph') === Two);
      return true;
    });
  }

  /** Call this when another lesson takes over the arranged window. An open panel would squeeze its graph. */
  closePanel(): Promise<void> {
    return this.mutex(async () => {
      if (this.isInPlace) await run(bars.panel.close);
    });
  }

  /** Call this before the graph or a file is shown. If the learner has closed their group, it is made again. */
  makeRoomAboveTerminal(): Promise<void> {
    return this.mutex(async () => {
      const { all } = vscode.window.tabGroups;
      const hasOnlyTerminals = all.slice(1).every(({ tabs }) => tabs.length > 0 && tabs.every(isTerminalTab));
      if (!this.isInPlace || all.length === 1 || !hasOnlyTerminals) return;
      await run('workbench.action.focusSecondEditorGroup');
      await run('workbench.action.newGroupAbove');
      await this.splitRightSide();
      await run('workbench.action.focusFirstEditorGroup');
    });
  }

  /** Call this with the main pane of the shown step. A height that the learner has dragged stays. */
  giveHeightTo(pane: Pane): void {
    this.stepPane = pane;
    this.resizeRows();
  }

  /**
   * Gives the rows their heights for a file, and then calls `show`. Resizing afterwards would move the focus to the
   * active group, and a click in the lesson makes its group the active one up to 250 ms late.
   */
  showFile<T>(show: () => PromiseLike<T>): Promise<T> {
    return this.mutex(async () => {
      await this.sizeRowsFor(() => (this.stepPane === 'editor' ? 'editor' : 'graph'));
      return show();
    });
  }

  /** Until `joinTerminals`, a second terminal opens beside the first one. */
  splitNewTerminals(): void {
    this.splitsTerminals = true;
  }

  /** Makes the terminals tabs of one group again. Undefined: they are not split. False: the learner has moved them. */
  joinTerminals(): Promise<boolean> | undefined {
    if (!this.splitsTerminals) return undefined;
    this.splitsTerminals = false;
    return this.mutex(async () => {
      const { all } = vscode.window.tabGroups;
      const tabCount = all.slice(2).flatMap(({ tabs }) => tabs).length;
      if (!this.isInPlace || all.length !== 4 || !(await setTerminalGroups(1))) return false;
      // VS Code ignores `show` and `dispose` of a terminal that has changed groups, until its tab has been in front.
      await run('workbench.action.focusThirdEditorGroup');
      for (let shown = 0; shown < tabCount; shown++) await run('workbench.action.nextEditorInGroup');
      await run('workbench.action.focusFirstEditorGroup');
      return true;
    });
  }

  /** Gives the user's layout back without waiting for VS Code to report that the lesson's tab has closed. */
  giveBackNow(): Promise<void> {
    return this.mutex(() => this.giveBack());
  }

  /** Call this when the lesson's panel has closed. Resolves when its terminals are in the panel. */
  async untilGivenBack(): Promise<void> {
    await untilTabs(() => columnOfPanel('lesson') === undefined);
    await this.mutex(async () => undefined);
  }

  dispose(): void {
    this.disposables.dispose();
  }

  private get own(): OwnLayout | undefined {
    return this.tools.context.workspaceState.get<OwnLayout>(ownLayoutKey);
  }

  /** False if the learner has dragged the lesson elsewhere. Then the groups are theirs to arrange. */
  private get isInPlace(): boolean {
    return this.isArranged && columnOfPanel('lesson') === One;
  }

  /** The editor gets the height only while a file is in front, and the terminal takes it only from the graph. */
  private get mainPane(): Pane {
    const tab = vscode.window.tabGroups.all.find(({ viewColumn }) => viewColumn === Two)?.activeTab;
    const applies = this.stepPane === 'editor' ? tab?.input instanceof vscode.TabInputText : isPanelTab(tab, 'graph');
    return applies ? this.stepPane : 'graph';
  }

  private needsResizeFor(pane: Pane): boolean {
    return (
      this.isInPlace &&
      pane !== this.sizedFor &&
      vscode.window.tabGroups.all.some(({ viewColumn, tabs }) => viewColumn === Three && tabs.some(isTerminalTab))
    );
  }

  private resizeRows(): void {
    if (!this.needsResizeFor(this.mainPane)) return;
    this.mutex(() => this.sizeRowsFor(() => this.mainPane)).catch((error: unknown) =>
      this.tools.log.error(messageOf(error)),
    );
  }

  /** Asks for the pane after VS Code has answered, because the tabs may change meanwhile. */
  private async sizeRowsFor(paneNow: () => Pane): Promise<void> {
    const before = await getLayout();
    if (!this.needsResizeFor(paneNow())) return;
    this.sizedFor = paneNow();
    const layout = withHeightFor(before, this.sizedFor, terminalRowPx(), this.terminalShare);
    if (layout === undefined) return;
    this.terminalShare = terminalShareOf(layout);
    await setLayout(layout);
  }

  private async save(own: OwnLayout | undefined): Promise<void> {
    await this.tools.context.workspaceState.update(ownLayoutKey, own);
  }

  /** Returns the column for a terminal. Undefined: it belongs in the panel. */
  private async makeRoomForTerminal(): Promise<vscode.ViewColumn | undefined> {
    if (!this.isInPlace) return undefined;
    const { all } = vscode.window.tabGroups;
    const known = all.findLast(({ viewColumn, tabs }) => viewColumn !== One && tabs.some(isTerminalTab));
    if (this.splitsTerminals && known?.viewColumn === Three && (await setTerminalGroups(2))) return Four;
    if (known !== undefined) return known.viewColumn;
    if (all.length === 1) {
      await setLayout(withoutRows(lessonLayout(areaOf(await getLayout()), 0)));
      return Two;
    }
    if (all.length > 2) return (all.slice(2).find(({ tabs }) => tabs.length === 0) ?? all.at(-1))?.viewColumn;
    await this.splitRightSide();
    return Three;
  }

  /** Gives the right side its two rows. The lesson keeps its width, which the learner may have changed. */
  private async splitRightSide(): Promise<void> {
    const { orientation, groups } = await getLayout();
    const lesson = orientation === 0 ? groups[0]?.size : undefined;
    await setLayout(
      orientation === 0 && groups.length === 2
        ? { orientation, groups: [{ ...groups[0] }, { ...probeLayout.groups[1], size: groups[1]?.size ?? 0 }] }
        : probeLayout,
    );
    const layout = lessonLayout(areaOf(await getLayout()), terminalRowPx(), lesson, this.mainPane);
    [this.sizedFor, this.terminalShare] = [this.mainPane, terminalShareOf(layout)];
    await setLayout(layout);
  }

  /** Watches the tab and not the panel: after a reload, a tab that was never shown closes without an event of its own. */
  private check(): void {
    if (!this.isArranged) return;
    this.mutex(async () => columnOfPanel('lesson') === undefined && this.giveBack()).catch((error: unknown) =>
      this.tools.log.error(messageOf(error)),
    );
  }

  private async giveBack(): Promise<void> {
    const { own, tools } = this;
    if (own === undefined) return;
    await this.save(undefined);
    await run('workbench.action.focusFirstEditorGroup');
    await run('workbench.action.unlockEditorGroup');
    if (own.graphColumn === undefined) await closeTabs('graph');
    const hasMoved = await undockTerminals();
    if (hasMoved && this.ownTerminal?.exitStatus === undefined) this.ownTerminal?.show(true);
    if (hasMoved) await run(bars.panel.close);
    for (const bar of own.closed) {
      await run(bars[bar].close); // the learner may have opened it
      await run(bars[bar].toggle);
    }
    // With fewer groups than before, such as without the welcome page, the old layout would have an empty one.
    const filled = vscode.window.tabGroups.all.filter(({ tabs }) => tabs.length > 0).length;
    if (Math.max(filled, 1) >= countGroups(own.editors)) await setLayout(own.editors);
    const graphColumn = columnOfPanel('graph');
    if (own.graphColumn === One && graphColumn !== undefined && graphColumn !== One) tools.graph.showIn(One);
    await run('workbench.action.focusActiveEditorGroup');
  }
}

/**
 * Closes the panel, and the side bars if the window is narrow. Returns those that were open, and the editor area
 * without them. No API tells which are open, but the area grows when one closes.
 */
async function closeBars(): Promise<{ readonly closed: readonly Bar[]; readonly area: Area }> {
  const closed: Bar[] = [];
  let before = areaOf(await getLayout());
  for (const bar of ['panel', 'secondary', 'primary'] as const) {
    if (bar !== 'panel' && before.width >= areaWidthMin) break;
    await run(bars[bar].close);
    const after = areaOf(await getLayout());
    if (after.width > before.width || after.height > before.height) closed.push(bar);
    before = after;
  }
  return { closed, area: before };
}

/** Resolves to false, and changes nothing, if the learner has rearranged the groups. */
async function setTerminalGroups(count: 1 | 2): Promise<boolean> {
  const layout = withTerminalGroups(await getLayout(), count);
  if (layout !== undefined) await setLayout(layout);
  return layout !== undefined;
}

/** Closes a panel by its tab. After a reload, a hidden tab has no panel yet. */
async function closeTabs(name: 'graph' | 'lesson'): Promise<void> {
  await vscode.window.tabGroups.close(tabsOfPanel(name), true);
}

/** An estimate: fonts for code are about 1.16 times as high as their size. */
function terminalRowPx(): number {
  const settings = vscode.workspace.getConfiguration('terminal.integrated');
  return Math.floor(settings.get('fontSize', 14) * 1.16 * settings.get('lineHeight', 1));
}
