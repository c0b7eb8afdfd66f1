import type { JsonObject } from '../../base/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import type { Listing, DockerPicture, GraphItem, PodUsage } from '../graph/index.ts';
import type { CauseClass, CauseId, ProofPart } from '../../why/index.ts';
import type { GraphCovers } from './cover.ts';
import type { TypedSelector } from './objects.ts';
import type { GraphPacket } from './packet.ts';
import { fromEveryPanel, type PanelCluster, type PanelInit } from './panel.ts';
import type { LessonLink } from './practice.ts';
import {
  type MessageOf,
  oneOf,
  parseCount,
  parseFields,
  parseFlag,
  parseMessage,
  parseOptionalText,
  parseText,
  ProtocolError,
} from '../../formats/messages/index.ts';
import type { GraphMoments, GraphPast, GraphReplay, GraphStory, PastObject } from './past.ts';
import type { GraphMembers, GraphRaft } from './raft.ts';
import type { GraphHop } from './request-path.ts';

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
  /** Set if it has changed with this batch. */
  readonly listing?: Listing | undefined;
}

/**
 * The most objects in one message. This is about 50 kB, which the extension host serialises in less than a millisecond.
 */
export const graphBatchMax = 100;

/** Why an object is not as it should be, in the user's language. */
export interface GraphReason {
  readonly id: CauseId;
  readonly class: CauseClass;
  /** none: nothing is wrong, and this only tells what the object does. */
  readonly health: 'warning' | 'error' | 'none';
  readonly object: ObjectRef;
  /** Other objects with the same reason, e.g. all pods of a ReplicaSet. */
  readonly alike?: readonly ObjectRef[];
  readonly sentence: string;
  readonly more?: string;
  /** At most four words, for the pod itself. */
  readonly short: string;
  readonly proof?: { readonly label: string; readonly parts: readonly ProofPart[] };
  /** What the lab has seen, one line each. */
  readonly facts?: readonly string[];
  /** The texts of the buttons. The first is the main one, and the third is a link. */
  readonly fixes: readonly string[];
  /** The position of the fix that is at work now. */
  readonly running?: number;
  /** The position of the fix that only opens a description. */
  readonly describeIndex?: number;
  /** Another reason explains this one. It is no problem of its own. */
  readonly isFollowUp?: true;
  /** It marks nothing, and is told when its app or object is opened. */
  readonly isAdvice?: true;
  /** Advice about a placeholder, which is shown in place of a healthy state. */
  readonly isPlaceholderNote?: true;
  /** The manifest was refused, so the object may not be there. */
  readonly isRefused?: true;
  /** Of a node: its parts that do not work, such as kubelet or etcd. */
  readonly down?: readonly string[];
  /** The lesson that explains it. */
  readonly lesson?: LessonLink;
}

/** All reasons that are known now, at most graphReasonsMax. Problems come first, and errors before warnings. */
export interface GraphReasons {
  readonly type: 'reasons';
  readonly reasons: readonly GraphReason[];
  /** The node on which the API server is down. */
  readonly outageNode?: ObjectRef | undefined;
  /** How many problems there are, as the status bar says it. */
  readonly problemCount: number;
}

/** These are about 100 kB, which the extension host translates and serialises in a millisecond. */
export const graphReasonsMax = 200;

/** The answer to “Why?” about a request or an object. */
export interface WhyView {
  /** Another one for each question. */
  readonly id: number;
  readonly title: string;
  readonly isBusy: boolean;
  readonly hops: readonly GraphHop[];
  readonly notes: readonly string[];
  /** line: the file and line of the field, if they are known. */
  readonly causes: readonly { readonly reason: GraphReason; readonly line: string | undefined }[];
  readonly canResend: boolean;
  /** The user can choose a request to send. */
  readonly canPick: boolean;
  /** Only in a lab, and outside of an exam. */
  readonly canAskForHelp?: boolean;
}

