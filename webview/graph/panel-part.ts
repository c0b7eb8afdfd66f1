import type { Census, GraphItem } from '../../src/editor/graph/index.ts';
import type { GraphHostMessage, GraphPanelMessage, GraphView } from '../../src/editor/protocol/index.ts';
import type { LessonFilter } from './lesson-filter.ts';
import type { ShownPacket } from './scene.ts';

/** What a part of the panel gets. */
export interface PanelContext {
  post(message: GraphPanelMessage): void;
  /** Opens a tab. */
  show(view: GraphView): void;
  /**
   * Shows other objects instead of the cluster as it is now, e.g. from the past, with one sentence above them. Nothing
   * can be changed then. undefined goes back to now.
   */
  showPast(past: ShownPast | undefined): void;
  /** Draws the way of a packet, and hides the rows that it does not touch. undefined shows all again. */
  showPacket(packet: ShownPacket | undefined): void;
  /** Finds a pod of the cluster as it is now. */
  uidOfPod(pod: { readonly namespace: string; readonly name: string }): string | undefined;
}

/** Objects from the past. */
export interface ShownPast {
  readonly revision: string;
  readonly items: readonly GraphItem[];
  readonly sentence: string;
  /** The user wants to go back to now. */
  back(): void;
  /** The user wants the cluster to be like this. */
  restore(): void;
}

/** A part of the panel with a module of its own. */
export interface PanelPart {
  readonly root: HTMLElement;
  /** Gets every message from the extension, after the graph. */
  receive(message: GraphHostMessage): void;
  /** Gets keys that the graph does not use: `,`, `.`, space and Escape. Returns true if it has used the key. */
  key?(key: string): boolean;
  /** A lesson opens a tab. The part takes back what would cover it: the past, or a packet. */
  reset?(): void;
  /** A lesson has come to another step. The part closes the details that the user has opened. */
  leaveStep?(): void;
}

/** What the views *Objects* and *Inside* get. */
export interface ViewContext extends PanelContext {
  readonly lessonFilter: LessonFilter;
  /** The objects of the moment that the time line shows. Messages of the type `objects` have changed it already. */
  census(): Census;
  /** The revision that the time line shows. Undefined: now. */
  pastRevision(): string | undefined;
}

/** A view that fills its tab. */
export interface ViewPart extends Omit<PanelPart, 'root'> {
  /** A closed view asks for nothing and draws nothing. */
  setOpen(isOpen: boolean): void;
  /** The time line shows another moment, or now again. */
  showPast?(): void;
}

/** Creates a view, closed, in an empty element. */
export type ViewFactory = (root: HTMLElement, context: ViewContext) => ViewPart;
