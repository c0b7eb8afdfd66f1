import type { Message } from '../../../base/index.ts';

/** A part of the diagram that is there once. */
export type ClusterPart = 'client' | 'api' | 'etcd' | 'controllers' | 'scheduler';
/** A part that each node has. */
export type NodePart = 'kubelet' | 'runtime' | 'proxy';
/** Names a part of the diagram. The node `*` stands for all nodes. */
export type PartId = ClusterPart | `${NodePart}/${string}`;

/** The API server's checks, in their order. Admission includes validation. */
export const apiChecks = ['authentication', 'authorization', 'admission'] as const;
export type ApiCheck = (typeof apiChecks)[number];

/** How far a pod has come. reported: the kubelet has told its state. */
export type PodPhase = 'created' | 'bound' | 'started' | 'reported' | 'ending' | 'removed';

/** A pod that a replay creates or deletes. */
export interface ReplayPod {
  readonly namespace: string;
  readonly name: string;
  /** False: it was there before the request. */
  readonly isNew: boolean;
  readonly node?: string;
  /** Each phase, with the index of the step that begins it. In the order of the steps. */
  readonly phases: readonly (readonly [step: number, phase: PodPhase])[];
}

/** One sentence of a replay, with what the diagram shows for it. */
export interface ReplayStep {
  /** Stays the same while the replay grows. */
  readonly id: string;
  /** Milliseconds after the start of the first request. */
  readonly atMs: number;
  readonly sentence: Message;
  /** The API server's own words for a refusal. */
  readonly error?: string;
  /** The ways of the requests and notifications, part by part. */
  readonly routes: readonly (readonly PartId[])[];
  /** What parts say about themselves from this step on. */
  readonly notes: readonly (readonly [part: PartId, note: Message])[];
  /** How many checks the request has passed, and whether the next one has refused it. */
  readonly checks?: { readonly passed: number; readonly isRefused: boolean };
  readonly isTrouble?: true;
  /** It only clears away pods that new ones have replaced. */
  readonly isAftermath?: true;
  /** The scheduler's choice, and the revision under which the tab *Request* explains it. */
  readonly choice?: { readonly node: string; readonly revision: string };
}

/** What a user's command set off, in steps for the view *Inside*. */
export interface Replay {
  /** Names the first request. Stays the same while the replay grows. */
  readonly id: string;
  /** The commands or buttons that sent its requests. */
  readonly origins: readonly Message[];
  readonly isKubectl: boolean;
  /** When the first request arrived, in RFC 3339 and whole seconds, like the `createdAt` of a pod. */
  readonly startedAt: string;
  readonly steps: readonly ReplayStep[];
  readonly pods: readonly ReplayPod[];
}

/** A step of a replay that is on the screen. */
export interface ReplayFrame {
  readonly replay: Replay;
  readonly index: number;
}

/** The phase of a pod at a step. Undefined: the replay has not touched it yet. */
export function phaseAt({ phases }: ReplayPod, index: number): PodPhase | undefined {
  return phases.findLast(([step]) => step <= index)?.[1];
}

/** Expands the node `*` in the last part of a route or in the part of a note. */
export function partsNamedBy(part: PartId, nodes: readonly string[]): readonly PartId[] {
  return part.endsWith('/*') ? nodes.map((node) => `${part.slice(0, -1)}${node}` as PartId) : [part];
}