/** Shows the strip below the graph. Without a view, it closes it. */
export interface GraphWhy {
  readonly type: 'why';
  readonly view: WhyView | undefined;
}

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

/** The tabs of the graph. */
export const graphViews = ['docker', 'apps', 'objects', 'inside', 'request', 'etcd'] as const;
export type GraphView = (typeof graphViews)[number];

/** What a lesson's text speaks of. */
export interface GraphPoint {
  readonly type: 'point';
  /** ① and ② of the text. The graph shows the same numbers, also at a pod that was deleted. */
  readonly marks: readonly { readonly number: number; readonly ref: ObjectRef }[];
  /** Objects whose rows light up, because the user points at their names in the text. */
  readonly apps: readonly ObjectRef[];
  /** The number in the text that the user points at. */
  readonly lit?: number;
  /** The objects that the step checks. The graph keeps the row of the first one in sight. */
  readonly checked?: readonly ObjectRef[];
  /** The object that the step is about. Views make it stand out, and keep it in sight. */
  readonly about?: ObjectRef;
  /** The tab that the lesson wants. It is opened once for each `turn`, so the learner can then choose another. */
  readonly tab?: { readonly view: GraphView; readonly turn: string };
  /** The PacketTrace whose way the step shows. */
  readonly packet?: ObjectRef;
  /** The lesson is about metrics, so pods show their CPU use. */
  readonly showsCpu?: boolean;
  /** The lesson is about labels, so *Objects* draws them and the selectors. */
  readonly showsLabels?: boolean;
  /** The id of the lesson. */
  readonly lesson?: string;
  /** The ids of the lesson and its shown step. When they change, the graph closes the details that the user has opened. */
  readonly step?: string;
  /** The lesson's own namespace. Apps in others are folded to a line. */
  readonly namespace?: string;
  /** Further namespaces of the lesson, which are not folded either. */
  readonly moreNamespaces?: readonly string[];
  /** The names of the lesson's objects in `default`. Undefined: any object there may be the lesson's. */
  readonly namesInDefault?: readonly string[] | undefined;
  /** The lab has only this lesson's work, or that is covered. The graph then leaves out no earlier work. */
  readonly hasOwnLab?: boolean;
}

/** What the pods use now. */
export interface GraphUsage {
  readonly type: 'usage';
  readonly use: PodUsage;
  /** Why nothing is measured: the metrics API is missing or fails, or there are more pods than `measuredPodsMax`. */
  readonly gap?: 'noMetrics' | 'tooMany';
}

/** An event, in the user's language. */
export interface GraphEvent {
  /** Since it was last seen, as kubectl says it. */
  readonly age: string;
  readonly count: number;
  readonly isWarning: boolean;
  readonly reason: string;
  /** As kubectl names it: `pod/web-0`. */
  readonly object: string;
  readonly message: string;
}

/** The last events of the workloads that the panel has asked for. One whose causes a lesson hides is missing. */
export interface GraphEvents {
  readonly type: 'events';
  readonly byUid: Readonly<Record<string, readonly GraphEvent[]>>;
}

/** All that the tab *Docker* draws. */
export interface GraphDocker {
  readonly type: 'docker';
  readonly picture: DockerPicture;
}

/** Extension → graph panel. */
export type GraphHostMessage =
  | PanelInit
  | PanelCluster
  | GraphObjects
  | TypedSelector
  | GraphReasons
  | GraphCovers
  | GraphAbilities
  | GraphChoices
  | GraphPoint
  | GraphUsage
  | GraphEvents
  | GraphDocker
  | GraphMembers
  | GraphRaft
  | GraphMoments
  | GraphPacket
  | GraphWhy
  | GraphPast
  | GraphStory
  | GraphReplay
  /** Select this object and show it. A RaftMember opens the Raft view. undefined clears the selection. */
  /** The user has applied a manifest, so the graph leaves the past. */
  | { readonly type: 'showNow' }
  | { readonly type: 'select'; readonly ref: ObjectRef | undefined }
  /** Says if the welcome page or a lesson guides the user. An empty graph then offers no first steps of its own. */
  | { readonly type: 'guided'; readonly isGuided: boolean }
  /** The id of the lesson that teaches each kind. */
  | { readonly type: 'kindLessons'; readonly lessons: Readonly<Record<string, string>> }
  /** The window has switched to another lab. The page forgets the last one, and `init` follows. */
  | { readonly type: 'forgetLab' }
  /** Opens a tab. */
  | { readonly type: 'showView'; readonly view: GraphView }
  /** Show the tab with the story of this request. */
  | { readonly type: 'showStory'; readonly revision: string }
  /** The cluster was restored. The past that the user has looked at is the present now. */
  | { readonly type: 'restored' };

