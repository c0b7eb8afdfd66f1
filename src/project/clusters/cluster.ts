import type { Disposable, Message } from '../../base/index.ts';
import type { AppliedFile, AppliedSource } from '../../formats/messages/index.ts';
import type { JsonObject, Pod } from '../../kubernetes/api/index.ts';
import type { addOnOfKind } from '../apply/index.ts';
import type { Builder } from '../images/builder.ts';
import type { Connection } from './connection.ts';
import type { RunMemory } from './run-memory.ts';
import type { Session } from './session.ts';

/** A cluster that projects can run on: the lab, or one of the user's computer. It lasts from one run to the next. */
export interface ClusterAdapter extends Disposable {
  /** Finds the API server again, because a cluster that has restarted may have another port. Sends no request. */
  connect(): Promise<Connection>;
  /** For one run. `write` gets the server's warnings. */
  open(write: (text: string) => void, signal: AbortSignal): Promise<RunCluster>;
}

/** All that the stages of a run know of their cluster. */
export interface RunCluster extends Session {
  readonly memory: RunMemory;
  readonly records: SourceRecords;
  readonly builder: Builder;
  /** What the user has to agree to, once for each project. */
  readonly consent?: Consent;
  /**
   * True if it holds the user's other work. A run then touches only what its project has written, and deletes no data
   * without a person's answer.
   */
  readonly isShared: boolean;
  /** True if its node ports, load balancers and Ingresses are on this computer's loopback. */
  readonly publishesPorts: boolean;
  /** True if a real cluster can run what this one can't. */
  readonly isSimulated: boolean;
  readonly addOnOf: typeof addOnOfKind;
  /** An object as this cluster gets it. Undefined if it has no meaning here. */
  adapt(object: JsonObject): JsonObject | undefined;
  /** Makes a command of kubectl or helm name this cluster. Without `-n`, it means the namespace `default`. */
  scope(command: readonly string[]): readonly string[];
  /** Those of these images that it is known not to run. */
  findImageLimits(images: readonly string[]): Promise<ReadonlyMap<string, ImageLimit>>;
  /** False if it is known to make no volumes for a class with this provisioner. */
  mayProvision(provisioner: string): boolean;
  /** The ports on which a pod accepts connections. It may look only at the wanted ones. Undefined if it can't tell. */
  readOpenPorts(pod: Pod, wanted: readonly number[]): Promise<readonly number[] | undefined>;
}

/** Which source has written which object. No object gets a label for that. */
export interface SourceRecords {
  list(): Promise<readonly AppliedSource[]>;
  /** The objects of a file without a source lose their record. */
  add(files: readonly AppliedFile[]): Promise<void>;
}

/** A question whose answer holds while `key` stays the same. */
export interface Consent {
  readonly key: string;
  readonly context: string;
  readonly details: readonly Message[];
}

/** Why a cluster does not run an image. */
export interface ImageLimit {
  readonly reason: Message;
  /** A placeholder starts in its place. */
  readonly isPlaceholder?: true;
}
