import * as vscode from 'vscode';
import { createMutex, type Disposable, DisposableStore, messageOf } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { StepLayout } from '../../../lessons/index.ts';
import type { GraphPanel } from '../../views/graph/graph-panel.ts';
import {
  dockTerminalsIn,
  hasLostTab,
  onDidResizeDocked,
  onDidShowDocked,
  undockTerminals,
} from '../../views/terminal/terminal-dock.ts';
import type { Terminals } from '../../views/terminal/terminals.ts';
import { columnOfPanel, isPanelTab, isTerminalTab, tabsOfPanel, untilTabs } from '../../ui/editor-column.ts';
import type { PanelTools } from '../../ui/panel.ts';
import { runAll } from '../../ui/run-all.ts';
import { type Bar, bars, closeBars, commandsToOpen, takeWelcomeBars } from './bars.ts';
import { focusLesson, getLayout, setLayout } from './editor-layout.ts';
import { ownLayoutKey } from './layout-key.ts';
import {
  areaOf,
  areaWidthMin,
  countGroups,
  type EditorLayout,
  isCollapsed,
  lessonLayout,
  probeLayout,
  withoutRows,
  withTerminalGroups,
} from './layout-sizes.ts';
import { ReadingMode } from './reading-mode.ts';
import { showPrompts, showPromptsAfterHiding } from './show-prompt.ts';
import { type RowsNeed, TerminalHeight } from './terminal-height.ts';

/** The window as it was before the lesson. */
interface OwnLayout {
  readonly editors: EditorLayout;
  /** The bars that were closed for the lesson. */
  readonly closed: readonly Bar[];
  readonly graphColumn: vscode.ViewColumn | undefined;
  readonly hadTerminal: boolean;
}

/** The panel always closes, and the side bars in a narrow window. */
const lessonBars = [
  ['panel', Number.POSITIVE_INFINITY],
  ['secondary', areaWidthMin],
  ['primary', areaWidthMin],
] as const;
const noStep: StepLayout = { pane: 'graph', rows: 0, needsTallGraph: false };
const { One, Two, Three, Four } = vscode.ViewColumn;
const run = (command: string, ...args: readonly unknown[]) => vscode.commands.executeCommand(command, ...args);
const isAlive = (terminal: vscode.Terminal): boolean => terminal.exitStatus === undefined && !hasLostTab(terminal);
/** A terminal reports its rows a moment after a change, and many times during a drag. */
const resizeDebounceMs = 300;

/**
 * Gives a lesson the window's full height, with the graph above the terminals beside it. The user's editors stay in
 * their groups, behind ours. When the lesson's tab is gone, the user's layout comes back, also after a reload.
 */
export class WindowLayout implements Disposable {
  private readonly tools: PanelTools & {
    readonly graph: GraphPanel;
    readonly terminal: Pick<Terminals, 'reopenInPanel'>;
    readonly clock: Clock;
  };
  private readonly disposables = new DisposableStore();
  private readonly mutex = createMutex();
  /** The terminal that the user's panel showed. */
  private ownTerminal: vscode.Terminal | undefined;
  private splitsTerminals = false;
  /** The graph was last shown without a lesson. The user may ask for it before their layout is back. */
  private isGraphOwn = false;
  private readonly reading: ReadingMode;
  private readonly height: TerminalHeight;
  private step: StepLayout = noStep;
  /** What was above the terminal when the rows were last sized. */
  private sizedBelow: RowsNeed['above'] | undefined;
  private measureTimer: Disposable | undefined;

