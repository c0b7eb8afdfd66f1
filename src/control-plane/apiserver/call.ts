import {
  parseFieldSelector,
  requiredValue,
  type ResourceDefinition,
  type StatusError,
} from '../../kubernetes/api/index.ts';
import type { ApiRequest, PatchType, RequestQuery, Verb } from '../../kubernetes/client/index.ts';
import type { RequestInfo, UserInfo } from './attributes.ts';
import type { Endpoint } from './registry/endpoint.ts';
import type { RequestNote } from './tracing/note.ts';

/** What a client asks for. */
export type Asked = Omit<ApiRequest, 'verb' | 'subresource' | 'command'> &
  Pick<RequestInfo, 'verb' | 'subresource' | 'path'> & { readonly command?: string | undefined };

const noQuery: RequestQuery = Object.freeze({});

/**
 * The one record of a request. It is made at the door, and each stage fills in what it finds out. Flow control, audit,
 * authorization, admission and the registry all read this same object.
 */
export class IncomingCall implements RequestInfo {
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string | undefined;
  /** '' if the resource has no namespaces. */
  namespace: string;
  /** The name in the URL. '' for a POST, and for requests for many objects. */
  readonly name: string;
  readonly path: string | undefined;
  user: UserInfo;
  /** True for requests from outside this process, whose bodies must be checked. */
  readonly untrusted: boolean;
  query: RequestQuery;
  body: unknown;
  patchType: PatchType | undefined;
  /** The kubectl command that sends the request. */
  readonly command: string | undefined;
  /** '' for a component in this process. */
  userAgent = '';
  /** The kind and its storage, if it is served. */
  endpoint: Endpoint | undefined;
  /** Set if the door has refused the user without reading the body. The entrance then only leaves a trace. */
  refusal: StatusError | undefined;
  /** The notes for the request's trace. */
  note: RequestNote | undefined;
  /** What admission is asked about now. A patch is an UPDATE, or a CREATE if there is no object yet. */
  operation: AdmissionOperation = 'CREATE';
  /** The name of the object that admission is asked about. '' if it will be generated later. */
  objectName = '';
  reinvocation: Reinvocation | undefined;
  /** Set if a subresource writes the resource itself. managedFields then show the subresource's name. */
  readonly writtenThrough: string | undefined;
  /** After the deadline nobody waits for the answer, so nothing is written any more. */
  deadline: Deadline | undefined;
  /** The HTTP code of the answer. It is 201 if something was created. */
  code: 200 | 201 | 202 = 200;
  warnings: string[] | undefined;
  /** More annotations for the request's audit event. Undefined if the request is not audited. */
  auditAnnotations: Map<string, string> | undefined;

  constructor(user: UserInfo, asked: Asked, untrusted: boolean) {
    this.verb = asked.verb;
    this.group = asked.group;
    this.version = asked.version;
    this.resource = asked.resource;
    this.subresource = asked.subresource;
    this.namespace = asked.namespace ?? '';
    this.name = asked.name ?? '';
    this.path = asked.path;
    this.user = user;
    this.untrusted = untrusted;
    this.query = asked.query ?? noQuery;
    this.body = asked.body;
    this.patchType = asked.patchType;
    this.command = asked.command;
  }

  get definition(): ResourceDefinition | undefined {
    return this.endpoint?.definition;
  }

  get dryRun(): boolean {
    return this.query.dryRun === 'All';
  }

  /** For options in the body that ask for a dry run. */
  makeDryRun(): void {
    this.query = { ...this.query, dryRun: 'All' };
  }
}

/** The same record after the entrance: its kind is served, and its user is allowed. */
export interface Call extends IncomingCall {
  readonly verb: Verb;
  readonly definition: ResourceDefinition;
  readonly endpoint: Endpoint;
  readonly note: RequestNote;
}

/** The same record as admission plugins see it. The name in the URL is hidden, because they need `objectName`. */
export type AdmissionCall = Omit<Call, 'name'>;

/** CONNECT is for exec, attach, port-forward and proxy. Its object contains the options of the connection. */
export type AdmissionOperation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';

/** After a change by a webhook or policy, all plugins run once more. Kubernetes: admission.ReinvocationContext. */
export interface Reinvocation {
  /** True if a plugin has asked for the second run. */
  wanted: boolean;
  /** True during the second run. */
  again: boolean;
  /** What plugins remember from the first run, by plugin name. */
  readonly states: Map<string, unknown>;
}

/** The time by which a request must be finished. */
export interface Deadline {
  /** On the clock's elapsedMs. */
  readonly atMs: number;
  readonly expired: boolean;
  /** True if the client has closed its connection. */
  readonly isAbandoned?: () => boolean;
}

/** The record for a write that a request makes on its way, for example that of a Deployment for its scale. */
export function innerCall(call: Call, changes: Partial<Call>): Call {
  return Object.assign(new IncomingCall(call.user, call as Asked, call.untrusted), call, changes);
}

/** True for the verbs that work on all objects that a selector matches. */
export function isForMany(verb: string): boolean {
  return verb === 'list' || verb === 'watch' || verb === 'deletecollection';
}

/**
 * The request as rules see it. That is the record itself, but for two cases: the namespace of a Namespace is its own
 * name, and a selector for one name counts as that name. The registry selects by the same `query.fieldSelector`, so
 * such a request reaches no other object. Kubernetes: RequestInfoFactory.
 */
export function infoOf(call: IncomingCall): RequestInfo {
  const isNamespace = call.resource === 'namespaces' && call.group === '';
  const fieldSelector = isForMany(call.verb) ? call.query.fieldSelector : undefined;
  if (!isNamespace && fieldSelector === undefined) return call;
  return {
    ...call,
    namespace: isNamespace ? call.name : call.namespace,
    name: call.name || selectedName(fieldSelector ?? ''),
    fieldSelector,
  };
}

function selectedName(fieldSelector: string): string {
  try {
    return requiredValue(parseFieldSelector(fieldSelector), 'metadata.name') ?? '';
  } catch {
    return ''; // the registry refuses this selector
  }
}

/** Adds a warning for the client. */
export function warn(call: Pick<Call, 'warnings'>, text: string): void {
  (call.warnings ??= []).push(text);
}

/** Adds an annotation to the audit event, if there is one. Kubernetes: audit.AddAuditAnnotation. */
export function annotate(call: Pick<Call, 'auditAnnotations'>, key: string, value: string): void {
  call.auditAnnotations?.set(key, value);
}
