import { type App, isSystemApp, type PlannedRow } from '../../src/editor/graph/index.ts';
import type { ObjectRef } from '../../src/editor/protocol/index.ts';
import { chooseRows } from './choose-rows.ts';
import { offersCloseUp } from './close/close-up.ts';
import { prepareContextMenu } from './context-menu.ts';
import { keepTabStop, listenToKeys, type Place } from './grid-keys.ts';
import type { Heads } from './nodes/heads.ts';
import { objectKey } from './object-key.ts';
import type { PanelContext } from './panel-part.ts';
import { ownRowOf } from './reasons.ts';
import type { Picture } from './rows/picture.ts';
import type { Scene } from './scene.ts';
import { podsIn } from './screen-reader-texts.ts';
import type { GraphState } from './state.ts';

/** What the stage can ask of its page. */
export interface StageContext extends Pick<PanelContext, 'post' | 'show'> {
  /** Shows an object in the tab that has it. */
  select(ref: ObjectRef): void;
  /** Switches *Show all* on or off, in all tabs. */
  toggleLeftovers(): void;
}

/** The drawn grid, as its input uses it. */
export interface DrawnGrid {
  readonly grid: HTMLElement;
  readonly heads: Heads;
  readonly picture: Picture;
  /** What was drawn last. */
  readonly scene: Scene | undefined;
  /** Draws all rows again in the next frame. */
  change(): void;
  /** Draws at once. */
  draw(): void;
  scrollTo(app: App): void;
  /** Scrolls down until the box of an app is whole, if it is open. */
  scrollToBox(app: App): void;
}

/** What clicks and keys do in the tab *Apps*. They change the state, and this class keeps none of its own. */
export class GridInput {
  private readonly state: GraphState;
  private readonly stage: DrawnGrid;
  private readonly context: StageContext;

  /** Begins to listen to the grid. */
  constructor(state: GraphState, stage: DrawnGrid, context: StageContext) {
    this.state = state;
    this.stage = stage;
    this.context = context;

    const { grid } = stage;
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      grid.addEventListener(type, () => (state.step.followsSubject = false), { passive: true });
    listenToKeys(grid, {
      plan: () => stage.scene?.plan,
      go: (place) => this.go(place),
      open: (place) => {
        this.openCell(place);
        const row = this.rows[place.row];
        if (row !== undefined) stage.scrollToBox(row.app);
      },
      openMenu: (place) => this.openMenu(place),
      openCloseUp: (place) => {
        const row = this.rows[place.row];
        if (row && stage.scene && offersCloseUp(row, stage.scene)) this.switchCloseUp(row.app.id);
      },
      close: (place) => this.closeBox(place),
    });
    grid.addEventListener('click', (event) => this.click(event));
    grid.addEventListener('contextmenu', ({ target }) =>
      prepareContextMenu(grid, target, state.isNow ? stage.scene : undefined),
    );
    grid.addEventListener('focusin', () => keepTabStop(grid));
  }

  /** Opens the next problem, in the tab that has it. */
  showNextProblem(): void {
    const { state, stage, context } = this;
    if (stage.grid.hidden) {
      context.show('apps');
      stage.draw();
    }
    const { isHiddenByLesson } = chooseRows(state);
    const next = state.step.boxes.next(state.lab.reasons.troubles.filter(({ app }) => !isHiddenByLesson(app)));
    if (next === undefined) return;
    if (next.app === undefined) context.select(next.reason.object);
    else this.reveal(next.app);
  }

  /** Opens an object's box, or gives its head the focus. Returns false if the object is not there yet. */
  showObject(ref: ObjectRef): boolean {
    const { census, lab, step } = this.state;
    if (ref.kind === 'Node') {
      const column = this.columns.findIndex(({ nodes }) => nodes.includes(ref.name));
      if (column >= 0) this.go({ row: -1, column });
      this.explainNode(ref.name);
      return true;
    }
    const isMeant = (app: App) => app.workloads.some((object) => objectKey(object) === objectKey(ref));
    const app = census.appOf(ref) ?? lab.reasons.ownRows.find(isMeant);
    if (app === undefined) return false;
    step.boxes.open(app, ref.kind === 'Pod' ? (census.uidOf(ref) ?? '') : '');
    this.reveal(app);
    return true;
  }

  /** Opens an app up close, or goes back to all. The focus stays with that app. */
  switchCloseUp(id: string | undefined): void {
    const { step } = this.state;
    const focusedId = id ?? step.closeUpId;
    if (id !== undefined) this.fold(id);
    step.closeUpId = id;
    this.stage.change();
    this.stage.draw();
    this.go({ row: this.rows.findIndex(({ app }) => app.id === focusedId), column: -1 });
  }

  /**
   * Closes the box of a place's row, or the one with the focus, or the first one, or else the close-up. Returns false
   * if none is open.
   */
  closeBox(place?: Place): boolean {
    const { lesson, step } = this.state;
    const { grid, picture } = this.stage;
    const rows = grid.hidden || lesson.packet !== undefined ? [] : this.rows;
    const focused = document.activeElement?.closest<HTMLElement>('.box-row')?.dataset['boxOf'];
    const first = rows.find(({ app }) => step.boxes.abouts.has(app.id));
    if (focused !== undefined) picture.spot(focused, -1)?.focus({ preventScroll: true });
    const ids = [rows[place?.row ?? -1]?.app.id, focused, first?.app.id];
    if (ids.some((id) => id !== undefined && this.fold(id))) return true;
    if (step.closeUpId === undefined || grid.hidden) return false;
    this.switchCloseUp(undefined);
    return true;
  }

