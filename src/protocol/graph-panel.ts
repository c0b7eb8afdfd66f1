import type { ObjectRef } from '../api/index.ts';
import type { CpuUse, GraphItem } from '../graph/index.ts';
import type { ProofPart } from '../health/index.ts';
import type { GraphAskPacket, GraphAskPacketAgain, GraphPacket } from './packet.ts';
import type {
  PanelCluster,
  PanelInit,
  PanelTrustFolder,
  PanelProblem,
  PanelReady,
  PanelStartCluster,
} from './panel.ts';
import type {
  GraphFollow,
  GraphLook,
  GraphRestore,
  GraphRestored,
  GraphMoments,
  GraphOpenPast,
  GraphPast,
  GraphShowStory,
  GraphStory,
  PastObject,
} from './past.ts';
import {
  type Fields,
  parseCount,
  parseFields,
  parseObjectRef,
  parseOptionalText,
  parseText,
  ProtocolError,
} from './parse.ts';
import type { GraphMembers, GraphRaft, GraphRaftDrawn, GraphTakeOffer, GraphWatchRaft } from './raft.ts';

/** Changes to the set of objects, in the order in which they happened. Batches hold at most graphBatchMax objects. */
export interface GraphObjects {
  readonly type: 'objects';
  /**
   * True: the panel forgets all objects first. For the first batch, and after the connection to the cluster was lost.
   */
  readonly reset: boolean;
  readonly upserted: readonly GraphItem[];
  /** The uids of deleted objects. */
  readonly deleted: readonly string[];
  /** True if more batches of the first load follow. The panel draws when this is false. */
  readonly more: boolean;
}

/**
 * The most objects in one message. This is about 50 kB, which the extension host serialises in less than a millisecond.
 */
export const graphBatchMax = 100;

/** Why an object is not as it should be, in the user's language. */
export interface GraphReason {
  readonly id: string;
  readonly health: 'warning' | 'error';
  readonly object: ObjectRef;
  /** Other objects with the same reason, e.g. all pods of a ReplicaSet. */
  readonly alike?: readonly ObjectRef[];
  readonly sentence: string;
  readonly more?: string;
  /** At most four words, for the pod itself. */
  readonly short: string;
  readonly proof?: { readonly label: string; readonly parts: readonly ProofPart[] };
  /** The texts of the buttons. The first is the main one, and the third is a link. */
  readonly fixes: readonly string[];
  /** The position of the fix that is at work now. */
  readonly running?: number;
  /** Another reason explains this one. It is no problem of its own. */
  readonly isFollowUp?: true;
  /** The manifest was refused, so the object may not be there. */
  readonly isRefused?: true;
  /** The lesson that explains it. */
  readonly lesson?: { readonly id: string; readonly title: string };
}

/** All reasons that are known now, at most graphReasonsMax. Problems come first, and errors before warnings. */
export interface GraphReasons {
  readonly type: 'reasons';
  readonly reasons: readonly GraphReason[];
  /** How many problems there are, as the status bar says it. */
  readonly problemCount: number;
}

/** These are about 100 kB, which the extension host translates and serialises in a millisecond. */
export const graphReasonsMax = 200;

/** What the cluster lets the user do beyond Kubernetes' own API. */
export interface GraphAbilities {
  readonly type: 'abilities';
  /** The user can break things on purpose. */
  readonly canBreak: boolean;
  /** The user can make time run faster. */
  readonly canHurry: boolean;
}

/** What can be broken or repaired about a node or a pod now, in the user's language. */
export interface GraphChoices {
  readonly type: 'choices';
  readonly ref: ObjectRef;
  readonly choices: readonly {
    readonly id: string;
    readonly label: string;
    readonly detail: string;
    /** Choices of one group stand together. */
    readonly group: string;
  }[];
}

/** Asks the panel to select this object and show it. A RaftMember opens the Raft view. undefined clears the selection. */
export interface GraphSelect {
  readonly type: 'select';
  readonly ref: ObjectRef | undefined;
}

/** Says if the welcome page guides the user. An empty graph then offers no first steps of its own. */
export interface GraphGuided {
  readonly type: 'guided';
  readonly isGuided: boolean;
}

/** What a lesson's text speaks of. */
export interface GraphPoint {
  readonly type: 'point';
  /** ① and ② of the text. The graph shows the same numbers, also at a pod that was deleted. */
  readonly marks: readonly { readonly number: number; readonly ref: ObjectRef }[];
  /** Objects whose rows light up, because the user points at their names in the text. */
  readonly apps: readonly ObjectRef[];
  /** The number in the text that the user points at. */
  readonly lit?: number;
  /** True while the learner has to find out which component is stopped. */
  readonly hidesFaults?: boolean;
  /** The lesson is about metrics, so pods show their CPU use. */
  readonly showsCpu?: boolean;
  /** The id of the lesson. */
  readonly lesson?: string;
  /** The lesson's own namespace. Apps in others are folded to a line. */
  readonly namespace?: string;
}

/** What the pods use now. Empty if nobody knows. */
export interface GraphCpu {
  readonly type: 'cpu';
  readonly use: CpuUse;
}

/** The panel wants GraphCpu from now on, or no longer. */
export interface GraphWatchCpu {
  readonly type: 'watchCpu';
  readonly isOn: boolean;
}

/** Extension → graph panel. */
export type GraphHostMessage =
  | PanelInit
  | PanelCluster
  | GraphObjects
  | GraphReasons
  | GraphAbilities
  | GraphChoices
  | GraphSelect
  | GraphGuided
  | GraphPoint
  | GraphCpu
  | GraphMembers
  | GraphRaft
  | GraphMoments
  | GraphPacket
  | GraphPast
  | GraphRestored
  | GraphStory
  | GraphShowStory;

