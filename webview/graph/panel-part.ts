import type { GraphItem } from '../../src/editor/graph/index.ts';
import type { GraphHostMessage, GraphPanelMessage } from '../../src/editor/protocol/index.ts';
import type { ShownPacket } from './scene.ts';
import type { View } from './tabs.ts';

/** What a part of the panel gets. */
export interface PanelContext {
  post(message: GraphPanelMessage): void;
  /** Opens a tab. */
  show(view: View): void;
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
}
