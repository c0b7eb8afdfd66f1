import type { Disposable } from '../../base/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { ApiRequest, Transport, WatchSink } from '../../kubernetes/client/index.ts';
import type { Aggregator } from './aggregator/index.ts';
import type { AuthorizationAttributes, AuthorizationDecision, UserInfo } from './attributes.ts';
import type { Auditor } from './audit/index.ts';
import type { Authenticated, Impersonated, NotAuthenticated } from './authentication/index.ts';
import type { IncomingCall } from './call.ts';
import type { FlowControl } from './flowcontrol/index.ts';
import type { ResourceTable } from './served-resources.ts';

/** The answer to a request over HTTP. */
export interface ApiResponse {
  readonly code: 200 | 201 | 202;
  /** A frozen object or list, or a Status. */
  readonly object: KubernetesObject | object;
  readonly warnings: readonly string[];
}

/** The API server without HTTP. This is the only way to the store. */
export interface ApiServer {
  /** Resolves when the bootstrap objects are in the store. It waits for a quorum, and rejects if stop() comes first. */
  start(): Promise<void>;
  /** Ends all watches. Requests that wait for a shared store, and all later ones, get 503. */
  stop(): void;
  /**
   * Waits until this server knows what others have written to its store. Without a quorum it gives up, but never
   * rejects. Returns undefined if nobody shares the store.
   */
  catchUp?(): Promise<void> | undefined;
  /** A transport in this process that acts as this user. Authorization and admission are the same as for others. */
  transportFor(user: UserInfo): Transport;
  /** Authorizes, admits, validates and stores a request from outside. Rejects with a StatusError. */
  serve(call: IncomingCall): Promise<ApiResponse>;
  /** Authorizes and starts a watch. A refusal goes to the sink. */
  serveWatch(call: IncomingCall, sink: WatchSink): Disposable;
  /** Leaves the trace of a request whose credentials were refused. */
  noteUnauthenticated(call: IncomingCall, error: unknown): void;
  /** Reports a request that was refused before it reached `serve`. */
  noteForbidden?(call: IncomingCall, attributes: AuthorizationAttributes): void;
  /** As `serve` and `serveWatch`, for a request that has no record yet. */
  request(user: UserInfo, request: ApiRequest): Promise<ApiResponse>;
  watch(user: UserInfo, request: Omit<ApiRequest, 'verb'>, sink: WatchSink): Disposable;
  authorize(user: UserInfo, attributes: AuthorizationAttributes): AuthorizationDecision;
  /**
   * Runs admission for an authorized connection to a pod, Service or node. The options are for example a PodExecOptions.
   * Throws or rejects with a StatusError.
   */
  admitConnect(call: IncomingCall, options: object): Promise<void> | undefined;
  /** The user of a bearer token, or the reason why the token is refused. Never rejects. */
  authenticateToken(token: string): Authenticated | NotAuthenticated | Promise<Authenticated | NotAuthenticated>;
  /** The user that a request may act as. Throws Forbidden. */
  impersonate(user: UserInfo, wanted: UserInfo, attributes: AuthorizationAttributes): Impersonated;
  /** Why the store can't write, or undefined if it can. */
  writeFailure(): string | undefined;
  /** The auditor that the server's flags have set. */
  auditor?(): Auditor | undefined;
  /** Why only the lab's own resources are served, or undefined if all are. */
  outage?(): string | undefined;
  readonly resources: ResourceTable;
  /** The group versions that other servers serve. */
  readonly aggregator: Aggregator;
  /** What the server has done since its start, with the names in upstream's health checks. */
  startHooks?(): readonly string[];
  /** The number of stored objects of each resource, for the metrics. */
  objectCounts?(): readonly ObjectCount[];
  /** Only a load balancer has it: a new connection, which stays with one API server for as long as that serves. */
  connect?(): ApiServer;
  /** The name of the API server behind a load balancer, if there are several. */
  servedBy?(): string | undefined;
  /** Limits the requests from outside. Undefined if only the simple limits of the HTTP server apply. */
  readonly flowControl?: FlowControl | undefined;
}

/** The number of objects of a resource. */
export interface ObjectCount {
  readonly group: string;
  readonly resource: string;
  readonly count: number;
}
