import type { Clock, Random } from '../../world/index.ts';
import type { Store } from '../../etcd/index.ts';
import type { ApiRequest, RequestQuery } from '../../client/index.ts';
import type { AdmissionChain, FolderNotes } from '../admission/index.ts';
import type { Freshness } from '../freshness.ts';
import type { Deadline, UserInfo } from '../server.ts';
import type { RequestNote } from '../tracing/index.ts';
import type { WatchCache } from '../watchcache/index.ts';
import type { Endpoint } from './endpoint.ts';
import type { PastReads } from './past-reads.ts';
import type { WriteHooks } from './write-hooks.ts';

/** What all functions of the registry need. */
export interface RegistryDeps {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly watchCache: WatchCache;
  readonly freshness: Freshness;
  readonly admission: AdmissionChain;
  readonly folderNotes: FolderNotes;
  readonly hooks: WriteHooks;
  readonly pastReads: PastReads;
  readonly onWrite: ((key: string, modRevision: number, user: UserInfo, command?: string) => void) | undefined;
  /** Throws Forbidden if the user of an update or patch may not create objects. */
  readonly authorizeCreate: (call: Call, name: string) => void;
}

/** A request on its way through the server. */
export interface Call {
  readonly user: UserInfo;
  readonly request: ApiRequest;
  readonly endpoint: Endpoint;
  readonly query: RequestQuery;
  /** '' if the resource has no namespaces. */
  readonly namespace: string;
  readonly dryRun: boolean;
  /** True for requests from outside this process, whose bodies must be checked. */
  readonly untrusted: boolean;
  /** Set if a subresource writes the resource itself. managedFields then show the subresource's name. */
  readonly writtenThrough?: string;
  /** The notes for the request's trace. */
  readonly note: RequestNote;
  /** The HTTP code of the answer. It is 201 if something was created. */
  code: 200 | 201 | 202;
  /** More annotations for the request's audit event. Undefined if the request is not audited. */
  readonly auditAnnotations?: Map<string, string> | undefined;
  warnings: string[] | undefined;
  /** After the deadline nobody waits for the answer, so nothing is written any more. */
  readonly deadline?: Deadline | undefined;
}

export const noQuery: RequestQuery = Object.freeze({});

/** Adds a warning for the client. */
export function warn(call: Call, text: string): void {
  (call.warnings ??= []).push(text);
}
