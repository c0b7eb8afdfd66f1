import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn, wideColumn } from '../printers/columns.ts';
import { flag, int64, objectOf, text, texts } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';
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

const schema = objectOf(
  "RaftEntry is one of the latest entries in etcd's Raft log. Every write is one. To see only your own, use --field-selector spec.origin=Person. With one control plane there is no Raft, and so there are no entries.",
  {
    spec: objectOf('What the entry says.', {
      index: int64('Its place in the log.'),
      term: int64('The term of the leader that proposed it.'),
      origin: text(
        'Person: somebody outside of the cluster asked for it. Component: a part of Kubernetes. Heartbeat: the renewal of a Lease. Raft: it changes no key, like the first entry of a new leader.',
      ),
      verb: text("create, update or delete for an object. Otherwise etcd's own word."),
      key: text('The key in etcd.'),
      object: objectOf('The object that is stored under the key.', {
        group: text(),
        resource: text(),
        namespace: text(),
        name: text(),
      }),
      user: text('Who asked for it, if that is known.'),
      command: text('The kubectl command that asked for it.'),
    }),
    status: objectOf('How far it has come.', {
      holders: texts('The members that have it on their disks.'),
      committed: flag('True if a quorum has it, so that it can never be lost.'),
    }),
  },
);

/** The latest entries of the Raft log. */
export const raftEntries = defineLabResource<RaftEntry>({
  resource: 'raftentries',
  kind: 'RaftEntry',
  openApi: schema,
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
