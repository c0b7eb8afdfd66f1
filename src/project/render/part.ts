import type { ChartSource, ProjectSource } from '../../formats/messages/index.ts';
import type { JsonObject } from '../../kubernetes/api/index.ts';
import type { Drafted } from '../release/draft-release.ts';
import type { PreparedRelease } from '../release/prepare-release.ts';
import type { Rendering } from '../sources/rendering.ts';
import type { RecordedReads } from '../files/recorded-reads.ts';

/** One source of a run, rendered. */
export interface Part {
  readonly source: ProjectSource & { readonly namespace: string };
  /** What later sources can count on: all objects, or of a chart its definitions. */
  readonly objects: readonly JsonObject[];
  /** At least those objects that have containers, and the autoscalers. */
  readonly workloads: readonly JsonObject[];
  /** All that a run may write of it. Of a chart, that is its objects, and the hooks of an install or an upgrade. */
  sentObjects(): readonly JsonObject[];
  /** For origins. */
  rendering(): Promise<Rendering>;
  /** Only for a chart. */
  readonly chart?: ChartState;
}

/** A chart's next revision. It moves on when a run has written it. */
export interface ChartState {
  readonly source: ChartSource & { readonly namespace: string };
  drafted: Drafted;
  /** Tells whether somebody else has changed the release since. */
  stamp: string;
  /** The last preparation of `drafted`. */
  prepared?: PreparedRelease | undefined;
}

/** A part, with what it was made of. */
export interface KnownRendering {
  readonly part: Part;
  readonly reads: RecordedReads;
  /** A chart may look up the objects of these. */
  readonly earlier: readonly Part[];
}
