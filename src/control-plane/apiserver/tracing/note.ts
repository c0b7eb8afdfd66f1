import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { RequestQuery } from '../../../kubernetes/client/index.ts';
import type { RequestInfo, UserInfo } from '../attributes.ts';

/** Stands in the list of admission plugins for the defaults, which are filled in before them. */
export const defaultsStep = 'Defaults';

/**
 * An object before and after an admission plugin. It is a class, because V8 would soon put such literals among the old
 * objects. Then every stage of every new pod would stay until the next full garbage collection.
 */
export class NotedAdmission {
  readonly plugin: string;
  readonly before: KubernetesObject;
  readonly after: KubernetesObject;

  constructor(plugin: string, before: KubernetesObject, after: KubernetesObject) {
    this.plugin = plugin;
    this.before = before;
    this.after = after;
  }
}

const noAdmissions: readonly NotedAdmission[] = [];

/** The part of a request's record that is noted. */
interface Noted extends RequestInfo {
  readonly user: UserInfo;
  readonly query: RequestQuery;
  readonly command: string | undefined;
}

/** The longest possible name of an object. */
const nameLengthMax = 253;

/** Returns undefined for an empty name, and for one that is too long to exist and would only fill the memory. */
function possibleName(name: string | undefined): string | undefined {
  return !name || name.length > nameLengthMax ? undefined : name;
}

/**
 * What is noted about a request while it runs. It has only references and times, so it costs very little. RequestTraces
 * makes an object from it when somebody reads it. Times are the clock's elapsedMs, or 0 if the request did not get that
 * far. The request's body is not kept.
 */
export class RequestNote {
  /** The number of the request, counted since the server's start. 0 until the request has ended. */
  sequence = 0;
  readonly user: UserInfo;
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string | undefined;
  readonly namespace: string | undefined;
  name: string | undefined;
  readonly dryRun: boolean;
  readonly labelSelector: string | undefined;
  /** The kubectl command that sent the request. */
  readonly command: string | undefined;
  readonly startedMs: number;
  /** If false, startedMs is only approximate, and there are no other times. */
  readonly isTimed: boolean;
  authorizedMs = 0;
  mutatedMs = 0;
  validatedMs = 0;
  storedMs = 0;
  endedMs = 0;
  authorization = '';
  admissions: readonly NotedAdmission[] | undefined = undefined;
  /** The approximate length of the object's JSON. 0 if a component of this process wrote it. */
  objectBytes = 0;
  /** 0 if the request wrote nothing. */
  revision = 0;
  /** The key prefix of the written object. Its caches know who watches it. */
  prefix: string | undefined = undefined;
  code = 0;
  error: unknown = undefined;

  constructor(request: Noted, startedMs: number, isTimed: boolean) {
    this.user = request.user;
    this.verb = request.verb;
    this.group = request.group;
    this.version = request.version;
    this.resource = request.resource;
    this.subresource = possibleName(request.subresource);
    this.namespace = possibleName(request.namespace);
    this.name = possibleName(request.name);
    this.dryRun = request.query.dryRun === 'All';
    this.labelSelector = possibleName(request.query.labelSelector);
    this.command = possibleName(request.command);
    this.startedMs = startedMs;
    this.isTimed = isTimed;
  }

  /** Notes what an admission plugin has made of an object, if it has changed it. */
  addAdmission(plugin: string, before: KubernetesObject, after: KubernetesObject): void {
    if (before !== after)
      this.admissions = (this.admissions ?? noAdmissions).concat(new NotedAdmission(plugin, before, after));
  }
}
