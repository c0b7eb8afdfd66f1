import { fieldsOf, type JsonObject, type Message, textOf } from '../../base/index.ts';
import type { ForeignItem, ObjectRef, Pod, StatusError } from '../../kubernetes/api/index.ts';
import type { Recreation } from './send/recreate.ts';
import type { SentManifest, Target } from './send/send-manifest.ts';

/** One manifest of a set. A caller adds its own fields, such as the file, and finds them again in the steps. */
export interface PlanItem {
  /** Undefined if the manifest can't be read. Then `problem` says why. */
  readonly body: JsonObject | undefined;
  readonly problem?: string | undefined;
  /** For a manifest that names none. Default: that of the credentials. */
  readonly namespace?: string | undefined;
  /** Deletes the live object first, as for a Job that is to run again. */
  readonly deletesFirst?: boolean;
  /** An autoscaler sets `spec.replicas`, so a live object keeps its own. */
  readonly keepsReplicas?: boolean;
  /** The caller will write the object itself, with a server-side apply of this field manager. */
  readonly serverSideManager?: string | undefined;
}

/** All that is known about an apply before its first write. */
export interface ApplyPlan<Item extends PlanItem = PlanItem> {
  /** In the order of the writes. */
  readonly steps: readonly Step<Item>[];
  /** Namespaces that neither the cluster nor the set has. The apply creates them. */
  readonly newNamespaces: readonly string[];
  /** The apply installs these for their kinds. */
  readonly addOns: readonly NeededAddOn[];
  /** Objects that the set has more than once, with different contents. Each is the step that overwrites the other. */
  readonly duplicates: readonly Step<Item>[];
  /** If the refused objects stay as they are. */
  readonly outages: readonly Outage[];
  /** Undefined unless there are refusals, and each has a remedy. */
  readonly afterRemedies: { readonly outages: readonly Outage[] } | undefined;
}

/** What an apply would do with one manifest. */
export type Step<Item extends PlanItem = PlanItem> = { readonly item: Item; readonly ref: ObjectRef } & Verdict;

export type RefusedStep<Item extends PlanItem = PlanItem> = Step<Item> & { readonly type: 'refused' };

export type Verdict =
  | {
      readonly type: 'accepted';
      readonly target: Target;
      readonly sent: SentManifest;
      /** Names the fields of other managers that it changes. */
      readonly conflict: StatusError | undefined;
    }
  /** The server can't accept it yet, but an earlier write brings what it lacks. */
  | { readonly type: 'dependent'; readonly lacks: 'namespace' | 'kind' | 'room' }
  | {
      readonly type: 'refused';
      readonly error: unknown;
      /** The server would accept it alone. This says what the other objects of the set take from it. */
      readonly clash?: Message;
      readonly remedy?: Remedy | undefined;
    }
  /** The server has given no verdict. */
  | { readonly type: 'unknown'; readonly error: unknown };

/** What can be done about a refused manifest that is right in itself. */
export type Remedy =
  /** templateChanges: only for a Job. Any other workload has a new selector. */
  | { readonly type: 'recreate'; readonly recreation: Recreation; readonly templateChanges?: readonly TemplateChange[] }
  | { readonly type: 'remove'; readonly items: readonly ForeignItem[] }
  /** The object would have to be recreated, and the server refuses the new one too. */
  | { readonly type: 'blocked'; readonly error: unknown };

/** A field of a pod template that a manifest changes. Undefined: the field is not there. */
export interface TemplateChange {
  /** For example: spec.containers[0].image */
  readonly field: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** A Service that has ready pods now, and will have none. */
export interface Outage {
  readonly service: ObjectRef;
  /** It will select pods, but none of them has a port of this name. */
  readonly portName?: string;
  /** It will send its requests from the port `from`, which serves, to `to`, where its pods don't listen. */
  readonly move?: { readonly from: number; readonly to: number };
}

/** Something that the caller can install, and that brings kinds. */
export interface AddOn {
  readonly name: string;
  /** The add-on brings this namespace, and creating the namespace brings the add-on. */
  readonly namespace?: string;
}

export interface NeededAddOn extends AddOn {
  readonly kind: ObjectRef;
}

export interface PlanOptions {
  /** What the dry runs would be in a terminal. Without it, lessons and the timeline don't see them. */
  readonly command?: string | undefined;
  /** A missing namespace or add-on is a refusal, and no refusal gets a remedy. */
  readonly keepsRefusals?: boolean;
  readonly replacesBuilds?: boolean;
  addOnOf?(kind: ObjectRef): AddOn | undefined;
  /** The ports on which a pod listens, at least of the wanted ones. Where they are unknown, its declared ports count. */
  readonly readOpenPorts?: (pod: Pod, wanted: readonly number[]) => Promise<readonly number[] | undefined>;
}

/** So many requests are on their way at a time. */
export const requestsMax = 16;

/** Moves Namespaces and definitions to the front, because other objects can't be created without them. */
export function inWriteOrder<Item extends Pick<PlanItem, 'body'>>(items: readonly Item[]): readonly Item[] {
  const isFirst = ({ body }: Item): boolean =>
    body?.['kind'] === 'Namespace' || body?.['kind'] === 'CustomResourceDefinition';
  return [...items.filter(isFirst), ...items.filter((item) => !isFirst(item))];
}

/** Names the object of a manifest, which may be malformed. `namespace` is undefined for a kind that has none. */
export function refOfItem({ body }: PlanItem, namespace: string | undefined): ObjectRef {
  const metadata = fieldsOf(body, 'metadata');
  return {
    apiVersion: textOf(body?.['apiVersion']),
    kind: textOf(body?.['kind']),
    name: textOf(metadata['name']),
    ...(namespace === undefined ? {} : { namespace: textOf(metadata['namespace']) || namespace }),
  };
}

/** True if the step creates or changes its object. */
export const isChange = (step: Step): boolean =>
  step.type === 'dependent' || (step.type === 'accepted' && step.sent.object !== step.sent.before);
