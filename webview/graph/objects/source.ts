import { type Box, type DiagramOptions, type Frame, type Census, withLabels } from '../../../src/editor/graph/index.ts';
import type { Cover, TypedSelector } from '../../../src/editor/protocol/index.ts';
import type { BoxContent } from '../box/box-content.ts';
import type { EventWatch } from '../box/event-watch.ts';
import type { Wording } from './words.ts';

/** What a lesson speaks of, by the keys of objects. */
export interface Pointing {
  /** Other namespaces are folded. */
  readonly namespace?: string | undefined;
  /** Those of the objects below. They are open too. */
  readonly namespaces: readonly string[];
  readonly marks: ReadonlyMap<string, number>;
  /** These stand out. */
  readonly lit: ReadonlySet<string>;
  /** These never go into a stack, and stay after they were deleted if they have a mark. */
  readonly pinned: ReadonlySet<string>;
  /** This is kept in sight. */
  readonly about?: string | undefined;
  /** What the step declares as its subject. */
  readonly subject?: string | undefined;
  readonly step?: string | undefined;
}

/** No lesson is open. */
export const pointingNowhere: Pointing = { namespaces: [], marks: new Map(), lit: new Set(), pinned: new Set() };

/** Where a picture comes from: a cluster or a file. */
export interface DiagramSource extends Wording, Pick<DiagramOptions, 'isListed' | 'lesson' | 'calls'> {
  readonly census: Census;
  readonly point: Pointing;
  readonly covers?: readonly Cover[];
  /** The picture is about labels. */
  readonly showsLabels?: boolean | undefined;
  readonly typedSelector?: TypedSelector | undefined;
  /** Sentences above the picture, about what it lacks. */
  readonly notices: readonly string[];
  /** Shown while there is no box. */
  readonly emptyText: string;
  /** False in the past. */
  readonly canChange: boolean;
  /** Missing for a file, and in the past. */
  readonly events?: EventWatch | undefined;
  /** What the user can do with the object of a box. */
  actionsOf(box: Box): Pick<BoxContent, 'buttons' | 'links'>;
  /** The *Why?* of a box. */
  whyOf(box: Box): BoxContent | undefined;
  /** The user has clicked a box. For one without an object, this gets the box that names it. */
  chosen?(box: Box): void;
  /** The user has opened this box's app from the overview. The focus must stay, so that Escape goes back. */
  unfolded?(box: Box): void;
  /** What tells VS Code which menu a right-click on a box opens. */
  menuOf?(box: Box): string | undefined;
  save(svg: string): void;
}

/** Adds labels and selectors to a picture that is about them. */
export function withShownLabels(frame: Frame, { showsLabels, typedSelector }: DiagramSource): Frame {
  if (!showsLabels) return frame;
  const isSearched = (typedSelector?.namespace ?? frame.namespace) === frame.namespace;
  return withLabels(frame, isSearched ? typedSelector?.requirements : undefined);
}
