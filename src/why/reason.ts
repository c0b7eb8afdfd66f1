import type { Message } from '../base/index.ts';
import type { ObjectRef } from '../kubernetes/api/index.ts';
import type { CauseId } from './causes/table.ts';

/** ok: as wanted. busy: on its way. warning: gets no requests or waits for somebody. error: broken. none: has no state. */
export type Health = 'ok' | 'busy' | 'warning' | 'error' | 'none';

/** How an object is, in a word that the user sees: `Running`, `3/3 ready`. */
export interface ObjectState {
  readonly health: Health;
  /** As kubectl says it. */
  readonly text: string;
  /** The text for translation, if it has words that are not kubectl's. */
  readonly message?: Message;
}

/** A piece of the proof. Wrong letters are shown red and underlined. */
export interface ProofPart {
  readonly text: string;
  readonly isWrong?: true;
}

/** What shows that a reason is true: a line of a log, an event, the two labels that differ. */
export interface Proof {
  /** Says what the parts are: `Last line of the log`. */
  readonly label: Message;
  readonly parts: readonly ProofPart[];
  /** What the parts differ from: `but 3 pods have app=kubia`. */
  readonly but?: Proof;
  /** The field of the live object that the parts show. A view that knows the file compares the two. */
  readonly setting?: ProofSetting;
  /** The parts are from a manifest, or are names and commands. A gap in them would give a Secret away, so none is masked. */
  readonly isPublic?: true;
}

/** A field as the cluster has it, which may not be what its file says. */
export interface ProofSetting {
  /** The field's name in a manifest. Absent if the proof shows only a value. */
  readonly key?: string;
  readonly value: readonly ProofPart[];
  /** Kubernetes fills in this value if a manifest lacks the field. */
  readonly isDefault?: true;
}

/** The keys and indexes that lead to a field. */
export type FieldPath = readonly (string | number)[];

/** A field of an object. An empty path stands for the whole object. */
export interface ManifestField {
  readonly object: ObjectRef;
  readonly field: FieldPath;
}

/**
 * As the last part of a change's path: adds the value to the list, unless it is there. An index would not do, because a
 * live pod has more volumes than its file.
 */
export const endOfList: string = '[]';

/** A change of one field. An undefined value removes it. */
export interface FieldChange {
  readonly path: readonly (string | number)[];
  readonly value: unknown;
}

/** A way out, offered as a button. */
export type Fix =
  | {
      /** Changes the object's manifest if the workspace has it, and applies it; otherwise changes the live object. */
      readonly kind: 'change';
      readonly title: Message;
      readonly object: ObjectRef;
      readonly changes: readonly FieldChange[];
      /** A pod or workload to restart afterwards, because its program reads the changed object only at its start. */
      readonly restart?: ObjectRef;
    }
  | {
      /** Creates an object that is missing, as a new manifest that the user sees before it is applied. */
      readonly kind: 'create';
      readonly title: Message;
      readonly manifest: object;
    }
  | {
      readonly kind: 'open';
      readonly title: Message;
      readonly what: 'log' | 'shell' | 'manifest' | 'description';
      readonly object: ObjectRef;
      readonly container?: string;
      /** The field at which a manifest opens. */
      readonly field?: FieldPath;
      /** The cause blames no field, so this one is only a place to begin reading. */
      readonly isFallback?: true;
    }
  | {
      /**
       * For a manifest that the API server has refused. mend: changes the file as the title says, and applies it.
       * install: lets the lab install its kind, and applies it. dismiss: forgets that it was refused.
       */
      readonly kind: 'refused';
      readonly title: Message;
      readonly object: ObjectRef;
      readonly what: 'mend' | 'apply' | 'open' | 'dismiss';
    }
  | {
      /** Starts a member of etcd. Without one: ends all trouble of all members. */
      readonly kind: 'repair';
      readonly title: Message;
      readonly member?: string;
    }
  | {
      /** Deletes Faults of the lab, which repairs what they have broken. */
      readonly kind: 'endFaults';
      readonly title: Message;
      readonly names: readonly string[];
    }
  | {
      /** Asks, and then restores the configuration files of all nodes. */
      readonly kind: 'restoreNodes';
      readonly title: Message;
    }
  | {
      /** Syncs an Application, shows its diff, or asks the user to share its repository with the lab. */
      readonly kind: 'application';
      readonly title: Message;
      readonly object: ObjectRef;
      readonly what: 'sync' | 'diff' | 'share';
    }
  | {
      /** Asks the user to trust the lab, whose programs wait for that. */
      readonly kind: 'trust';
      readonly title: Message;
    }
  | {
      /** *Run in the Lab*, begun at this file or folder. */
      readonly kind: 'run';
      readonly title: Message;
      readonly start: string;
    }
  | {
      /** Applies the object's file to a real cluster on the user's computer, because the lab can't run the image. */
      readonly kind: 'realCluster';
      readonly title: Message;
      readonly object: ObjectRef;
      readonly image: string;
    };

