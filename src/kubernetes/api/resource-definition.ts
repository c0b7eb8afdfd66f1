import type { FieldError } from './field-error.ts';
import type { KubernetesObject, ResourceRef } from './meta.ts';
import type { ObjectSchema } from './schema/schema.ts';

/**
 * Everything that the API server needs to know about one resource: facts and pure rules, no handlers. To add a kind to
 * Drydock, write one file that exports a definition. The rules get frozen objects. They return a new object that shares
 * the unchanged parts, or the same object if nothing has changed.
 */
export interface ResourceDefinition<T extends KubernetesObject = KubernetesObject> extends ResourceRef<T> {
  readonly listKind: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  /** Groups of resources for kubectl, e.g. 'all'. */
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  /** The schema's name, e.g. io.k8s.api.core.v1.Pod. */
  readonly schema: string;
  readonly subresources: readonly SubresourceDefinition[];
  /** Fields that field selectors can use, besides metadata.name and metadata.namespace. */
  readonly selectableFields: Readonly<Record<string, (object: T) => string>>;
  readonly columns: readonly ColumnDefinition<T>[];
  /** The conditions of a table row: pods that have ended are Completed. */
  readonly rowConditions?: (object: T) => readonly RowCondition[];
  /** Sorts the rows of a table. Without it, they have the order of the list. */
  readonly rowOrder?: (a: T, b: T) => number;
  readonly strategy: Strategy<T>;
  /** The key prefix in the store. Default: /registry/<resource>. Core events and those of events.k8s.io share one. */
  readonly storagePrefix?: string;
  /**
   * Paths of fields that a write can't change, by subresource ('' for the main resource). Such a write does not make
   * its manager the owner of these fields. Set it only if the usual paths are wrong.
   * Kubernetes: rest.ResetFieldsStrategy.
   */
  readonly resetFields?: Readonly<Record<string, readonly (readonly string[])[]>>;
  /** Set if objects are stored as another kind, without losses: events.k8s.io events are stored as core events. */
  readonly conversion?: StorageConversion<T>;
  /** True if the server computes the objects for each request and does not store them. */
  readonly computed?: true;
  /** A warning for all users of a deprecated resource. Kubernetes: the API lifecycle's deprecation warning. */
  readonly deprecation?: string;
  /** Set if a CustomResourceDefinition defines this kind. */
  readonly custom?: CustomResourceRules;
}

/** Rules that only custom resources need. The types of built-in kinds are part of the program. */
export interface CustomResourceRules {
  /** The schema for server-side apply and managedFields. It belongs to one server, not to the whole program. */
  readonly schema: ObjectSchema;
  /** Returns the object to store, and the names of unknown fields. Throws a StatusError if the body is invalid. */
  decode(body: object): { readonly object: KubernetesObject; readonly unknownFields: readonly string[] };
  /** The paths for the scale subresource. undefined if the kind does not have it. */
  readonly scale?: {
    readonly specReplicasPath: string;
    readonly statusReplicasPath: string;
    readonly labelSelectorPath?: string;
  };
  /** True while the definition is being deleted: no new objects; discovery has no create, patch and update. */
  readonly terminating: boolean;
  /** The version in the store, for discovery's storageVersionHash. Default: this version. */
  readonly storageVersion?: string;
  /** The published schema for version 2 or 3 of OpenAPI. Returns undefined if no schema is published. */
  openApi(version: 2 | 3): object | undefined;
}

export interface StorageConversion<T extends KubernetesObject> {
  toStorage(object: T): KubernetesObject;
  fromStorage(stored: KubernetesObject): T;
}

/** Kubernetes: metav1.TableRowCondition. */
export interface RowCondition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

export interface SubresourceDefinition {
  /** 'status', 'scale', 'log', 'exec', … */
  readonly name: string;
  readonly kind: string;
  /** Group and version of the kind, if they differ from the resource's. */
  readonly group?: string;
  readonly version?: string;
  readonly verbs: readonly string[];
}

export interface Strategy<T extends KubernetesObject> {
  /** Fills in upstream's defaults. In an update, the parts that the object shares with `old` have them already. */
  defaults(object: T, old?: T): T;
  /** Removes the status and other fields that clients can't set. Sets generation 1 if the kind has a generation. */
  prepareForCreate(object: T): T;
  /**
   * Keeps the old status, and increases the generation if the spec has changed. `next` already has the uid and other
   * identity fields of `old`. nowMs is for kinds in which the server sets a time.
   */
  prepareForUpdate(next: T, old: T, nowMs?: number): T;
  validateCreate(object: T): readonly FieldError[];
  validateUpdate(next: T, old: T): readonly FieldError[];
  /**
   * For writes to the status subresource: changes only the status and the other fields that upstream allows. nowMs is
   * for kinds in which the server sets a time. Absent if the kind has no status subresource.
   */
  prepareForStatusUpdate?(next: T, old: T, nowMs?: number): T;
  validateStatusUpdate?(next: T, old: T): readonly FieldError[];
  /** Warnings for the client (HTTP header Warning: 299). `old` is set for updates. */
  warnings?(object: T, old?: T): readonly string[];
  /** Warnings for clients that write the status. */
  statusWarnings?(next: T, old: T): readonly string[];
  /** True if PUT works without a resourceVersion, as for most kinds. */
  readonly allowUnconditionalUpdate: boolean;
  /** True if PUT creates an object that does not exist (Lease, Endpoints, …). */
  readonly allowCreateOnUpdate: boolean;
}

/** One column of a Table. Kubernetes: metav1.TableColumnDefinition and pkg/printers/internalversion. */
export interface ColumnDefinition<T extends KubernetesObject> {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  /** 'name' for the first column. */
  readonly format: string;
  readonly description: string;
  /** 0: always shown. 1: shown only with -o wide. */
  readonly priority: number;
  cell(object: T, nowMs: number): string | number | boolean | null;
}