/** What the user can do with an object from the graph. `details` opens the description. */
const graphActions = [
  'details',
  'openYaml',
  'logs',
  'shell',
  'scale',
  'delete',
  'sync',
  'diff',
  'history',
  'restart',
  'runAgain',
  'openInBrowser',
] as const;
export type GraphAction = (typeof graphActions)[number];

const fromPanel = {
  ...fromEveryPanel,
  startCluster: {},
  chooseLab: {},
  openInBrowser: {},
  /** The user wants to see what the lab waits for, and perhaps trust it. */
  trustLab: {},
  /** The first steps that an empty graph offers, and the way from a pod of etcd to its members. */
  begin: { with: oneOf('openLesson', 'newManifest', 'showRaft') },
  action: { action: oneOf(...graphActions), ref: parseObjectRef },
  /** The user takes a way out. `reason` is the reason's id, and `fix` the position of the button, from 0. */
  fix: { reason: parseText, object: parseObjectRef, fix: parseCount },
  /** The user reads a reason. Its proof may get the file and line. */
  locate: { reason: parseText, object: parseObjectRef },
  /** The user opens the lesson about a reason or a box. */
  learn: { lesson: parseText, step: parseOptionalText, topic: parseOptionalText },
  /** The user wants to know what can be broken or repaired about a node or a pod. The answer is GraphChoices. */
  askChoices: { ref: parseObjectRef },
  /** The user has chosen one of them. */
  choose: { ref: parseObjectRef, id: parseText },
  /** The user makes time run faster or as usual. */
  hurry: { speed: parseSpeed },
  /** The user wants to follow a packet, perhaps from or to an object. The extension asks for the rest. */
  askPacket: { ref: parseOptionalRef },
  /** The user asks why an object does not work. The answer is GraphWhy. */
  askWhy: { ref: parseObjectRef },
  /** A button of GraphWhy. `index` is the position of the hop or cause, and `fix` that of the cause's button. */
  whyAction: {
    action: oneOf('close', 'pick', 'resend', 'openHop', 'openLine', 'fix', 'askForHelp'),
    index: parseCount,
    fix: parseCount,
  },
  /** The user wants to know which way the packet that is shown would take now. */
  askPacketAgain: {},
  /** The panel wants the way of a lesson's PacketTrace. */
  readPacket: { ref: parseObjectRef },
  /** The tab *Objects* wants all kinds with their details from now on, or no longer, and perhaps TypedSelector. */
  watchObjects: { isOpen: parseFlag, wantsSelectors: parseFlag },
  /** The tab *Docker* wants GraphDocker from now on, or no longer. */
  watchDocker: { isOpen: parseFlag },
  /** A link on the card of a Docker container. */
  containerAction: { action: oneOf('logs', 'shell'), name: parseContainerName },
  /** The panel wants GraphUsage from now on, or no longer. */
  watchUsage: { isOn: parseFlag },
  /** The panel wants GraphEvents of these workloads from now on, and of no others. */
  watchEvents: { workloads: parseObjectRefs },
  /** The user has opened or closed the Raft view. */
  watchRaft: { isOpen: parseFlag },
  /** The panel has drawn a GraphRaft, and can take the next. */
  raftDrawn: {},
  /** The user takes what the Raft view offers: one or three control planes, or the way back to a quorum. */
  takeOffer: { what: oneOf('one', 'three', 'repair') },
  /** The user looks at the cluster as it was at a revision. */
  look: { revision: parseRevision },
  /** The user wants the cluster to be as it was at a revision. */
  restore: { revision: parseRevision },
  /** The panel wants GraphReplay from now on, or no longer. revision: the moment that the time line shows. */
  watchReplay: { isOn: parseFlag, revision: parseOptionalRevision },
  /** The user wants to follow the request that led to a revision. */
  follow: { revision: parseRevision },
  /** The user wants to see what a cover hides, at the price of a hint. */
  liftCover: { lessonId: parseText },
  /** The user wants to save a view as a file. */
  savePicture: { view: oneOf('objects', 'inside'), svg: parseSvg },
  /** The user wants to see an object as it was. */
  openPast: { object: parsePastObject },
};

