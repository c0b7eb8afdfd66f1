import type { App, Census, FailingCall, Plan, PodUsage, Workload } from '../../src/editor/graph/index.ts';
import type { GraphPacket, GraphPanelMessage, ObjectRef } from '../../src/editor/protocol/index.ts';
import type { EventWatch } from './box/event-watch.ts';
import type { Reasons } from './reasons.ts';

/** What all parts of the picture share: the cluster, and what the user looks at. */
export interface Scene {
  readonly census: Census;
  readonly reasons: Reasons;
  readonly plan: Plan;
  /** Which app calls which other one. */
  readonly calls: Census['calls'];
  /** The calls that fail now, by the id of the called app. */
  readonly failing: ReadonlyMap<string, readonly FailingCall[]>;
  /** Grows with each change that concerns all rows. */
  readonly version: number;
  /** The numbers of a lesson's text, by kind/namespace/name. */
  readonly marks: ReadonlyMap<string, number>;
  /** What the user points at in a lesson's text, by kind/namespace/name. */
  readonly lit: ReadonlySet<string>;
  /** What a lesson's step is about, and the app that shows it. */
  readonly subject: { readonly ref: ObjectRef; readonly app: App | undefined } | undefined;
  /** The pod whose box is open, by app; '' for the box of the app itself. */
  readonly open: ReadonlyMap<string, string>;
  readonly packet: ShownPacket | undefined;
  /** Empty unless it is switched on, and in the past. */
  readonly cpu: PodUsage;
  /** Undefined in the past. */
  readonly events: EventWatch | undefined;
  /** What the user may do now. Nothing can be changed in the past. */
  readonly can: Abilities;
  readonly post: (message: GraphPanelMessage) => void;
  /** Shows one app alone, at the close level. Undefined while that level is not allowed. */
  readonly openCloseUp: ((app: App) => void) | undefined;
  /** Of the app, or of one workload in its row. */
  colourOf(app: App, workload?: Workload): number;
  isCovered(app: App): boolean;
}

/** The packet that the user follows, and the stop at which it is. */
export interface ShownPacket {
  readonly way: GraphPacket;
  readonly stop: number;
}

export interface Abilities {
  readonly change: boolean;
  readonly break: boolean;
  readonly hurry: boolean;
}
