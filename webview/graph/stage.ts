import {
  type App,
  AppColours,
  appOfSubject,
  type Census,
  type CpuUse,
  countApp,
  findFailingCalls,
  hasCloseDetails,
  hasMetersInLine,
  headsHeightOf,
  isAppShown,
  isBuiltInApp,
  isLeftover,
  isSystemApp,
  type Level,
  type Plan,
  type PlannedRow,
  plainHeadsHeight,
  planRows,
  wideMin,
} from '../../src/editor/graph/index.ts';
import type {
  GraphAbilities,
  GraphChoices,
  GraphPanelMessage,
  GraphPoint,
  GraphView,
  ObjectRef,
} from '../../src/editor/protocol/index.ts';
import { addStyles, element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { createAnnouncer } from './announcer.ts';
import { OpenBoxes } from './box/open-boxes.ts';
import { showChoices } from './break-menu.ts';
import { createCheckedRow } from './checked-row.ts';
import { closeStyles } from './close/close-styles.ts';
import { offersCloseUp } from './close/close-up.ts';
import { prepareContextMenu } from './context-menu.ts';
import { countAll, podsByNode, speakOfChanges } from './counts.ts';
import { keepTabStop, listenToKeys, type Place } from './grid-keys.ts';
import { LessonFilter } from './lesson-filter.ts';
import { createListView, type ListView } from './list-view.ts';
import { createHeads, type Heads } from './nodes/heads.ts';
import { objectKey } from './object-key.ts';
import { ownRowOf, Reasons } from './reasons.ts';
import { createPicture } from './rows/picture.ts';
import { createRequests, hasRequests, requestStepMs } from './rows/request-dots.ts';
import type { Scene, ShownPacket } from './scene.ts';
import { podsIn } from './screen-reader-texts.ts';
import { createTools, type Filter, type Tools } from './tools.ts';

/** Waiting times and gaps in rows are looked at again after this time. */
const restMs = 500;

/**
 * The tools, the grid and the list: everything that shows the cluster. Draws at most once a frame. This is the heart of
 * the panel: it knows what the user looks at, and the other files draw it.
 */
export class Stage {
  readonly grid = element('div', { class: 'grid', role: 'grid' });
  /** Stands in the place of the first app. */
  readonly empty = element('div', { class: 'empty', role: 'row', hidden: true });
  readonly announcer = createAnnouncer();
  readonly reasons = new Reasons();
  readonly lessonFilter = new LessonFilter();
  tools!: Tools;
  list!: ListView;
  /** False until the first objects are complete. */
  isLoaded = false;
  isRunning = false;
  abilities: Omit<GraphAbilities, 'type'> = { canBreak: false, canHurry: false };
  /** An object to show as soon as it is there. */
  wanted: ObjectRef | undefined;

  private readonly post: (message: GraphPanelMessage) => void;
  private readonly showView: (view: GraphView) => void;
  /** Shows an object in the tab that has it. */
  private readonly select: (ref: ObjectRef) => void;
  private readonly live: Census;
  private census: Census;
  private readonly picture = createPicture();
  private boxes = new OpenBoxes();
  private readonly checkedRow = createCheckedRow(this.grid);
  private readonly requests = createRequests();
  private readonly colours = new AppColours();
  private readonly readyByApp = new Map<string, number>();
  private readonly unfolded = new Set<string>();
  private heads!: Heads;
  private filter: Filter = { hidden: new Set(), showsSystem: false };
  /** The ids of the rows that do not belong to the open lesson. */
  private leftovers: ReadonlySet<string> = new Set();
  private level: Level | undefined;
  /** The id of the app that the user has opened up close. */
  private closeUpId: string | undefined;
  private marks: Scene['marks'] = new Map();
  private lit: Scene['lit'] = new Set();
  private hiddenFacts: Scene['hiddenFacts'] = [];
  private about: ObjectRef | undefined;
  /** The app that shows `about`. */
  private subject: App | undefined;
  private headsHeight = plainHeadsHeight;
  private lessonNamespace: string | undefined;
  private moreNamespaces: readonly string[] = [];
  private lessonShowsCpu = false;
  private packet: ShownPacket | undefined;
  /** The row of a node without a problem, while its box is open. */
  private nodeRow: App | undefined;
  /** Undefined: switched off. */
  private cpu: CpuUse | undefined;
  private plan: Plan | undefined;
  private scene: Scene | undefined;
  /** Kept by an observer: reading it while drawing would force a layout. */
  private pageWidth = window.innerWidth;
  /** The strip of “Why?” takes room from the grid, but must not cost the rows their details. */
  private whyHeight = 0;
  private version = 0;
  private seen = '';
  private frame = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** live is the cluster as it is now. The caller updates it, and then calls requestFrame. */
  constructor(
    live: Census,
    post: (message: GraphPanelMessage) => void,
    showView: (view: GraphView) => void,
    select: (ref: ObjectRef) => void,
  ) {
    this.select = select;
    this.showView = showView;
    this.live = this.census = live;
    this.post = post;
    this.lessonFilter.onToggle('apps', () => this.change());
    this.listen();
  }

  /** Makes all texts. Call this when the language is known, and again if it changes. */
  build(): void {
    this.tools = createTools({
      census: () => this.census,
      filter: () => this.filter,
      setFilter: (next) => this.change(() => (this.filter = next)),
      showsCpu: () => this.cpu !== undefined,
      switchCpu: (isOn) => this.switchCpu(isOn),
      setLevel: (next) => {
        this.closeUpId = undefined;
        this.change(() => (this.level = next));
      },
      leaveCloseUp: () => this.switchCloseUp(undefined),
      nextProblem: () => {
        if (this.grid.hidden) {
          this.showView('apps');
          this.draw();
        }
        const next = this.boxes.next(this.reasons.troubles.filter(({ app }) => !this.isHiddenByLesson(app)));
        if (next === undefined) return;
        if (next.app === undefined) this.select(next.reason.object);
        else this.reveal(next.app);
      },
      toggleLeftovers: () => this.lessonFilter.toggle(),
      hurry: (speed) => this.post({ type: 'hurry', speed }),
      slowDown: (isSlow) => (this.requests.isSlow = isSlow),
      followPacket: () => this.post({ type: 'askPacket', ref: undefined }),
      toggleList: () => this.showList(this.list.root.hidden !== false),
    });
    this.heads = createHeads(this.tools.caption);
    this.list = createListView((app, pod) => {
      this.showList(false);
      this.unfolded.add(app.id);
      this.wanted = pod.item;
    });
    this.picture.forget();
    this.grid.setAttribute('aria-label', translate('Apps and the nodes that they run on'));
    this.grid.replaceChildren(this.heads.root, this.picture.root, this.empty);
    this.seen = '';
  }

  /** Forgets what the user has opened and chosen in a lab. Draws at once, because the next lab may load for long. */
  forgetLab(): void {
    this.boxes = new OpenBoxes();
    this.unfolded.clear();
    this.readyByApp.clear();
    this.filter = { hidden: new Set(), showsSystem: false };
    this.level = this.wanted = this.cpu = this.closeUpId = undefined;
    this.lessonShowsCpu = false;
    this.draw();
  }

  /** Shows another cluster, e.g. from the past, in which nothing can be changed. undefined: the one of now. */
  showPast(past: Census | undefined): void {
    this.change(() => (this.census = past ?? this.live));
  }

  /** Shows the way of a packet, with only the rows that it touches. */
  showPacket(packet: ShownPacket | undefined): void {
    document.body.classList.toggle('has-packet', packet !== undefined);
    this.change(() => (this.packet = packet));
  }

  /** Shows the menu that the user has asked for. */
  showChoices(choices: GraphChoices): void {
    // The tab etcd has such menus too, so there may be no scene yet.
    showChoices(choices, { census: this.census, canHurry: this.scene?.can.hurry === true, post: this.post });
  }

  /** Shows what the pods use, if that is switched on. */
  showCpu(use: CpuUse): void {
    if (this.cpu !== undefined && JSON.stringify(use) !== JSON.stringify(this.cpu)) this.change(() => (this.cpu = use));
  }

  /** Shows what a lesson's text speaks of. */
  point({
    marks,
    apps,
    lit,
    about,
    step,
    namespace,
    moreNamespaces = [],
    checked = [],
    showsCpu = false,
    hiddenFacts = [],
  }: GraphPoint): void {
    this.marks = new Map(marks.map(({ number, ref }) => [objectKey(ref), number]));
    const isLit = ({ number }: { readonly number: number }) => number === lit;
    this.lit = new Set([...apps, ...marks.filter(isLit).map(({ ref }) => ref)].map(objectKey));
    if (this.lessonNamespace !== namespace) this.grid.scrollTop = 0;
    this.lessonNamespace = namespace;
    this.hiddenFacts = hiddenFacts;
    this.moreNamespaces = moreNamespaces;
    this.about = about;
    this.checkedRow.follow(about === undefined ? checked : [about, ...checked], step);
    if (this.lessonShowsCpu !== showsCpu) this.switchCpu(showsCpu);
    this.lessonShowsCpu = showsCpu;
    this.live.hold(new Set(marks.map(({ ref }) => `${ref.namespace ?? ''}/${ref.name}`)), Date.now());
    this.change();
  }

  /** Draws again because something has changed that all rows show. */
  change(run?: () => void): void {
    run?.();
    this.version++;
    this.requestFrame();
  }

  requestFrame(): void {
    if (this.frame === 0 && this.isLoaded) this.frame = requestAnimationFrame(() => this.draw());
  }

  private draw(): void {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    if (!this.isLoaded || this.tools === undefined) return;
    const { census } = this;
    const isBusy = census.settle(Date.now());
    this.reasons.follow(census);
    this.subject = this.about && appOfSubject(census, this.about);
    this.leftovers = this.findLeftovers();
    if (this.grid.hidden && this.list.root.hidden) this.showSummary(this.pageWidth >= wideMin);
    else this.drawTab();
    clearTimeout(this.timer);
    if (isBusy || census.nodes.some(({ name }) => census.isSilent(name)))
      this.timer = setTimeout(() => this.requestFrame(), restMs);
  }

  /** Draws what all tabs have: the counts of pods and problems. They include the rows that a packet hides. */
  private showSummary(isWide: boolean, rows?: readonly Pick<PlannedRow, 'app' | 'count'>[]): void {
    const { census } = this;
    // In other tabs, a component that a step is about is not drawn as a pod.
    const hasSubjectRow = !this.grid.hidden || !this.list.root.hidden;
    const counted =
      rows ??
      census.apps
        .filter((app) => this.isShown(app, hasSubjectRow))
        .map((app) => ({ app, count: countApp(app, census.isLost) }));
    document.body.classList.toggle('narrow', !isWide);
    const { own, showsAll } = this.lessonFilter;
    const hiddenProblems = this.reasons.troubles.filter(({ app }) => this.isHiddenByLesson(app)).length;
    const hiddenApps = census.apps.filter((app) => this.isHiddenByLesson(app));
    this.tools.showSummary({
      ...countAll(counted),
      hiddenPods: hiddenApps.reduce((sum, app) => sum + countApp(app, census.isLost).pods, 0),
      problems: census === this.live ? Math.max(0, this.reasons.count - hiddenProblems) : 0,
      lesson: own && { showsAll, hasLeftoverApps: this.leftovers.size > 0 },
      speed: census.all('Clock')[0]?.speed ?? 1,
    });
    speakOfChanges(counted, this.readyByApp, this.announcer);
  }

  private drawTab(): void {
    if (this.plan === undefined) setTimeout(() => performance.mark('picture')); // after this frame is painted
    const { grid } = this;
    // Read first, then written: a browser that must do both in turn lays out the page each time.
    const { clientWidth, clientHeight } = grid.hidden ? this.list.root : grid;
    const view = { top: grid.scrollTop, width: clientWidth, height: clientHeight - plainHeadsHeight };
    this.whyHeight = document.querySelector<HTMLElement>('.why-strip')?.offsetHeight ?? 0;
    const hadBox = this.boxes.abouts.size > 0;
    const before = this.rowWithBox();
    // A box's height is known only when it is drawn. Then the rows below it are placed again.
    for (let triesLeft = 2; this.drawOnce(view) && triesLeft > 0; triesLeft--);
    if (this.scene !== undefined)
      this.checkedRow.keepInSight(this.scene, { ...view, height: clientHeight - this.headsHeight });
    const after = this.rowWithBox();
    const isNew = !hadBox || (before !== undefined && before.app.id !== after?.app.id);
    const end = before === undefined ? 0 : before.top + before.height;
    const wasInSight = end > view.top && end <= view.top + view.height + 1;
    // A box that opens by itself, or that growing rows push down, should keep its buttons on the screen.
    if (after !== undefined && after.top < view.top + view.height)
      if (isNew || (wasInSight && after.top + after.height > end)) this.scrollToBox(after.app);
    if (this.wanted !== undefined) this.showObject(this.wanted);
    keepTabStop(grid);
  }

  /** Returns true if it must be called again. */
  private drawOnce(view: { readonly top: number; readonly width: number; readonly height: number }): boolean {
    const { census, boxes, reasons, packet } = this;
    const lessonNamespace = packet === undefined ? this.lessonNamespace : undefined;
    // A barred line names the policy that is an exercise's fault.
    const calls =
      packet === undefined
        ? census.calls.filter(([, to, barredAt]) => !barredAt || !reasons.quiet.includes(to.namespace))
        : [];
    const isOfLesson = ({ namespace }: App) => namespace === lessonNamespace || this.moreNamespaces.includes(namespace);
    // Who talks with an app of the lesson belongs to the lesson.
    const partners = new Set(calls.flatMap(([from, to]) => (isOfLesson(from) || isOfLesson(to) ? [from, to] : [])));
    const isNow = census === this.live;
    const nodeRows = this.nodeRow !== undefined && boxes.abouts.has(this.nodeRow.id) ? [this.nodeRow] : [];
    const closeUp = this.findCloseUp();
    this.closeUpId = closeUp?.id;
    const only = packet ? appsOfPacket(census, packet.way) : closeUp && [closeUp, ...nodeRows];
    const plan = planRows(census, {
      closeUp,
      width: view.width,
      // Above the stops of a packet, the grid is as high as its rows.
      height: packet === undefined ? view.height + this.whyHeight : window.innerHeight / 3,
      level: this.level,
      before: this.plan?.choice,
      allowsClose: this.allowsClose,
      hasCalls: closeUp === undefined && calls.some(([from, to]) => this.isShown(from) && this.isShown(to)),
      nowMs: Date.now(),
      isShown: (app) => only?.includes(app) ?? this.isShown(app),
      isFolded:
        lessonNamespace === undefined || closeUp !== undefined
          ? undefined
          : (app) => app.kind !== 'Node' && !isOfLesson(app) && !partners.has(app) && app !== this.subject,
      isUnfolded: ({ id }) => this.unfolded.has(id),
      ownRows: packet === undefined ? [...nodeRows, ...(isNow ? reasons.ownRows : [])] : [],
      boxHeight: (app) => (packet === undefined && boxes.abouts.has(app.id) ? this.picture.boxHeight(app) : 0),
    });
    this.plan = plan;
    // Beside a lesson, a node's box opens only on a click: it would push the lesson's rows out of sight.
    const mayOpen = (app: App) => this.isShown(app) && (app.kind !== 'Node' || lessonNamespace === undefined);
    const troubles = isNow ? reasons.troubles.filter(({ app }) => app !== undefined && mayOpen(app)) : [];
    boxes.follow(census, troubles, [...nodeRows, ...reasons.ownRows], plan.level !== 'mark' && plan.level !== 'cell');
    const { columns, left, textWidth } = plan.grid;
    const isWide = view.width >= wideMin;
    const now = [
      census.version,
      columns.length,
      columns[0]?.width,
      left,
      textWidth,
      plan.level,
      closeUp && columns.map(({ nodes }) => nodes),
    ].join();
    if (now !== this.seen) {
      this.version++;
      this.colours.assign(census.apps);
      this.styleLevel(plan);
    }
    this.seen = now;
    const scene = (this.scene = this.sceneOf(plan, calls));
    this.showSummary(isWide, only === undefined ? plan.rows : undefined);
    this.grid.setAttribute('aria-rowcount', String(plan.rows.length + 1));
    this.grid.setAttribute('aria-colcount', String(columns.length + 1));
    // The heads also count the rows that a packet or a close-up hides.
    const shown = only === undefined ? plan.rows.map(({ app }) => app) : census.apps.filter((app) => this.isShown(app));
    const system = census.apps.filter((app) => isSystemApp(app) && !this.isShown(app));
    this.heads.update(scene, podsByNode(shown), podsByNode(system), podsByNode(shown, 'finished'));
    this.empty.hidden = plan.rows.length > 0 || !this.isRunning || packet !== undefined;
    this.tools.update({
      level: plan.level,
      canBeClose: plan.canBeClose,
      closeUpName: closeUp?.name,
      isEmpty: plan.rows.length === 0,
      isWide,
      isList: !this.list.root.hidden,
      hasRequests: isNow && hasRequests(census, plan.rows),
    });
    this.list.update(scene);
    return this.picture.draw(scene, view.top, view.top + view.height);
  }

  private styleLevel({ level, grid }: Plan): void {
    this.headsHeight = headsHeightOf(level, grid);
    this.grid.classList.toggle('up-close', level === 'close');
    this.grid.classList.toggle('one-app', this.closeUpId !== undefined);
    if (level !== 'close') return;
    this.grid.style.setProperty('--width', `${grid.width}px`);
    addStyles(closeStyles);
    this.grid.classList.toggle('low-heads', hasMetersInLine(grid));
    this.grid.style.setProperty('--heads', `${this.headsHeight}px`);
  }

  private sceneOf(plan: Plan, calls: Scene['calls']): Scene {
    const { census, reasons, version, marks, lit, abilities, post } = this;
    const canChange = census === this.live && plan.rows.length > 0;
    return {
      census,
      reasons,
      plan,
      calls,
      failing: findFailingCalls(census, reasons.quiet, this.hiddenFacts.includes('share')),
      hiddenFacts: this.hiddenFacts,
      version,
      marks,
      lit,
      subject: this.about && { ref: this.about, app: this.subject },
      packet: this.packet,
      cpu: (census === this.live && this.cpu) || {},
      open: this.packet === undefined ? this.boxes.abouts : new Map(),
      can: {
        change: canChange,
        break: canChange && abilities.canBreak,
        hurry: canChange && abilities.canHurry,
      },
      post,
      openCloseUp: this.allowsClose ? ({ id }) => this.switchCloseUp(id) : undefined,
      colourOf: (app) => this.colours.of(app),
    };
  }

  /** The hops of a packet need the room, and the boxes of containers cannot hide their number. */
  private get allowsClose(): boolean {
    return this.packet === undefined && !this.hiddenFacts.includes('containers');
  }

  /** The app that is open up close, unless it is gone or can no longer be drawn so. */
  private findCloseUp(): App | undefined {
    if (this.closeUpId === undefined || !this.allowsClose) return undefined;
    const { apps, nodes } = this.census;
    return apps.find((app) => app.id === this.closeUpId && this.isShown(app) && hasCloseDetails([app], nodes));
  }

  /** Opens an app up close, or goes back to all. The focus stays with that app. */
  private switchCloseUp(id: string | undefined): void {
    const focusedId = id ?? this.closeUpId;
    if (id !== undefined) this.fold(id);
    this.change(() => (this.closeUpId = id));
    this.draw();
    this.go({ row: this.plan?.rows.findIndex(({ app }) => app.id === focusedId) ?? -1, column: -1 });
  }

  private isShown(app: App, hasSubjectRow = true): boolean {
    const { showsSystem, hidden } = this.filter;
    const leftovers = this.lessonFilter.showsAll ? undefined : this.leftovers;
    return isAppShown(app, { showsSystem, hidden, leftovers, subject: hasSubjectRow ? this.subject : undefined });
  }

  private isHiddenByLesson(app: App | undefined): boolean {
    return app !== undefined && !this.lessonFilter.showsAll && this.leftovers.has(app.id);
  }

  private findLeftovers(): ReadonlySet<string> {
    const { own } = this.lessonFilter;
    if (own === undefined) return new Set();
    const ids = this.lessonFilter.leftoversIn(this.census);
    const apps = this.census.apps.filter((app) => ids.has(app.id) && !isBuiltInApp(app) && app !== this.subject);
    // The row of a problem has no age.
    const rows = this.reasons.ownRows.filter((row) => row.namespace !== this.lessonNamespace && isLeftover(row, own));
    return new Set([...apps, ...rows].map(({ id }) => id));
  }

  private switchCpu(isOn: boolean): void {
    this.change(() => (this.cpu = isOn ? {} : undefined));
    this.post({ type: 'watchCpu', isOn });
  }

  private showList(isShown: boolean): void {
    this.list.root.hidden = !isShown;
    this.grid.hidden = isShown;
    this.change();
    if (isShown) this.list.root.querySelector('input')?.focus();
  }

  private scrollTo({ id }: App): void {
    const { grid } = this;
    const row = this.plan?.rows.find(({ app }) => app.id === id);
    if (row === undefined) return;
    this.checkedRow.letGo();
    const height = grid.clientHeight - this.headsHeight;
    if (row.top < grid.scrollTop || row.top + row.height > grid.scrollTop + height)
      grid.scrollTop = Math.max(0, row.top - height / 4);
  }

  /** Scrolls down until the box of an app is whole, if it is open. */
  private scrollToBox({ id }: App): void {
    if (!this.boxes.abouts.has(id) || this.packet !== undefined) return;
    this.draw();
    const { grid } = this;
    const row = this.plan?.rows.find(({ app }) => app.id === id);
    if (row !== undefined)
      grid.scrollTop = Math.max(grid.scrollTop, row.top + row.height + this.headsHeight - grid.clientHeight);
  }

  private rowWithBox(): PlannedRow | undefined {
    return this.boxes.abouts.size === 0 ? undefined : this.plan?.rows.find(({ app }) => this.boxes.abouts.has(app.id));
  }

  /** Opens an object's box, or gives its head the focus. */
  private showObject(ref: ObjectRef): void {
    if (ref.kind === 'RaftMember') return this.showView('etcd');
    if (ref.kind === 'Node') {
      this.wanted = undefined;
      const column = this.plan?.grid.columns.findIndex(({ nodes }) => nodes.includes(ref.name)) ?? -1;
      if (column >= 0) this.go({ row: -1, column });
      return void this.explainNode(ref.name);
    }
    const isMeant = (app: App) => app.workloads.some((object) => objectKey(object) === objectKey(ref));
    const app = this.census.appOf(ref) ?? this.reasons.ownRows.find(isMeant);
    if (app === undefined) return;
    this.wanted = undefined;
    this.boxes.open(app, ref.kind === 'Pod' ? (this.census.uidOf(ref) ?? '') : '');
    this.reveal(app);
  }

  /** Opens the box of a node's problem. Returns false if it has none. */
  private explainNode(name: string | undefined): boolean {
    const app = this.census === this.live && this.packet === undefined ? this.reasons.rowOfNode(name) : undefined;
    if (app === undefined) return false;
    this.boxes.open(app, app.id);
    this.reveal(app);
    return true;
  }

  /** Opens the problem of a column's node, or else opens or closes its box. */
  private openHead(column: number): void {
    const name = this.plan?.grid.columns[column]?.nodes[0];
    if (name === undefined || this.explainNode(name)) return;
    const row = ownRowOf({ id: 'node', object: { apiVersion: 'v1', kind: 'Node', name } });
    if (this.nodeRow !== undefined && this.nodeRow.id !== row.id) this.boxes.close(this.nodeRow.id);
    this.nodeRow = row;
    this.boxes.toggle(row, row.id);
    this.reveal(row);
  }

  /** Scrolls to an app, also if the user has hidden it. */
  private reveal(app: App): void {
    const { showsSystem } = this.filter;
    if (app.id !== this.closeUpId && app !== this.nodeRow) this.closeUpId = undefined;
    if (this.isHiddenByLesson(app)) this.lessonFilter.toggle();
    if (!this.isShown(app)) this.filter = { hidden: new Set(), showsSystem: showsSystem || isSystemApp(app) };
    this.change();
    requestAnimationFrame(() => {
      this.scrollTo(app);
      this.scrollToBox(app);
    });
  }

  private go({ row, column }: Place): void {
    const at = this.plan?.rows[row];
    if (at !== undefined) {
      this.scrollTo(at.app);
      this.draw();
    }
    const spot = at === undefined ? this.heads.spot(column) : this.picture.spot(at.app.id, column);
    spot?.focus({ preventScroll: true });
    if (this.closeUpId !== undefined) this.grid.scrollLeft = this.plan?.grid.columns[column - 1]?.x ?? 0;
  }

  /** Opens the box of a cell's first pod, or of the next one if that is open. */
  private openCell({ row, column }: Place): void {
    const { plan, scene, boxes } = this;
    const at = plan?.rows[row];
    if (at === undefined || scene === undefined) return this.openHead(column);
    const head = plan?.grid.columns[column];
    if (head === undefined) return this.openApp(at);
    const pods = podsIn(at, head, scene);
    const next = pods[pods.findIndex(({ item }) => item.uid === boxes.abouts.get(at.app.id)) + 1];
    this.change(() => (next === undefined ? boxes.close(at.app.id) : boxes.open(at.app, next.item.uid)));
  }

  /** Opens an app's box. A row that shows little of its pods then shows more of them. */
  private openApp({ app, shape }: PlannedRow): void {
    const about = app.kind === 'Node' || this.reasons.ofOwnRow(app) !== undefined ? app.id : '';
    if (this.boxes.abouts.get(app.id) === about) this.unfolded.delete(app.id);
    else if (shape.level === 'mark' || shape.level === 'cell') this.unfolded.add(app.id);
    this.change(() => this.boxes.toggle(app, about));
  }

  private openMenu(place: Place): void {
    const app = this.plan?.rows[place.row]?.app;
    if (app === undefined) return this.heads.openMenu(place.column);
    if (!this.boxes.abouts.has(app.id)) this.openCell(place);
    this.draw();
    this.picture.openMenu(app);
  }

  /** Closes the box of a place's row, or the one with the focus, or the first one, or else the close-up. False if none is open. */
  closeBox(place?: Place): boolean {
    const rows = this.grid.hidden || this.packet !== undefined ? [] : (this.plan?.rows ?? []);
    const focused = document.activeElement?.closest<HTMLElement>('.box-row')?.dataset['boxOf'];
    const first = rows.find(({ app }) => this.boxes.abouts.has(app.id));
    if (focused !== undefined) this.picture.spot(focused, -1)?.focus({ preventScroll: true });
    const ids = [rows[place?.row ?? -1]?.app.id, focused, first?.app.id];
    if (ids.some((id) => id !== undefined && this.fold(id))) return true;
    if (this.closeUpId === undefined || this.grid.hidden) return false;
    this.switchCloseUp(undefined);
    return true;
  }

  /** Closes what the user has opened, because a lesson has come to another step. */
  closeOldBoxes(): void {
    this.closeUpId = undefined;
    this.unfolded.clear();
    this.change(() => this.boxes.closeChosen());
  }

  private listen(): void {
    const { grid } = this;
    listenToKeys(grid, {
      plan: () => this.plan,
      go: (place) => this.go(place),
      open: (place) => this.openCell(place),
      openMenu: (place) => this.openMenu(place),
      openCloseUp: (place) => {
        const row = this.plan?.rows[place.row];
        if (row && this.scene && offersCloseUp(row, this.scene)) this.switchCloseUp(row.app.id);
      },
      close: (place) => this.closeBox(place),
    });
    grid.addEventListener('click', (event) => this.click(event));
    grid.addEventListener('contextmenu', ({ target }) =>
      prepareContextMenu(grid, target, this.census === this.live ? this.scene : undefined),
    );
    grid.addEventListener('focusin', () => keepTabStop(grid));
    grid.addEventListener('scroll', () => this.requestFrame(), { passive: true });
    new ResizeObserver(() => this.requestFrame()).observe(grid);
    new ResizeObserver(([page]) => {
      this.pageWidth = page?.contentRect.width ?? 0;
      this.requestFrame();
    }).observe(document.documentElement);
    setInterval(() => {
      if (this.scene === undefined || this.census !== this.live) return;
      this.requests.step(grid.hidden ? [] : this.picture.drawn, this.scene);
    }, requestStepMs);
  }

  /** Returns false if nothing was open. */
  private fold(id: string): boolean {
    const isOpen = this.unfolded.delete(id) || this.boxes.abouts.has(id);
    if (isOpen) this.change(() => this.boxes.close(id));
    return isOpen;
  }

  private click({ target }: MouseEvent): void {
    const { plan } = this;
    if (!(target instanceof Element) || plan === undefined) return;
    if (target instanceof HTMLElement && target.matches('.close-box')) {
      target.focus(); // Safari does not focus a clicked button
      return void this.closeBox();
    }
    const head = target.closest<HTMLElement>('.head');
    if (head !== null && target.closest('button') === null) return this.openHead(Number(head.dataset['column']));
    const id = target.closest<HTMLElement>('.row')?.dataset['app'];
    const row = plan.rows.findIndex(({ app }) => app.id === id);
    const app = plan.rows[row]?.app;
    if (app === undefined) return;
    if (target.closest('.open-close-up') !== null) return this.switchCloseUp(app.id);
    const pod = target.closest<HTMLElement>('.pod')?.dataset['pod'];
    if (pod !== undefined) this.change(() => this.boxes.toggle(app, pod));
    else if (target.closest('[role=rowheader], .missing, .service') !== null) this.openCell({ row, column: -1 });
    // A row of cells unfolds in place. A click on a free place folds it again.
    else if (target instanceof HTMLCanvasElement) this.change(() => this.unfolded.add(app.id));
    else if (plan.level === 'cell') this.fold(app.id);
    if (target.closest('.box') === null) this.scrollToBox(app);
  }
}

/** The apps that send and get a packet. */
const appsOfPacket = (census: Census, { from, to, destination }: ShownPacket['way']): readonly (App | undefined)[] =>
  [from, to, destination].map(({ service, pod = '', namespace = '' }) =>
    census.appOf({ kind: service === undefined ? 'Pod' : 'Service', namespace, name: service ?? pod }),
  );
