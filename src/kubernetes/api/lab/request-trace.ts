import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn, wideColumn } from '../printers/columns.ts';
import { flag, int64, listOf, objectOf, plainList, plainObject, text, texts, time } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** One stage of a request. */
export interface RequestStage {
  /** In this order: receiving, authorization, mutating, validating, storing, answering. */
  readonly name: string;
  readonly microseconds: number;
}

/** The changes of one admission plugin. The first can be `Defaults`: the fields that a new object lacked. */
export interface RequestAdmission {
  readonly plugin: string;
  /** JSON patch operations (RFC 6902), without the values of Secrets. */
  readonly patch: readonly object[];
}

/** One answered request: its user, its result, the time of each stage, and the watchers that were notified. */
export interface RequestTrace extends KubernetesObject {
  readonly spec: {
    readonly user: string;
    readonly groups: readonly string[];
    readonly verb: string;
    readonly group?: string;
    readonly version: string;
    readonly resource: string;
    readonly subresource?: string;
    readonly namespace?: string;
    readonly name?: string;
    readonly dryRun?: boolean;
    readonly labelSelector?: string;
    /** The kubectl command that sent the request, e.g. `kubectl get`. */
    readonly command?: string;
  };
  readonly status: {
    readonly code: number;
    readonly reason?: string;
    readonly message?: string;
    /** Why the request was allowed or denied. */
    readonly authorization?: string;
    /** When the request arrived, with microseconds. */
    readonly startTime: string;
    /** Absent, like microseconds, for reads inside the server's process while nobody watches the traces. */
    readonly stages?: readonly RequestStage[];
    readonly microseconds?: number;
    readonly admission?: readonly RequestAdmission[];
    /** The store's revision after the write. */
    readonly revision?: string;
    /** The users who watch the changed object, and the number of their watches. */
    readonly notified?: readonly { readonly user: string; readonly watches: number }[];
  };
}

const schema = objectOf(
  "RequestTrace describes one answered request to the API server: its stages, the changes by admission plugins, the store's revision and the users who were notified. The server keeps the latest ones in memory.",
  {
    spec: objectOf('The request and its user.', {
      user: text('User who sent the request.'),
      groups: texts('Groups of the user.'),
      verb: text('Verb of the request, as in RBAC.'),
      group: text(),
      version: text(),
      resource: text(),
      subresource: text(),
      namespace: text(),
      name: text(),
      dryRun: flag('Whether the request was a dry run.'),
      labelSelector: text('Label selector of a list.'),
      command: text('The kubectl command that sent the request.'),
    }),
    status: objectOf('Result of the request.', {
      code: int64('HTTP status code of the response.'),
      reason: text(),
      message: text(),
      authorization: text('Why it was allowed or denied.'),
      startTime: time('When the request arrived.'),
      stages: listOf(
        'Stages of the request in order, with their durations.',
        plainObject({ name: text(), microseconds: int64() }),
      ),
      microseconds: int64('Total duration.'),
      admission: listOf(
        'Changes by admission plugins.',
        plainObject({
          plugin: text(),
          patch: plainList({ type: 'object', 'x-kubernetes-preserve-unknown-fields': true }),
        }),
      ),
      revision: text("The store's revision after the write."),
      notified: listOf('Users who watch the changed object.', plainObject({ user: text(), watches: int64() })),
    }),
  },
);

/** The latest requests to the API server. A ring buffer in memory holds them. */
export const requestTraces = defineLabResource<RequestTrace>({
  resource: 'requesttraces',
  kind: 'RequestTrace',
  openApi: schema,
  verbs: ['get', 'list', 'watch'],
  computed: true,
  selectableFields: {
    'spec.user': (trace) => trace.spec.user,
    'spec.verb': (trace) => trace.spec.verb,
    'spec.resource': (trace) => trace.spec.resource,
    'spec.namespace': (trace) => trace.spec.namespace ?? '',
    'spec.name': (trace) => trace.spec.name ?? '',
    'spec.command': (trace) => trace.spec.command ?? '',
  },
  columns: [
    nameColumn,
    column('User', 'string', 'User who sent the request.', (trace) => trace.spec.user),
    column('Verb', 'string', 'Verb of the request.', (trace) => trace.spec.verb),
    column('Resource', 'string', 'Requested resource.', resourceText),
    column('Namespace', 'string', 'Namespace of the request.', (trace) => trace.spec.namespace ?? ''),
    column('Name', 'string', 'Name of the requested object.', (trace) => trace.spec.name ?? ''),
    column('Code', 'integer', 'HTTP status code of the response.', (trace) => trace.status.code),
    column('Took', 'string', 'Duration of the request.', (trace) => durationText(trace.status.microseconds)),
    column('Revision', 'string', "The store's revision after the write.", (trace) => trace.status.revision ?? ''),
    wideColumn('Stages', 'string', 'Time in each stage.', stagesText),
    wideColumn('Notified', 'string', 'Users who watch the changed object.', notifiedText),
  ],
  strategy: computedStrategy(),
});

function resourceText({ spec: { resource, subresource, group } }: RequestTrace): string {
  return `${resource}${group === undefined ? '' : `.${group}`}${subresource === undefined ? '' : `/${subresource}`}`;
}

function durationText(microseconds: number | undefined): string {
  if (microseconds === undefined) return '';
  return microseconds < 1000 ? `${microseconds}µs` : `${(microseconds / 1000).toFixed(1)}ms`;
}

function stagesText({ status }: RequestTrace): string {
  return (status.stages ?? []).map(({ name, microseconds }) => `${name} ${durationText(microseconds)}`).join(', ');
}

function notifiedText({ status }: RequestTrace): string {
  return (status.notified ?? []).map(({ user, watches }) => (watches === 1 ? user : `${user} ×${watches}`)).join(', ');
}
