import { computedStrategy, defineResource } from '../core/define.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn, wideColumn } from '../printers/columns.ts';
import { addSchema, schemaFromOpenApi } from '../schema/index.ts';
import type { MomentObject } from './moment.ts';

/** An entry of etcd's Raft log. Its name is its index and its term, like 0000001234-2. */
export interface RaftEntry extends KubernetesObject {
  readonly spec: {
    readonly index: number;
    readonly term: number;
    /** Person: a request from outside. Heartbeat: the renewal of a Lease. Raft: it changes no key. */
    readonly origin: 'Person' | 'Component' | 'Heartbeat' | 'Raft';
    /** create, update or delete for an object; otherwise etcd's own word, like put or compact. */
    readonly verb?: string;
    readonly key?: string;
    readonly object?: MomentObject;
    readonly user?: string;
    readonly command?: string;
  };
  readonly status: { readonly holders: readonly string[]; readonly committed: boolean };
}

const text = { type: 'string' } as const;
const count = { type: 'integer', format: 'int64' } as const;
const schema = addSchema(
  schemaFromOpenApi(
    'dev.drydock.lab.v1alpha1.RaftEntry',
    { group: 'lab.drydock.dev', version: 'v1alpha1', kind: 'RaftEntry' },
    {
      description:
        "RaftEntry is one of the latest entries in etcd's Raft log. Every write is one. To see only your own, use --field-selector spec.origin=Person. With one control plane there is no Raft, and so there are no entries.",
      type: 'object',
      properties: {
        spec: {
          description: 'What the entry says.',
          type: 'object',
          properties: {
            index: { ...count, description: 'Its place in the log.' },
            term: { ...count, description: 'The term of the leader that proposed it.' },
            origin: {
              ...text,
              description:
                'Person: somebody outside of the cluster asked for it. Component: a part of Kubernetes. Heartbeat: the renewal of a Lease. Raft: it changes no key, like the first entry of a new leader.',
            },
            verb: { ...text, description: "create, update or delete for an object. Otherwise etcd's own word." },
            key: { ...text, description: 'The key in etcd.' },
            object: {
              type: 'object',
              description: 'The object that is stored under the key.',
              properties: { group: text, resource: text, namespace: text, name: text },
            },
            user: { ...text, description: 'Who asked for it, if that is known.' },
            command: { ...text, description: 'The kubectl command that asked for it.' },
          },
        },
        status: {
          description: 'How far it has come.',
          type: 'object',
          properties: {
            holders: { type: 'array', items: text, description: 'The members that have it on their disks.' },
            committed: { type: 'boolean', description: 'True if a quorum has it, so that it can never be lost.' },
          },
        },
      },
    },
  ),
);

/** The latest entries of the Raft log. */
export const raftEntries = defineResource<RaftEntry>({
  group: 'lab.drydock.dev',
  version: 'v1alpha1',
  resource: 'raftentries',
  kind: 'RaftEntry',
  namespaced: false,
  schema: schema.name,
  verbs: ['get', 'list', 'watch'],
  computed: true,
  selectableFields: { 'spec.origin': ({ spec }) => spec.origin },
  columns: [
    nameColumn,
    column('Index', 'integer', 'Its place in the log.', ({ spec }) => spec.index),
    column('Term', 'integer', 'The term of the leader that proposed it.', ({ spec }) => spec.term),
    column('Origin', 'string', 'Person, Component, Heartbeat or Raft.', ({ spec }) => spec.origin),
    column('Verb', 'string', 'What it does.', ({ spec }) => spec.verb ?? '<none>'),
    column('Object', 'string', 'What it changes.', ({ spec: { object, key } }) =>
      object === undefined ? (key ?? '<none>') : `${object.resource}/${object.name}`,
    ),
    column('Holders', 'string', 'The members that have it.', ({ status }) => status.holders.join(',') || '<none>'),
    column('Committed', 'boolean', 'Whether a quorum has it.', ({ status }) => status.committed),
    wideColumn('User', 'string', 'Who asked for it.', ({ spec }) => spec.user ?? '<unknown>'),
  ],
  strategy: computedStrategy(),
});
