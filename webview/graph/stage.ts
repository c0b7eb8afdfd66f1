import { DisposableStore, toDisposable } from '../../src/base/index.ts';
import {
  type App,
  boxGap,
  countApp,
  findFailingCalls,
  hasMetersInLine,
  headsHeightOf,
  isSystemApp,
  needsOverview,
  type Plan,
  type PlannedRow,
  plainHeadsHeight,
  planRows,
  scrollTopAtRest,
  scrollTopShowing,
  type Span,
  wideMin,
} from '../../src/editor/graph/index.ts';
import type { GraphHostMessage } from '../../src/editor/protocol/index.ts';
import { addStyles, element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { createAnnouncer } from './announcer.ts';
import { workloadOfBox } from './box/box-content.ts';
import { EventWatch } from './box/event-watch.ts';
import { showChoices } from './break-menu.ts';
import { chooseRows, type RowChoice } from './choose-rows.ts';
import { closeStyles } from './close/close-styles.ts';
import { countAll, countFinished, podsByNode, speakOfChanges } from './counts.ts';
import { type DrawnGrid, GridInput, type StageContext } from './grid-input.ts';
import { keepTabStop } from './grid-keys.ts';
import { createListView, type ListView } from './list-view.tsx';
import { createHeads, type Heads } from './nodes/heads.ts';
import { objectKey } from './object-key.ts';
import { roomAbovePacket } from './packet/packet-line.ts';
import { longestTextOf } from './rows/longest-text.ts';
import { createPicture } from './rows/picture.ts';
import { createRequests, hasRequests, requestStepMs } from './rows/request-dots.ts';
import type { Scene } from './scene.ts';
import { type Effects, type GraphState, subjectsOf } from './state.ts';
import { createTools, type Tools } from './tools.ts';
import { type BoxSpans, spansOfBox, spansOfStep } from './wanted-spans.ts';

/** Waiting times and gaps in rows are looked at again after this time. */
const restMs = 500;

/** The part of the rows that is on the screen, in pixels. */
interface Viewport {
  readonly top: number;
  readonly width: number;
  readonly height: number;
  /** The strip of “Why?” takes room from the grid, but must not cost the rows their details. */
  readonly whyHeight: number;
}

/**
 * Draws the tools and the tab *Apps* from the state, at most once a frame. Its own fields only say what is on the
 * screen, and end with its page.
 */
export class Stage implements DrawnGrid {
  readonly grid = element('div', { class: 'grid', role: 'grid' });
  /** Stands in the place of the first app. */
  readonly empty = element('div', { class: 'empty', role: 'row', hidden: true });
  readonly announcer = createAnnouncer();
  readonly picture = createPicture();
  readonly tools: Tools;
  readonly heads: Heads;
  readonly list: ListView;
  readonly input: GridInput;
  readonly events: EventWatch;
  scene: Scene | undefined;

  private readonly state: GraphState;
  private readonly post: StageContext['post'];
  private readonly showView: StageContext['show'];
  private readonly disposables = new DisposableStore();
  private readonly requests = createRequests();
  private readonly readyByApp = new Map<string, number>();
  /** Kept by an observer: reading it while drawing would force a layout. */
  private pageWidth = window.innerWidth;
  private version = 0;
  /** What all rows of the last picture depended on. */
  private seen = '';
  private seenCensus: GraphState['census'] | undefined;
  /** Where the last scrolling has ended. */
  private restingTop = 0;
  private frame = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(state: GraphState, context: StageContext) {
    this.state = state;
    this.post = context.post;
    this.showView = context.show;
    this.events = new EventWatch(context.post);
    this.input = new GridInput(state, this, context);
    this.tools = this.createTools(context);
    this.heads = createHeads(this.tools.caption);
    this.list = createListView((app, pod) => {
      this.showList(false);
      state.step.unfolded.add(app.id);
      state.step.wanted = pod.item;
    });
    this.disposables.add(this.list);
    this.grid.setAttribute('aria-label', translate('Apps and the nodes that they run on'));
    this.grid.append(this.heads.root, this.picture.root, this.empty);
    this.observe();
  }

  /** Gets every message from the extension, after the state. */
  receive(message: GraphHostMessage, { changesRows, scrollsToTop }: Effects): void {
    // The tab etcd has such menus too, so there may be no scene yet.
    if (message.type === 'choices')
      showChoices(message, { census: this.state.census, canHurry: this.scene?.can.hurry === true, post: this.post });
    if (message.type === 'point') this.watchUsage();
    if (message.type === 'events') this.events.receive(message);
    if (scrollsToTop) this.grid.scrollTop = 0;
    if (changesRows) this.change();
    else this.requestFrame();
  }

  /** Shows the grid, or hides it. Either way the list closes, and the tools stay. */
  setOpen(isOpen: boolean): void {
    this.grid.hidden = !isOpen;
    this.list.root.hidden = true;
    this.watchUsage();
    this.requestFrame();
  }

  /** Draws again because something has changed that all rows show. */
  change(): void {
    this.version++;
    this.requestFrame();
  }

  draw(): void {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    const { census, lab, lesson } = this.state;
    if (!lab.isLoaded || this.disposables.isDisposed) return;
    const isBusy = census.settle(Date.now());
    lab.reasons.follow(census);
    const rows = chooseRows(this.state);
    if (lesson.view === 'apps') this.drawTab(rows);
    else this.showSummary(rows, this.pageWidth >= wideMin);
    this.watchEvents();
    clearTimeout(this.timer);
    if (isBusy || census.nodes.some(({ name }) => census.isSilent(name)))
      this.timer = setTimeout(() => this.requestFrame(), restMs);
  }

  scrollTo({ id }: App): void {
    const row = this.rowOf(id);
    if (row === undefined) return;
    this.state.step.followsSubject = false;
    this.show([row]);
  }

  scrollToBox({ id }: App): void {
    if (!this.state.step.boxes.abouts.has(id) || this.state.lesson.packet !== undefined) return;
    this.draw();
    const box = this.boxOf(this.rowOf(id));
    if (box !== undefined) this.show([box.actions, box.body, box.object]);
  }

  /** Afterwards it draws nothing, and leaves the state alone. */
  dispose(): void {
    this.disposables.dispose();
    this.scene = undefined;
    this.watchEvents();
  }

  private createTools({ post, toggleLeftovers }: StageContext): Tools {
    const { state, input } = this;
    return createTools({
      census: () => state.census,
      filter: () => state.lab.filter,
      setFilter: (filter) => {
        state.lab.filter = filter;
        this.change();
      },
      showsCpu: () => state.showsCpu,
      switchCpu: (isOn) => {
        state.lesson.showsCpu = isOn;
        this.watchUsage();
        this.change();
      },
      setLevel: (level) => {
        state.step.closeUpId = undefined;
        state.lab.level = level;
        this.change();
      },
      leaveCloseUp: () => input.switchCloseUp(undefined),
      nextProblem: () => input.showNextProblem(),
      toggleLeftovers,
      hurry: (speed) => post({ type: 'hurry', speed }),
      slowDown: (isSlow) => (this.requests.isSlow = isSlow),
      followPacket: () => post({ type: 'askPacket', ref: undefined }),
      toggleList: () => this.showList(this.list.root.hidden !== false),
    });
  }

  private observe(): void {
    const { grid, disposables } = this;
    grid.addEventListener('scroll', () => this.requestFrame(), { passive: true });
    grid.addEventListener('scrollend', () => this.restAtStop(), { passive: true });
    const sizes = new ResizeObserver((entries) => {
      const page = entries.find(({ target }) => target !== grid);
      if (page !== undefined) this.pageWidth = page.contentRect.width;
      this.requestFrame();
    });
    sizes.observe(grid);
    sizes.observe(document.documentElement);
    disposables.add(toDisposable(() => sizes.disconnect()));

    const dots = setInterval(() => {
      if (this.scene === undefined || !this.state.isNow) return;
      this.requests.step(grid.hidden ? [] : this.picture.drawn, this.scene);
    }, requestStepMs);
    disposables.add(toDisposable(() => clearInterval(dots)));
  }

  /** Scrolls so that the first span is in sight, and as many of the others as fit. */
  private show(wanted: readonly Span[], screen = this.screen): void {
    if (this.scene === undefined) return;
    const top = scrollTopShowing(this.scene.plan, wanted, screen);
    if (top === screen.top) return;
    this.grid.scrollTop = top;
    this.restingTop = this.grid.scrollTop;
  }

  /** Scrolls on, so that no row or pod is half under the heads. */
  private restAtStop(): void {
    const { grid, scene, restingTop } = this;
    if (scene === undefined || scene.packet !== undefined || grid.scrollTop === restingTop) return;
    grid.scrollTop = scrollTopAtRest(scene.plan, restingTop, this.screen);
    this.restingTop = grid.scrollTop;
  }

  private requestFrame(): void {
    if (this.frame === 0 && this.state.lab.isLoaded) this.frame = requestAnimationFrame(() => this.draw());
  }

  /** Draws what all tabs have: the counts of pods and problems. They include the rows that a packet hides. */
  private showSummary(rows: RowChoice, isWide: boolean, planned?: readonly PlannedRow[]): void {
    const { census, lab, lesson, isNow } = this.state;
    const counted =
      planned ?? census.apps.filter(rows.passesFilters).map((app) => ({ app, count: countApp(app, census.isLost) }));
    document.body.classList.toggle('narrow', !isWide);
    const { own, showsAll } = lesson.filter;
    const hiddenProblems = lab.reasons.troubles.filter(({ app }) => rows.isHiddenByLesson(app)).length;
    const hiddenApps = census.apps.filter((app) => rows.isHiddenByLesson(app) || this.state.isCovered(app));
    this.tools.showSummary({
      ...countAll(counted),
      finishedPods: countFinished(counted),
      hiddenPods: hiddenApps.reduce((sum, app) => sum + countApp(app, census.isLost).pods, 0),
      problems: isNow ? Math.max(0, lab.reasons.count - hiddenProblems) : 0,
      lesson: own && { showsAll, hasLeftoverApps: rows.hasLeftovers },
      speed: census.all('Clock')[0]?.speed ?? 1,
    });
    speakOfChanges(counted, this.readyByApp, census.isLost, this.announcer);
  }

  private drawTab(rows: RowChoice): void {
    if (this.scene === undefined) setTimeout(() => performance.mark('picture')); // after this frame is painted
    const { grid } = this;
    const { step } = this.state;
    // Read first, then written: a browser that must do both in turn lays out the page each time.
    const { clientWidth, clientHeight } = grid.hidden ? this.list.root : grid;
    const whyHeight = document.querySelector<HTMLElement>('.why-strip')?.offsetHeight ?? 0;
    const view = { top: grid.scrollTop, width: clientWidth, height: clientHeight - plainHeadsHeight, whyHeight };
    const hadBox = step.boxes.abouts.size > 0;
    const before = this.rowWithBox();
    const endBefore = this.endOfActions(before);

    step.closeUpId = rows.closeUp?.id;
    // A box's height is known only when it is drawn. Then the rows below it are placed again.
    for (let triesLeft = 2; this.drawOnce(rows, view) && triesLeft > 0; triesLeft--);

    const isFollowing = this.scene?.packet === undefined && step.followsSubject;
    const ofStep = isFollowing && this.scene ? spansOfStep(this.scene, this.picture, subjectsOf(step.point)) : [];
    this.show(ofStep, { top: view.top, height: clientHeight - this.headsHeight });
    const after = this.rowWithBox();
    const isNew = !hadBox || (before !== undefined && before.app.id !== after?.app.id);
    const wasInSight = endBefore > view.top && endBefore <= view.top + view.height + 1;
    const box = ofStep.length === 0 && after && after.top < view.top + view.height ? this.boxOf(after) : undefined;
    // A box that opens by itself must not hide its object. One that growing rows push down keeps its buttons in sight.
    if (box && isNew) this.show([box.object, box.body]);
    else if (box && wasInSight && this.endOfActions(after) > endBefore) this.show([box.actions, box.body, box.object]);
    if (step.wanted !== undefined && this.input.showObject(step.wanted)) step.wanted = undefined;
    keepTabStop(grid);
    if (this.givesWayToOverview(view)) this.showView('objects');
  }

  /** A large app opens in the overview, unless the user or a lesson is at work in the rows. */
  private givesWayToOverview({ height, whyHeight }: Viewport): boolean {
    const { lab, lesson, step, isNow } = this.state;
    const isChosen = lesson.hasChosenView || lab.level !== undefined || step.point.namespace !== undefined;
    const isInUse = !isNow || this.grid.hidden || whyHeight > 0 || step.boxes.abouts.size > 0 || step.unfolded.size > 0;
    return !isChosen && !isInUse && this.scene !== undefined && needsOverview(this.scene.plan, height);
  }

  /** Returns true if it must be called again. */
  private drawOnce(rows: RowChoice, view: Viewport): boolean {
    const { census, lab, lesson, step, isNow } = this.state;
    const plan = this.plan(rows, view);
    step.fittingLevel = plan.choice;
    const hasRoomForBox = plan.level !== 'mark' && plan.level !== 'cell';
    step.boxes.follow(census, rows.troubles, [...rows.nodeRows, ...lab.reasons.ownRows], hasRoomForBox);
    this.followShape(plan, rows);
    const scene = (this.scene = this.sceneOf(plan, rows));

    const isWide = view.width >= wideMin;
    this.showSummary(rows, isWide, rows.isNarrowed ? undefined : plan.rows);
    this.grid.setAttribute('aria-rowcount', String(plan.rows.length + 1));
    this.grid.setAttribute('aria-colcount', String(plan.grid.columns.length + 1));
    // The heads also count the rows that a packet, a close-up or a cover hides.
    const passing = rows.isNarrowed ? census.apps.filter(rows.passesFilters) : plan.rows.map(({ app }) => app);
    const shown = [...passing, ...census.apps.filter((app) => scene.isCovered(app) && !isSystemApp(app))];
    const system = census.apps.filter((app) => isSystemApp(app) && !rows.passesFilters(app));
    this.heads.update(scene, podsByNode(shown), podsByNode(system), podsByNode(shown, 'finished'));
    const isBelowCover = this.state.covers.some(({ presence }) => presence === 'open');
    this.empty.hidden = plan.rows.length > 0 || isBelowCover || !lab.isRunning || lesson.packet !== undefined;
    this.tools.update({
      level: plan.level,
      canBeClose: plan.canBeClose,
      closeUpName: rows.closeUp?.name,
      isEmpty: plan.rows.length === 0,
      isWide,
      isList: !this.list.root.hidden,
      hasRequests: isNow && hasRequests(census, plan.rows),
    });
    this.list.update(scene, isNow ? lab.usage : undefined);
    return this.picture.draw(scene, { top: view.top, height: view.height + plainHeadsHeight - this.headsHeight });
  }

  private plan(rows: RowChoice, view: Viewport): Plan {
    const { census, lab, lesson, step } = this.state;
    const hasPacket = lesson.packet !== undefined;
    const boxHeight = (id: string): number =>
      !hasPacket && step.boxes.abouts.has(id) ? this.picture.boxHeight(id) : 0;
    const [causeId] = lesson.problems.opened.keys();
    return planRows(census, {
      ...rows,
      width: view.width,
      height: hasPacket ? roomAbovePacket(this.grid, this.heads.root) : view.height + view.whyHeight,
      level: lab.level,
      before: step.fittingLevel,
      nowMs: Date.now(),
      boxHeight: ({ id }) => boxHeight(id),
      causeHeight: causeId === undefined ? 0 : boxHeight(causeId) + boxGap,
      longestTextOf: (apps) => longestTextOf(apps, census),
    });
  }

  /** If the apps, the columns or the level have changed, it styles the grid anew and has all rows drawn again. */
  private followShape({ level, grid }: Plan, { closeUp }: RowChoice): void {
    const { census, lab } = this.state;
    const { columns, left, textWidth } = grid;
    const nodes = closeUp && columns.map((column) => column.nodes);
    const now = [census.version, columns.length, columns[0]?.width, left, textWidth, level, nodes].join();
    if (now === this.seen && census === this.seenCensus) return;
    this.seenCensus = census;
    this.seen = now;
    this.version++;
    lab.colours.assign(census.apps);

    this.grid.classList.toggle('up-close', level === 'close');
    this.grid.classList.toggle('one-app', closeUp !== undefined);
    if (level !== 'close') return;
    this.grid.style.setProperty('--width', `${grid.width}px`);
    addStyles(closeStyles);
    this.grid.classList.toggle('low-heads', hasMetersInLine(grid));
    this.grid.style.setProperty('--heads', `${headsHeightOf(level, grid)}px`);
  }

  private sceneOf(plan: Plan, { calls, subject, allowsClose }: RowChoice): Scene {
    const { census, lab, lesson, step, isNow } = this.state;
    const { marks, apps, lit, about } = step.point;
    const litMarks = marks.filter(({ number }) => number === lit).map(({ ref }) => ref);
    const canChange = isNow && plan.rows.length > 0;
    return {
      census,
      reasons: lab.reasons,
      plan,
      calls,
      failing: findFailingCalls(census),
      version: this.version,
      marks: new Map(marks.map(({ number, ref }) => [objectKey(ref), number])),
      lit: new Set([...apps, ...litMarks].map(objectKey)),
      subject: about && { ref: about, app: subject },
      packet: lesson.packet,
      cpu: (isNow && this.state.showsCpu && lab.usage?.use) || {},
      events: isNow ? this.events : undefined,
      open: lesson.packet === undefined ? step.boxes.abouts : new Map(),
      can: {
        change: canChange,
        break: canChange && lab.abilities.canBreak,
        hurry: canChange && lab.abilities.canHurry,
      },
      post: this.post,
      openCloseUp: allowsClose ? ({ id }) => this.input.switchCloseUp(id) : undefined,
      colourOf: (app, workload) => (workload ? lab.colours.ofWorkload(app, workload) : lab.colours.of(app)),
      isCovered: this.state.isCovered,
    };
  }

  /** Asks the extension to start or stop sending what the pods use, if that wish has changed. */
  private watchUsage(): void {
    const { lab, showsCpu } = this.state;
    const isOn = showsCpu || !this.list.root.hidden;
    if (isOn === (lab.usage !== undefined)) return;
    lab.usage = isOn ? { type: 'usage', use: {} } : undefined;
    this.post({ type: 'watchUsage', isOn });
  }

  /** Asks for the events of the workloads whose boxes are drawn. */
  private watchEvents(): void {
    const { scene } = this;
    const rows = scene?.events === undefined || this.grid.hidden ? [] : this.picture.drawn;
    const workloads = rows.flatMap(({ row: { app } }) => (scene && workloadOfBox(app, scene)) ?? []);
    this.events.want('apps', workloads);
  }

  private showList(isShown: boolean): void {
    this.list.root.hidden = !isShown;
    this.grid.hidden = isShown;
    this.watchUsage();
    this.change();
    if (isShown) this.list.root.querySelector('input')?.focus();
  }

  /** The part of the rows that is below the heads. */
  private get screen(): Span {
    return { top: this.grid.scrollTop, height: this.grid.clientHeight - this.headsHeight };
  }

  private get headsHeight(): number {
    const plan = this.scene?.plan;
    return plan === undefined ? plainHeadsHeight : headsHeightOf(plan.level, plan.grid);
  }

  private rowOf(id: string): PlannedRow | undefined {
    return this.scene?.plan.rows.find(({ app }) => app.id === id);
  }

  private boxOf(row: PlannedRow | undefined): BoxSpans | undefined {
    return row && this.scene && spansOfBox(this.scene, this.picture, row);
  }

  /** Where the actions of a row's box end, or the row if its box is not drawn yet. */
  private endOfActions(row: PlannedRow | undefined): number {
    const { top = 0, height = 0 } = this.boxOf(row)?.actions ?? row ?? {};
    return top + height;
  }

  private rowWithBox(): PlannedRow | undefined {
    const { abouts } = this.state.step.boxes;
    return abouts.size === 0 ? undefined : this.scene?.plan.rows.find(({ app }) => abouts.has(app.id));
  }
}