  constructor(tools: WindowLayout['tools']) {
    this.tools = tools;
    this.reading = new ReadingMode(tools.context.workspaceState, tools.clock);
    this.height = new TerminalHeight(tools.context.workspaceState, terminalFontPx, hasCompactTabs);
    this.disposables.add(
      dockTerminalsIn(
        (use) => this.mutex(async () => use(await this.makeRoomForTerminal())),
        () => this.mutex(() => this.reading.leave()),
      ),
    );
    this.disposables.add(vscode.window.tabGroups.onDidChangeTabs(({ closed }) => closed.length > 0 && this.check()));
    this.disposables.add(vscode.window.tabGroups.onDidChangeTabs(() => this.followTabs()));
    this.disposables.add(vscode.window.tabGroups.onDidChangeTabGroups(() => this.followActiveGroup()));
    this.disposables.add(tools.graph.onDidShow(() => (this.isGraphOwn = columnOfPanel('lesson') === undefined)));
    this.disposables.add(onDidResizeDocked((rows) => this.measureSoon(rows)));
    this.disposables.add(
      onDidShowDocked(({ wasHidden }) => {
        showPrompts(tools.clock);
        if (wasHidden) this.enqueue(() => showPromptsAfterHiding(tools.clock));
      }),
    );
    // After a reload, VS Code draws the panel of a hidden group over the tabs. A reading that is shown takes the window again.
    if (this.reading.isOn) this.enqueue(() => this.reading.leave());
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
      const room = await closeBars(lessonBars);
      const area = areaOf(room.layout);
      const closed = [...new Set([...room.closed, ...(await takeWelcomeBars(this.tools.context.workspaceState))])];
      await this.save({ editors, graphColumn, closed, hadTerminal: vscode.window.terminals.some(isAlive) });
      const loaded = open();
      if (graphColumn !== Two) await closeTabs('graph');
      const isOpen = () => columnOfPanel('lesson') === One && (columnOfPanel('graph') ?? Two) === Two;
      if (!(await untilTabs('the lesson in the first column', isOpen))) await loaded;
      const layout = lessonLayout(area, this.height.allot(area.height, this.need));
      await setLayout(vscode.window.tabGroups.all[2]?.tabs.length ? layout : withoutRows(layout));
      // VS Code opens no file in a locked group, so none covers the lesson.
      if (this.isInPlace) await runAll('workbench.action.focusFirstEditorGroup', 'workbench.action.lockEditorGroup');
      await loaded;
      if (!this.isInPlace) return true;
      this.tools.graph.showIn(Two);
      await untilTabs('the graph beside the lesson', () => columnOfPanel('graph') === Two);
      return true;
    });
  }

  /** Call this when another lesson takes over the arranged window. An open panel would squeeze its graph. */
  closePanel(): Promise<void> {
    return this.mutex(async () => {
      if (this.isInPlace) await run(bars.panel.close);
    });
  }

  /** Call this before the graph or a file is shown. It ends a reading's full width, and remakes a closed group. */
  makeRoomAboveTerminal(): Promise<void> {
    return this.mutex(async () => {
      await this.reading.leave();
      const { all } = vscode.window.tabGroups;
      const hasOnlyTerminals = all.slice(1).every(({ tabs }) => tabs.length > 0 && tabs.every(isTerminalTab));
      if (!this.isInPlace || all.length === 1 || !hasOnlyTerminals) return;
      await run('workbench.action.focusSecondEditorGroup');
      await run('workbench.action.newGroupAbove');
      await this.splitRightSide();
      await run('workbench.action.focusFirstEditorGroup');
    });
  }

  /** Call this once when a step opens. A size that the learner has dragged stays. */
  showStep(step: StepLayout): Promise<void> {
    this.step = step;
    return this.mutex(async () => {
      if (this.step.pane === 'reading' && this.isInPlace) return this.reading.enter();
      await this.reading.leave();
      await this.sizeRows(() => this.need, focusLesson);
    });
  }

  /** Call this after showing a pane that the learner has not asked for. A reading gets the window back. */
  async resumeReading(): Promise<void> {
    if (this.step.pane === 'reading') await this.showStep(this.step);
  }

  /**
   * Gives the rows their heights for a file, and then calls `show`. Resizing afterwards would move the focus to the
   * active group, and a click in the lesson makes its group the active one up to 250 ms late.
   */
  showFile<T>(show: () => PromiseLike<T>): Promise<T> {
    return this.mutex(async () => {
      await this.sizeRows(() => ({ ...this.need, above: 'editor' }));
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
      // A click in the lesson can make its group the active one meanwhile, and then its tab would go to the back.
      for (let shown = 0; shown < tabCount; shown++)
        await runAll('workbench.action.focusThirdEditorGroup', 'workbench.action.nextEditorInGroup');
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
    await untilTabs('the lesson’s tab to close', () => columnOfPanel('lesson') === undefined);
    await this.mutex(async () => undefined);
  }

  dispose(): void {
    this.measureTimer?.dispose();
    this.disposables.dispose();
  }

  private get own(): OwnLayout | undefined {
    return this.tools.context.workspaceState.get<OwnLayout>(ownLayoutKey);
  }

  /** False if the learner has dragged the lesson elsewhere. Then the groups are theirs to arrange. */
  private get isInPlace(): boolean {
    return this.isArranged && columnOfPanel('lesson') === One;
  }

  private get need(): RowsNeed {
    const tab = vscode.window.tabGroups.all.find(({ viewColumn }) => viewColumn === Two)?.activeTab;
    return { ...this.step, above: tab === undefined || isPanelTab(tab, 'graph') ? 'graph' : 'editor' };
  }

  private get canSizeRows(): boolean {
    return (
      this.isInPlace &&
      !this.reading.isOn &&
      vscode.window.tabGroups.all.some(({ viewColumn, tabs }) => viewColumn === Three && tabs.some(isTerminalTab))
    );
  }

  private followTabs(): void {
    if (this.canSizeRows && this.need.above !== this.sizedBelow) this.enqueue(() => this.sizeRows(() => this.need));
  }

  /** VS Code shows all groups when the learner goes to another one. */
  private followActiveGroup(): void {
    const hasLeft = (): boolean => this.reading.isOn && vscode.window.tabGroups.activeTabGroup.viewColumn !== One;
    if (hasLeft()) this.enqueue(async () => hasLeft() && this.reading.leave());
  }

  private measureSoon(rows: number): void {
    this.measureTimer?.dispose();
    const measure = async (): Promise<void> => {
      const layout = await getLayout();
      if (timer !== this.measureTimer || !this.canSizeRows) return;
      this.height.measure(layout, rows);
      await this.sizeRows(() => this.need);
    };
    const timer = this.tools.clock.schedule(resizeDebounceMs, () => this.enqueue(measure));
    this.measureTimer = timer;
  }

  /** Asks for the need after VS Code has answered, because the tabs may change meanwhile. */
  private async sizeRows(needNow: () => RowsNeed, beforeResize?: () => Thenable<void>): Promise<void> {
    const before = await getLayout();
    if (!this.canSizeRows) return;
    this.sizedBelow = needNow().above;
    const layout = isCollapsed(before) ? this.defaultSizesOf(before) : this.height.fit(before, needNow());
    if (layout === undefined) return;
    await beforeResize?.();
    this.measureTimer = undefined; // its rows are those of the old height
    await setLayout(layout);
    showPrompts(this.tools.clock);
  }

  private defaultSizesOf(layout: EditorLayout): EditorLayout | undefined {
    const area = areaOf(layout);
    this.height.forget();
    const sized = lessonLayout(area, this.height.allot(area.height, this.need));
    return withTerminalGroups(sized, countGroups(layout) > 3 ? 2 : 1);
  }

  private enqueue(change: () => Promise<unknown>): void {
    this.mutex(change).catch((error: unknown) => this.tools.log.error(messageOf(error)));
  }

  private async save(own: OwnLayout | undefined): Promise<void> {
    await this.tools.context.workspaceState.update(ownLayoutKey, own);
  }

  /** Returns the column for a terminal. Undefined: it belongs in the panel. */
  private async makeRoomForTerminal(): Promise<vscode.ViewColumn | undefined> {
    if (!this.isInPlace) return undefined;
    await this.reading.leave();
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
    const area = areaOf(await getLayout());
    await setLayout(lessonLayout(area, this.height.allot(area.height, this.need), lesson));
  }

  /** Watches the tab and not the panel: after a reload, a tab that was never shown closes without an event of its own. */
  private check(): void {
    if (!this.isArranged) return;
    this.enqueue(async () => columnOfPanel('lesson') === undefined && this.giveBack());
  }

  private async giveBack(): Promise<void> {
    const { own, tools } = this;
    if (own === undefined) return;
    await this.save(undefined);
    await this.reading.leave();
    this.height.forget();
    this.step = noStep;
    if (own.graphColumn === undefined && !this.isGraphOwn) await closeTabs('graph');
    await this.giveBarsBack(own);
    // With fewer groups than before, such as without the welcome page, the old layout would have an empty one.
    const filled = vscode.window.tabGroups.all.filter(({ tabs }) => tabs.length > 0).length;
    if (Math.max(filled, 1) >= countGroups(own.editors)) await setLayout(own.editors);
    const graphColumn = columnOfPanel('graph');
    if (own.graphColumn === One && graphColumn !== undefined && graphColumn !== One) tools.graph.showIn(One);
  }

  /**
   * Opens the user's bars again, and moves the terminals to the panel. The panel comes last, because the user may type
   * there as soon as it shows. A terminal that stays in sight keeps the focus.
   */
  private async giveBarsBack({ closed, hadTerminal }: OwnLayout): Promise<void> {
    const { activeTerminal, tabGroups } = vscode.window;
    const hadPanel = closed.includes('panel');
    const shown = this.ownTerminal !== undefined && isAlive(this.ownTerminal) ? this.ownTerminal : undefined;
    const staysInSight = hadPanel && (shown === undefined || shown === activeTerminal);
    const focused = staysInSight && isTerminalTab(tabGroups.activeTabGroup.activeTab) ? activeTerminal : undefined;

    await runAll(
      ...closed.filter((bar) => bar !== 'panel').flatMap(commandsToOpen),
      'workbench.action.focusFirstEditorGroup',
      'workbench.action.unlockEditorGroup',
      ...(focused === undefined ? [] : ['workbench.action.focusLastEditorGroup']),
    );
    if (await undockTerminals(focused)) {
      if (shown !== undefined && isAlive(shown)) shown.show(true);
      if (!hadPanel) await run(bars.panel.close);
      return;
    }

    if (!hadPanel) return;
    // VS Code would fill an empty panel with a system shell. Opening a terminal waits for the layout's mutex.
    if (hadTerminal && !vscode.window.terminals.some(isAlive)) void this.tools.terminal.reopenInPanel();
    else await runAll(...commandsToOpen('panel'), 'workbench.action.focusActiveEditorGroup');
  }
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

function terminalFontPx(): number {
  const settings = vscode.workspace.getConfiguration('terminal.integrated');
  return settings.get('fontSize', 14) * settings.get('lineHeight', 1);
}

const hasCompactTabs = (): boolean =>
  vscode.workspace.getConfiguration('window.density').get('editorTabHeight') === 'compact';
