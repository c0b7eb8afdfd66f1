import type { Disposable } from '../../base/index.ts';
import type { KubernetesObject, ResourceName, StatusError } from '../api/index.ts';

export type Verb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection';

export type PatchType =
  | 'application/json-patch+json'
  | 'application/merge-patch+json'
  | 'application/strategic-merge-patch+json'
  | 'application/apply-patch+yaml';

/**
 * One request to the API server. In the same process, body and answer are passed by reference. The server owns the body
 * from then on: it may change and freeze it. Every object in the answer is frozen and shared.
 */
export interface ApiRequest extends ResourceName {
  readonly verb: Verb;
  readonly namespace?: string;
  readonly name?: string;
  /** e.g. 'status', 'scale', 'binding', 'eviction', 'token'. */
  readonly subresource?: string;
  readonly body?: unknown;
  /** Only with verb patch. */
  readonly patchType?: PatchType;
  readonly query?: RequestQuery;
  /** The kubectl command that sends the request, e.g. `kubectl get`. From the header Kubectl-Command. */
  readonly command?: string;
  /** Gets each Warning header of a successful answer. The transport within the lab does not call it. */
  readonly onWarning?: (warning: string) => void;
}

/** Query parameters with Kubernetes' own names. */
export interface RequestQuery {
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** Only for the custom metrics API. */
  readonly metricLabelSelector?: string;
  readonly limit?: number;
  readonly continue?: string;
  readonly resourceVersion?: string;
  readonly resourceVersionMatch?: 'Exact' | 'NotOlderThan';
  readonly allowWatchBookmarks?: boolean;
  readonly sendInitialEvents?: boolean;
  readonly timeoutSeconds?: number;
  readonly dryRun?: 'All';
  readonly fieldManager?: string;
  /** True if the request has no fieldManager of its own, so that it comes from the user agent. */
  readonly fieldManagerImplied?: true;
  readonly fieldValidation?: 'Ignore' | 'Warn' | 'Strict';
  readonly force?: boolean;
}

export type WatchEventType = 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK';

export interface WatchEvent<T extends KubernetesObject = KubernetesObject> {
  readonly type: WatchEventType;
  readonly object: T;
}

/** Receives the events of a watch, in order and in batches. onClose is called once, at the end. */
export interface WatchSink<T extends KubernetesObject = KubernetesObject> {
  onEvents(events: readonly WatchEvent<T>[]): void;
  /** undefined: the watch ended normally (time-out, server stop). 410 Expired: list again. */
  onClose(error: StatusError | undefined): void;
}

/** Connects a component to the API server, in the same process or over HTTPS. Each component has its own identity. */
export interface Transport {
  /** Rejects with StatusError. A list resolves with a KubernetesList. */
  request(request: ApiRequest): Promise<unknown>;
  /** Starts a watch. dispose() stops it without a call of onClose. */
  watch(request: Omit<ApiRequest, 'verb'>, sink: WatchSink): Disposable;
}