/** An image that a pod of the lab lacks. */
export interface MissingImage {
  readonly image: string;
  readonly pullPolicy: string | undefined;
  /** misspelled: the lab has one with nearly that name. notPulled: the pod may not pull it. */
  readonly state: 'unknown' | 'misspelled' | 'notPulled' | 'onlyInDocker' | 'placeholder';
}

/** Why an object is not as it should be. */
export interface Reason {
  /** The key of its row in `causes/`, e.g. `image-name`. */
  readonly id: CauseId;
  /** none: nothing is wrong, and this only tells what the object does. */
  readonly health: 'warning' | 'error' | 'none';
  /** The object that is broken. For a Service that leads nowhere: the Service. */
  readonly object: ObjectRef;
  /** Other pods of the same controller that are broken in the same way. */
  readonly alike?: readonly ObjectRef[];
  /** What a person has written, if it is another object: the Deployment of a pod. */
  readonly writtenAs?: ObjectRef;
  /**
   * The object whose own reason explains this one, e.g. the crashed pod of a Service without ready pods. Such a reason
   * is no problem of its own: don't count it.
   */
  readonly cause?: ObjectRef;
  /** Services, workloads, pods or nodes that the object needs. The first problem among them becomes the `cause`. */
  readonly dependsOn?: readonly ObjectRef[];
  /** The namespaces and objects that need this object, if only it names them. The reason is shown for them too. */
  readonly dependents?: readonly ObjectRef[];
  /** It is outside the namespace that was asked about, and was reached through `dependsOn`. */
  readonly isDependency?: true;
  /** Only if a failed request has shown it: the uids of the workloads that have sent or got that request. */
  readonly affects?: readonly string[];
  /** For a request that has found no pod: the uid of the workload that should have answered. */
  readonly server?: string;
  /**
   * An observation tells why something does not happen now, and a forecast what will happen later. Advice has the
   * health `none`, unless it explains a failed request.
   */
  readonly advice?: 'observation' | 'forecast';
  /** The API server has refused the object's manifest. The object is not there, or it is still as it was. */
  readonly isRefused?: true;
  /** The open lesson asks for this failure, so it links to no other lesson. */
  readonly isIntended?: true;
  /** It affects all namespaces, so it is shown in each of them. */
  readonly isClusterWide?: true;
  /** The first sentence, shown in bold: `There is no image called “ngnix”.` */
  readonly sentence: Message;
  /** More, in one or two sentences: `Did you mean nginx?` */
  readonly more?: Message;
  /** What to type next, if no button can do it. */
  readonly next?: Message;
  /** What the lab has seen of the container's mounts, command line and values, if it bears on this. One line each. */
  readonly facts?: readonly Message[];
  /** Of a node: all its parts that do not work, such as kubelet or etcd. The sentence is about the first. */
  readonly down?: readonly string[];
  /** At most four words for the object's card: `no such image`. */
  readonly short: Message;
  readonly proof?: Proof;
  /** The field that its cause blames, if no button leads to one. The last step sets it. */
  readonly blamed?: ManifestField;
  /** Set if the user's project may build the image. Whoever finds its Dockerfile calls `withDockerfile`. */
  readonly missingImage?: MissingImage;
  /** At most three; the first is the main one, and the third is shown as a link. */
  readonly fixes: readonly Fix[];
}

declare const finished: unique symbol;

/** A reason that has passed the last step: it is masked, and has its facts. Only such a reason leaves src/why. */
export type FinishedReason = Reason & { readonly [finished]: true };

/** What a reason says, without the object that it is about. */
export type Diagnosis = Pick<Reason, 'id' | 'sentence' | 'more' | 'next' | 'short' | 'proof'>;

/** A diagnosis with its ways out. */
export type Explanation = Diagnosis & Pick<Reason, 'fixes' | 'missingImage'>;

/** True if a reason counts as a problem. */
export const isProblem = ({ health, cause }: Reason): boolean => health !== 'none' && cause === undefined;

/** A reason without its facts, if the user has to find the cause in its namespace. `*` stands for all namespaces. */
export function withoutFactsIn(hidden: readonly string[], reason: Reason): Reason {
  const { facts, ...rest } = reason;
  return facts && (hidden.includes('*') || hidden.includes(reason.object.namespace ?? 'default')) ? rest : reason;
}
