import type { SchedulingDecision } from '../../kubernetes/api/index.ts';
import type { Listing, GraphItem, Replay } from '../graph/index.ts';

/** A mark or a step on the time line. */
export interface GraphMoment {
  readonly revision: string;
  readonly timeMs: number;
  /** start: no older revision can be shown. progress: pods came, went or became ready. */
  readonly type: 'start' | 'change' | 'trouble' | 'progress';
  readonly readyPods: number;
  /** What happened, in the user's language. '' for start and for the progress of pods. */
  readonly text: string;
  /** For a change: the command that made it, and its object, such as `deployments/web`. */
  readonly command?: string | undefined;
  readonly object?: string | undefined;
  /** The object is a pod or a workload. */
  readonly makesPods?: boolean;
}

/** Moments of the cluster's past, oldest first. */
export interface GraphMoments {
  readonly type: 'moments';
  /** True: the panel forgets the others first. */
  readonly reset: boolean;
  readonly moments: readonly GraphMoment[];
}

/**
 * Objects as they were at a revision, at most graphBatchMax, or why they can't be shown, in the user's language. The
 * panel shows them when it has the last batch.
 */
export interface GraphPast {
  readonly type: 'past';
  readonly revision: string;
  /** True: the panel forgets the batches before this one first. */
  readonly reset: boolean;
  readonly items: readonly GraphItem[];
  readonly more: boolean;
  readonly problem?: string;
  /** In the last batch, if the tab *Objects* is open. */
  readonly listing?: Listing | undefined;
}

/** An object as it was at a revision. */
export interface PastObject {
  /** '' for the core group. */
  readonly group: string;
  readonly resource: string;
  readonly namespace?: string;
  readonly name: string;
  readonly revision: string;
}

/** A stop of a request. All texts are in the user's language. */
export interface GraphStop {
  readonly id: string;
  /** Milliseconds after the request's start. */
  readonly atMs: number;
  /** False for what happens inside the API server. */
  readonly isOutside: boolean;
  readonly title: string;
  readonly line: string;
  readonly heading: string;
  readonly text: string;
  readonly object?: PastObject;
  readonly code?: readonly { readonly text: string; readonly isNew?: true }[];
  readonly decision?: SchedulingDecision;
}

/** Where the time of a request went. */
export interface GraphPhase {
  readonly label: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly isControlPlane?: true;
}

/** What one request set off. */
export interface GraphStory {
  readonly type: 'story';
  readonly revision: string;
  /** The request is about a covered object. */
  readonly isCovered?: true;
  /** Absent if the cluster has forgotten the request, or if it is covered. */
  readonly story?: {
    readonly command: string;
    readonly summary: string;
    readonly phases: readonly GraphPhase[];
    readonly stops: readonly GraphStop[];
    /** The sentence for the moment when the sender got its answer, and when that was. */
    readonly answered: string;
    readonly answeredMs: number;
  };
}

/** What the user's latest command set off, for the view *Inside*. It is sent again when it has grown. */
export interface GraphReplay {
  readonly type: 'replay';
  /** Undefined: the cluster remembers no command of the user. */
  readonly replay: Replay | undefined;
  /** True if the command has just happened. */
  readonly isFresh: boolean;
}
