import {
  buildOverview,
  type Frame,
  hasBox,
  keyOfObject,
  type Layout,
  layOutOverview,
  type Overview,
  type OverviewLayout,
  unfoldNode,
} from '../../../src/editor/graph/index.ts';
import type { DiagramSource } from '../objects/source.ts';
import { type OverviewWording, sizeOfNode } from './overview-words.ts';

/** With fewer apps, the detailed picture says more. */
const appsMin = 4;
/** No pane is high enough for the details of more apps, so they need not be laid out to know. */
const fittingAppsMax = 40;
/** The overview leaves this free, because a footer with a long legend has more lines. */
const spareHeight = 36;

/** What a pane draws: the overview, or else details. */
export type Drawing = (
  | { readonly overview: OverviewLayout; readonly wording: OverviewWording; readonly details?: undefined }
  | { readonly details: Layout; readonly overview?: undefined }
) & {
  /** The name of the app that is unfolded. */
  readonly unfoldedName?: string | undefined;
  readonly offersOverview: boolean;
};

/** Decides between the overview, one unfolded app and all objects, and keeps what the user has chosen. */
export class OverviewChoice {
  /** undecided: all objects, until they no longer fit. An overview stays, so that a rollout does not switch back and forth. */
  private mode: 'undecided' | 'overview' | 'all' = 'undecided';
  /** The key of the unfolded box, or of any object in it. */
  private unfolded: string | undefined;
  /** The key of the box that was unfolded last. */
  returnsTo: string | undefined;

  /** Unfolds the app that has this object, if the next picture would be the overview. */
  unfold(key: string): void {
    this.unfolded = key;
  }

  /** Goes back to the overview. */
  fold(): void {
    this.mode = 'overview';
    this.unfolded = undefined;
  }

  showAll(): void {
    this.mode = 'all';
    this.returnsTo = undefined;
  }

  /** Call this when the user works in the detailed picture, so that it is not taken away. */
  keepDetails(): void {
    if (this.mode === 'undecided') this.mode = 'all';
  }

  /** Lays out what is to be drawn in a pane of this size. */
  draw(
    frames: readonly Frame[],
    source: DiagramSource,
    { width, height }: Pick<Layout, 'width' | 'height'>,
    layOutDetails: (frames: readonly Frame[]) => Layout,
  ): Drawing {
    const isBesideLesson = source.point.step !== undefined || source.point.namespace !== undefined;
    const overview = isBesideLesson ? undefined : buildOverview(withShownCalls(frames, source), source.census, source);
    const appCount = overview?.nodes.filter(({ type }) => type === 'app').length ?? 0;
    if (overview === undefined || appCount < appsMin) {
      this.unfolded = undefined;
      return { details: layOutDetails(frames), offersOverview: false };
    }

    if (this.mode === 'all' || (this.mode === 'undecided' && appCount <= fittingAppsMax)) {
      const details = layOutDetails(frames);
      if (this.mode === 'all' || details.height <= height) return { details, offersOverview: true };
    }
    this.mode = 'overview';
    return this.drawUnfolded(frames, overview, source, layOutDetails) ?? drawOverview(overview, source, width, height);
  }

  private drawUnfolded(
    frames: readonly Frame[],
    overview: Overview,
    source: DiagramSource,
    layOutDetails: (frames: readonly Frame[]) => Layout,
  ): Drawing | undefined {
    const { unfolded } = this;
    if (unfolded === undefined) return undefined;
    const node = overview.nodes.find(({ boxes }) =>
      boxes.some(({ key, items }) => key === unfolded || items.some((item) => keyOfObject(item) === unfolded)),
    );
    // An object of no app, such as a ConfigMap that the user has chosen in the tree.
    const chosen = source.census.get(unfolded);
    if (node === undefined && chosen && hasBox(chosen.item))
      return { details: layOutDetails(frames), offersOverview: true };
    this.unfolded = node?.key;
    if (node === undefined) return undefined;
    this.returnsTo = node.key;
    return {
      details: layOutDetails(unfoldNode(frames, overview, node)),
      unfoldedName: node.main?.name,
      offersOverview: true,
    };
  }
}

function drawOverview(overview: Overview, source: DiagramSource, width: number, height: number): Drawing {
  const namespaces = new Set(overview.nodes.flatMap(({ main }) => main?.namespace ?? []));
  const wording = { ...source, showsNamespaces: namespaces.size > 1 };
  return {
    overview: layOutOverview(overview, width, (node) => sizeOfNode(node, wording), height - spareHeight),
    wording,
    offersOverview: true,
  };
}

/** The calls of the past are not recorded. */
const withShownCalls = (frames: readonly Frame[], { canChange }: DiagramSource): readonly Frame[] =>
  canChange
    ? frames
    : frames.map((frame) => ({ ...frame, lines: frame.lines.filter(({ relation }) => relation !== 'calls') }));