  private get rows(): readonly PlannedRow[] {
    return this.stage.scene?.plan.rows ?? [];
  }

  private get columns(): Scene['plan']['grid']['columns'] {
    return this.stage.scene?.plan.grid.columns ?? [];
  }

  private click({ target }: MouseEvent): void {
    const { stage } = this;
    const { step } = this.state;
    if (!(target instanceof Element) || stage.scene === undefined) return;
    if (target instanceof HTMLElement && target.matches('.close-box')) {
      target.focus(); // Safari does not focus a clicked button
      this.closeBox();
      return;
    }
    const head = target.closest<HTMLElement>('.head');
    if (head !== null && target.closest('button') === null) return this.openHead(Number(head.dataset['column']));

    const id = target.closest<HTMLElement>('.row')?.dataset['app'];
    const row = this.rows.findIndex(({ app }) => app.id === id);
    const app = this.rows[row]?.app;
    if (app === undefined) return;
    if (target.closest('.open-close-up') !== null) return this.switchCloseUp(app.id);
    const pod = target.closest<HTMLElement>('.pod')?.dataset['pod'];
    if (pod !== undefined) {
      step.boxes.toggle(app, pod);
      stage.change();
    } else if (target.closest('[role=rowheader], .missing, .service') !== null) this.openCell({ row, column: -1 });
    else if (target instanceof HTMLCanvasElement) {
      // A row of cells unfolds in place. A click on a free place folds it again.
      step.unfolded.add(app.id);
      stage.change();
    } else if (stage.scene.plan.level === 'cell') this.fold(app.id);
    if (target.closest('.box') === null) stage.scrollToBox(app);
  }

  /** Moves the focus to a place, and scrolls it into view. */
  private go({ row, column }: Place): void {
    const { stage } = this;
    const at = this.rows[row];
    if (at !== undefined) {
      stage.scrollTo(at.app);
      stage.draw();
    }
    const spot = at === undefined ? stage.heads.spot(column) : stage.picture.spot(at.app.id, column);
    spot?.focus({ preventScroll: true });
    if (this.state.step.closeUpId !== undefined) stage.grid.scrollLeft = this.columns[column - 1]?.x ?? 0;
  }

  /** Opens the box of a cell's first pod, or of the next one if that is open. */
  private openCell({ row, column }: Place): void {
    const { scene } = this.stage;
    const { boxes } = this.state.step;
    const at = this.rows[row];
    if (at === undefined || scene === undefined) return this.openHead(column);
    const head = this.columns[column];
    if (head === undefined) return this.openApp(at);
    const pods = podsIn(at, head, scene);
    const next = pods[pods.findIndex(({ item }) => item.uid === boxes.abouts.get(at.app.id)) + 1];
    if (next === undefined) boxes.close(at.app.id);
    else boxes.open(at.app, next.item.uid);
    this.stage.change();
  }

  /** Opens an app's box. A row that shows little of its pods then shows more of them. */
  private openApp({ app, shape }: PlannedRow): void {
    const { boxes, unfolded } = this.state.step;
    const about = app.kind === 'Node' || this.state.lab.reasons.ofOwnRow(app) !== undefined ? app.id : '';
    if (boxes.abouts.get(app.id) === about) unfolded.delete(app.id);
    else if (shape.level === 'mark' || shape.level === 'cell') unfolded.add(app.id);
    boxes.toggle(app, about);
    this.stage.change();
  }

  /** Opens the problem of a column's node, or else opens or closes its box. */
  private openHead(column: number): void {
    const { step } = this.state;
    const name = this.columns[column]?.nodes[0];
    if (name === undefined || this.explainNode(name)) return;
    const row = ownRowOf({ id: 'node', object: { apiVersion: 'v1', kind: 'Node', name } });
    if (step.nodeRow !== undefined && step.nodeRow.id !== row.id) step.boxes.close(step.nodeRow.id);
    step.nodeRow = row;
    step.boxes.toggle(row, row.id);
    this.reveal(row);
  }

  /** Opens the box of a node's problem. Returns false if it has none. */
  private explainNode(name: string): boolean {
    const { lab, lesson, step, isNow } = this.state;
    const app = isNow && lesson.packet === undefined ? lab.reasons.rowOfNode(name) : undefined;
    if (app === undefined) return false;
    step.boxes.open(app, app.id);
    this.reveal(app);
    return true;
  }

  private openMenu(place: Place): void {
    const { stage } = this;
    const app = this.rows[place.row]?.app;
    if (app === undefined) return stage.heads.openMenu(place.column);
    if (!this.state.step.boxes.abouts.has(app.id)) this.openCell(place);
    stage.scrollToBox(app);
    stage.draw();
    stage.picture.openMenu(app);
  }

  /** Scrolls to an app, also if the user has hidden it. */
  private reveal(app: App): void {
    const { state, stage } = this;
    const { lab, step } = state;
    if (app.id !== step.closeUpId && app !== step.nodeRow) step.closeUpId = undefined;
    if (chooseRows(state).isHiddenByLesson(app)) this.context.toggleLeftovers();
    if (!chooseRows(state).passesFilters(app))
      lab.filter = { hidden: new Set(), showsSystem: lab.filter.showsSystem || isSystemApp(app) };
    stage.change();
    requestAnimationFrame(() => {
      stage.scrollTo(app);
      stage.scrollToBox(app);
    });
  }

  /** Closes an app's box, and folds its row. Returns false if nothing was open. */
  private fold(id: string): boolean {
    const { boxes, unfolded } = this.state.step;
    if (!unfolded.delete(id) && !boxes.abouts.has(id)) return false;
    boxes.close(id);
    this.stage.change();
    return true;
  }
}