/** What the user can do with an object from the graph. `details` opens the description. */
const graphActions = ['details', 'openYaml', 'logs', 'shell', 'scale', 'delete', 'sync', 'diff', 'history'] as const;
export type GraphAction = (typeof graphActions)[number];

export interface GraphDoAction {
  readonly type: 'action';
  readonly action: GraphAction;
  readonly ref: ObjectRef;
}

/** The user takes the way out that a reason offers. */
export interface GraphFix {
  readonly type: 'fix';
  /** The reason's id and object. */
  readonly reason: string;
  readonly object: ObjectRef;
  /** The position of the button, from 0. */
  readonly fix: number;
}

/** The user reads a reason. Its proof may get the file and line. */
export interface GraphLocate {
  readonly type: 'locate';
  readonly reason: string;
  readonly object: ObjectRef;
}

/** The user opens the lesson that explains a reason. */
export interface GraphLearn {
  readonly type: 'learn';
  readonly lesson: string;
}

/** The user wants to know what can be broken or repaired about a node or a pod. The answer is GraphChoices. */
export interface GraphAskChoices {
  readonly type: 'askChoices';
  readonly ref: ObjectRef;
}

/** The user has chosen one of them. */
export interface GraphChoose {
  readonly type: 'choose';
  readonly ref: ObjectRef;
  readonly id: string;
}

/** The user makes time run faster or as usual. */
export interface GraphHurry {
  readonly type: 'hurry';
  /** From 1 to 20. */
  readonly speed: number;
}

/** The first steps that an empty graph offers, and the way from a pod of etcd to its members. */
const graphBeginnings = ['openLesson', 'newManifest', 'showRaft'] as const;

export interface GraphBegin {
  readonly type: 'begin';
  readonly with: (typeof graphBeginnings)[number];
}

/** Graph panel → extension. */
export type GraphPanelMessage =
  | GraphBegin
  | PanelReady
  | PanelProblem
  | PanelStartCluster
  | PanelTrustFolder
  | GraphDoAction
  | GraphFix
  | GraphLocate
  | GraphLearn
  | GraphAskChoices
  | GraphChoose
  | GraphHurry
  | GraphAskPacket
  | GraphAskPacketAgain
  | GraphWatchCpu
  | GraphWatchRaft
  | GraphRaftDrawn
  | GraphTakeOffer
  | GraphLook
  | GraphRestore
  | GraphFollow
  | GraphOpenPast;

/** Checks a message from a graph panel, field by field. Throws ProtocolError. */
export function parseGraphPanelMessage(message: unknown): GraphPanelMessage {
  const fields = parseFields(message);
  const type = parseText(fields, 'type');
  switch (type) {
    case 'ready':
    case 'startCluster':
    case 'trustFolder':
    case 'askPacketAgain':
    case 'raftDrawn':
      return { type };
    case 'begin':
      return { type, with: parseOneOf(fields, 'with', graphBeginnings, 'beginning') };
    case 'problem':
      return { type, message: parseText(fields, 'message') };
    case 'action':
      return { type, action: parseOneOf(fields, 'action', graphActions, 'action'), ref: parseObjectRef(fields, 'ref') };
    case 'fix':
      return {
        type,
        reason: parseText(fields, 'reason'),
        object: parseObjectRef(fields, 'object'),
        fix: parseCount(fields, 'fix'),
      };
    case 'locate':
      return { type, reason: parseText(fields, 'reason'), object: parseObjectRef(fields, 'object') };
    case 'learn':
      return { type, lesson: parseText(fields, 'lesson') };
    case 'askChoices':
      return { type, ref: parseObjectRef(fields, 'ref') };
    case 'askPacket':
      return fields['ref'] === undefined ? { type } : { type, ref: parseObjectRef(fields, 'ref') };
    case 'choose':
      return { type, ref: parseObjectRef(fields, 'ref'), id: parseText(fields, 'id') };
    case 'hurry': {
      const speed = parseCount(fields, 'speed');
      if (speed < 1 || speed > 20) throw new ProtocolError('speed must be from 1 to 20');
      return { type, speed };
    }
    case 'watchCpu':
      return { type, isOn: fields['isOn'] === true };
    case 'watchRaft':
      return { type, isOpen: fields['isOpen'] === true };
    case 'takeOffer':
      return { type, what: parseOneOf(fields, 'what', ['one', 'three', 'repair'], 'offer') };
    case 'look':
    case 'restore':
    case 'follow':
      return { type, revision: parseRevision(fields) };
    case 'openPast':
      return { type, object: parsePastObject(parseFields(fields['object'])) };
    default:
      throw new ProtocolError(`unknown message ${JSON.stringify(type)}`);
  }
}

function parseRevision(fields: Fields): string {
  const revision = parseText(fields, 'revision');
  if (!/^\d{1,15}$/.test(revision)) throw new ProtocolError('revision must be a number');
  return revision;
}

function parsePastObject(fields: Fields): PastObject {
  const namespace = parseOptionalText(fields, 'namespace');
  return {
    group: parseText(fields, 'group'),
    resource: parseText(fields, 'resource'),
    ...(namespace === undefined ? {} : { namespace }),
    name: parseText(fields, 'name'),
    revision: parseRevision(fields),
  };
}

function parseOneOf<T extends string>(fields: Fields, name: string, known: readonly T[], what: string): T {
  const found = known.find((value) => value === fields[name]);
  if (found === undefined) throw new ProtocolError(`unknown ${what} ${JSON.stringify(fields[name])}`);
  return found;
}
