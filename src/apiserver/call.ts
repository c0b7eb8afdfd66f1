import { parseFieldSelector, requiredValue, type ResourceDefinition } from '../api/index.ts';
import type { ApiRequest, PatchType, RequestQuery, Verb } from '../client/index.ts';
import type { RequestInfo, UserInfo } from './attributes.ts';
import type { Endpoint } from './registry/endpoint.ts';
import type { RequestNote } from './tracing/note.ts';

/**
 * The one record of a request. It is made at the door, and each stage fills in what it finds out. Flow control, audit,
 * authorization, admission and the registry all read this same object. Only a watch and the admission of a connection
 * get a new one from the HTTP server.
 */
export interface NewCall extends RequestInfo {
  /** '' if the resource has no namespaces. */
  namespace: string;
  fieldSelector: string | undefined;
  user: UserInfo;
  /** True for requests from outside this process, whose bodies must be checked. */
  readonly untrusted: boolean;
  query: RequestQuery;
  body: unknown;
  patchType: PatchType | undefined;
  /** The kubectl command that sends the request. */
  readonly command: string | undefined;
  dryRun: boolean;
  /** The kind, if it is served. The entrance looks again, because it may have changed while the request waited. */
  definition: ResourceDefinition | undefined;
  endpoint: Endpoint | undefined;
  /** The notes for the request's trace. */
  note: RequestNote | undefined;
  /** What admission is asked about now. A patch is an UPDATE, or a CREATE if there is no object yet. */
  operation: AdmissionOperation;
  /** Plugins need this, not `name`, which is '' for a POST. '' if the name will be generated later. */
  objectName: string;
  reinvocation: Reinvocation | undefined;
  /** Set if a subresource writes the resource itself. managedFields then show the subresource's name. */
  readonly writtenThrough: string | undefined;
  /** After the deadline nobody waits for the answer, so nothing is written any more. */
  deadline: Deadline | undefined;
  /** The HTTP code of the answer. It is 201 if something was created. */
  code: 200 | 201 | 202;
  warnings: string[] | undefined;
  /** More annotations for the request's audit event. Undefined if the request is not audited. */
  auditAnnotations: Map<string, string> | undefined;
}

/** The same record after the entrance: its kind is served, and its user is allowed. */
export interface Call extends NewCall {
  readonly verb: Verb;
  readonly definition: ResourceDefinition;
  readonly endpoint: Endpoint;
  readonly note: RequestNote;
}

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

type Asked = Omit<ApiRequest, 'verb' | 'subresource' | 'command'> &
  Pick<RequestInfo, 'verb' | 'subresource' | 'path'> & { readonly command?: string | undefined };

const noQuery: RequestQuery = Object.freeze({});

/** Makes the record. It has all fields from the start, so that all records have one shape in memory. */
export function newCall(user: UserInfo, asked: Asked, untrusted: boolean): NewCall {
  const { verb, query = noQuery } = asked;
  return {
    verb,
    group: asked.group,
    version: asked.version,
    resource: asked.resource,
    subresource: asked.subresource,
    namespace: asked.namespace ?? '',
    name: asked.name ?? '',
    path: asked.path,
    fieldSelector: isForMany(verb) ? query.fieldSelector : undefined,
    user,
    untrusted,
    query,
    body: asked.body,
    patchType: asked.patchType,
    command: asked.command,
    dryRun: query.dryRun === 'All',
    definition: undefined,
    endpoint: undefined,
    note: undefined,
    operation: 'CREATE',
    objectName: '',
    reinvocation: undefined,
    writtenThrough: undefined,
    deadline: undefined,
    code: 200,
    warnings: undefined,
    auditAnnotations: undefined,
  };
}

/** True for the verbs that work on all objects that a selector matches. */
export function isForMany(verb: string): boolean {
  return verb === 'list' || verb === 'watch' || verb === 'deletecollection';
}

/**
 * The request as rules see it. That is the record itself, but for two cases: the namespace of a Namespace is its own
 * name, and a selector for one name counts as that name. Kubernetes: RequestInfoFactory.
 */
export function infoOf(call: NewCall): RequestInfo {
  const isNamespace = call.resource === 'namespaces' && call.group === '';
  if (!isNamespace && call.fieldSelector === undefined) return call;
  return {
    ...call,
    namespace: isNamespace ? call.name : call.namespace,
    name: call.name || selectedName(call.fieldSelector ?? ''),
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
export function warn(call: NewCall, text: string): void {
  (call.warnings ??= []).push(text);
}

/** Adds an annotation to the audit event, if there is one. Kubernetes: audit.AddAuditAnnotation. */
export function annotate(call: NewCall, key: string, value: string): void {
  call.auditAnnotations?.set(key, value);
}