/** Graph panel → extension. */
export type GraphPanelMessage = MessageOf<typeof fromPanel>;

/** Checks a message from the graph panel. Throws ProtocolError. */
export const parseGraphPanelMessage = (message: unknown): GraphPanelMessage => parseMessage(fromPanel, message);

/** Bounds the memory that one message takes in the extension host. */
const svgLengthMax = 32 * 1024 * 1024;

/** Reads the text of a picture. Throws ProtocolError. */
export function parseSvg(fields: JsonObject, name: string): string {
  const svg = fields[name];
  if (typeof svg === 'string' && svg.length <= svgLengthMax) return svg;
  throw new ProtocolError(`${name} must be a string of at most ${svgLengthMax} characters`);
}

/** The name becomes a word of a command line. */
function parseContainerName(fields: JsonObject, name: string): string {
  const text = parseText(fields, name);
  if (!/^[a-zA-Z0-9][\w.-]*$/.test(text)) throw new ProtocolError(`${name} must be the name of a container`);
  return text;
}

function parseSpeed(fields: JsonObject, name: string): number {
  const speed = parseCount(fields, name);
  if (speed < 1 || speed > 20) throw new ProtocolError(`${name} must be from 1 to 20`);
  return speed;
}

function parseOptionalRef(fields: JsonObject, name: string): ObjectRef | undefined {
  return fields[name] === undefined ? undefined : parseObjectRef(fields, name);
}

function parseObjectRefs(fields: JsonObject, name: string): readonly ObjectRef[] {
  const refs = fields[name];
  if (!Array.isArray(refs)) throw new ProtocolError(`${name} must be a list`);
  return refs.map((ref) => parseObjectRef({ ref }, 'ref'));
}

function parseRevision(fields: JsonObject, name: string): string {
  const revision = parseText(fields, name);
  if (!/^\d{1,15}$/.test(revision)) throw new ProtocolError(`${name} must be a number`);
  return revision;
}

function parseOptionalRevision(fields: JsonObject, name: string): string | undefined {
  return fields[name] === undefined ? undefined : parseRevision(fields, name);
}

function parsePastObject(fields: JsonObject, name: string): PastObject {
  const object = parseFields(fields[name]);
  const namespace = parseOptionalText(object, 'namespace');
  return {
    group: parseText(object, 'group'),
    resource: parseText(object, 'resource'),
    ...(namespace === undefined ? {} : { namespace }),
    name: parseText(object, 'name'),
    revision: parseRevision(object, 'revision'),
  };
}

/** Reads an ObjectRef. Ignores fields that do not belong to it. */
function parseObjectRef(fields: JsonObject, name: string): ObjectRef {
  const ref = parseFields(fields[name]);
  const namespace = parseOptionalText(ref, 'namespace');
  const uid = parseOptionalText(ref, 'uid');
  return {
    apiVersion: parseText(ref, 'apiVersion'),
    kind: parseText(ref, 'kind'),
    name: parseText(ref, 'name'),
    ...(namespace === undefined ? {} : { namespace }),
    ...(uid === undefined ? {} : { uid }),
  };
}
