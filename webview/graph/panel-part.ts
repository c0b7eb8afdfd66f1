import type { App, Census, Listing, GraphItem } from '../../src/editor/graph/index.ts';
import type { Cover, GraphHostMessage, GraphPanelMessage, GraphView } from '../../src/editor/protocol/index.ts';
import type { EventWatch } from './box/event-watch.ts';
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
  readonly listing: Listing | undefined;
  readonly sentence: string;
  /** The user wants to go back to now. */
  back(): void;
  /** The user wants the cluster to be like this. */
  restore(): void;
}

/** A part of the panel with a module of its own. Each lab gets new parts, so their fields last no longer than a lab. */
export interface PanelPart {
  readonly root: HTMLElement;
  /** Gets every message from the extension, after the graph. */
  receive(message: GraphHostMessage): void;
  /** Gets keys that the graph does not use: `,`, `.`, space and Escape. Returns true if it has used the key. */
  key?(key: string): boolean;
  /** A lesson opens a tab, or ends. The part takes back what would cover a tab: the past, or a packet. */
  reset?(): void;
  /** The step has ended, perhaps with its lesson. The part replaces its record of the step. */
  leaveStep?(): void;
  /** The lesson has ended, or the time without one. The part replaces its record of the lesson. */
  leaveLesson?(): void;
  /** The lab or the language changes, and a new part takes the place of this one. It stops its timers. */
  dispose?(): void;
}

/** A part that fills a tab. It is created closed, and is closed again before it is disposed. */
export interface TabPart extends PanelPart {
  /** A closed tab asks for nothing and draws nothing. */
  setOpen(isOpen: boolean): void;
  /** The time line shows another moment, or now again. */
  showPast?(): void;
  /** The user has switched *Show all* on or off. */
  showFilter?(): void;
}

/** What a tab gets. */
export interface ViewContext extends PanelContext {
  /** The filter of the open lesson. */
  lessonFilter(): LessonFilter;
  covers(): readonly Cover[];
  readonly events: EventWatch;
  isCovered(app: App): boolean;
  /** The ids of the apps that the lesson's filter leaves out. */
  hiddenApps(): ReadonlySet<string>;
  /** The objects of the moment that the time line shows. Messages of the type `objects` have changed it already. */
  census(): Census;
  /** The revision that the time line shows. Undefined: now. */
  pastRevision(): string | undefined;
}

/** The content of a tab that is created when it is first opened. */
export type ViewPart = Omit<TabPart, 'root'>;

/** Creates a view, closed, in an empty element. */
export type ViewFactory = (root: HTMLElement, context: ViewContext) => ViewPart;
