import { computedStrategy } from '../define-resource.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { flag, int32, objectOf, text, texts } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';
import { restoreBytesMax } from './names-and-limits.ts';

/** Some objects that a restore touches. */
export interface RestoredObjects {
  readonly count: number;
  /** The first few, like "Deployment shop/web". Namespaces and objects without an owner come first. */
  readonly examples: readonly string[];
}

/** Puts the whole cluster back to an earlier revision, or to a snapshot of etcd. */
export interface Restore extends KubernetesObject {
  readonly spec: { readonly revision?: string; readonly snapshot?: string };
  /** The server fills it in. */
  readonly status?: {
    readonly revision: string;
    readonly undoRevision?: string;
    readonly created: RestoredObjects;
    readonly changed: RestoredObjects;
    readonly deleted: RestoredObjects;
    readonly keepsSecrets: boolean;
    readonly fromAnotherLab: boolean;
    readonly clockMovedTo?: string;
    readonly untrusted?: readonly string[];
  };
}

const objects = (description: string) =>
  objectOf(description, {
    count: int32('How many.'),
    examples: texts('The first few.'),
  });
const schema = objectOf(
  'Restore puts the whole cluster back. Objects keep their uids, and all pods run anew. The files of volumes stay as they are. Only administrators can create one; a dry run tells what would change. The latest are listed until the lab stops.',
  {
    spec: objectOf('Where to go back to: a revision or a snapshot.', {
      revision: text('A revision of this cluster, for example one from: kubectl get moments.'),
      snapshot: text(
        `The file of etcdctl snapshot save, in base64, at most ${restoreBytesMax / 2 ** 20} MiB. It is not kept. The command drydock restore FILE sends it.`,
      ),
    }),
    status: objectOf('What was done.', {
      revision: text('The revision that was restored, of this cluster or of the snapshot.'),
      undoRevision: text('The last revision before the restore. Restore it to go back.'),
      created: objects('The objects that come back.'),
      changed: objects('The objects that change in more than their status.'),
      deleted: objects('The objects that go away.'),
      keepsSecrets: flag("True if the Secrets stay as they are, because the cluster's older past has none."),
      clockMovedTo: text("The cluster's new time, if it was put forward because the snapshot is ahead of it."),
      untrusted: texts('The objects from untrusted folders. Programs wait until the user trusts them.'),
      fromAnotherLab: flag('True if the snapshot was not made in this lab.'),
    }),
  },
);

/** On a Restore that etcd has made from its data folder: the name of its node. */
export const restoredOnLabel = 'lab.drydock.dev/restored-on';

/** The latest restores. They are kept in memory. */
export const restores = defineLabResource<Restore>({
  resource: 'restores',
  kind: 'Restore',
  openApi: schema,
  verbs: ['create', 'get', 'list', 'watch'],
  computed: true,
  columns: [
    nameColumn,
    column('From', 'string', 'What was restored.', ({ spec }) => (spec.revision ? 'revision' : 'snapshot')),
    column('Revision', 'string', 'Its revision.', ({ status }) => status?.revision ?? ''),
    column('Created', 'integer', 'Objects that came back.', ({ status }) => status?.created.count ?? 0),
    column('Changed', 'integer', 'Objects that changed.', ({ status }) => status?.changed.count ?? 0),
    column('Deleted', 'integer', 'Objects that went away.', ({ status }) => status?.deleted.count ?? 0),
    column('Undo', 'string', 'Restore this revision to go back.', ({ status }) => status?.undoRevision ?? ''),
    ageColumn,
  ],
  strategy: { ...computedStrategy(), validateCreate: validateSource },
});

function validateSource({ spec }: Restore): readonly FieldError[] {
  const { revision, snapshot } = spec ?? {};
  if (!revision) return snapshot ? [] : [required('spec', 'give a revision or a snapshot')];
  if (snapshot) return [invalid('spec.revision', revision, 'may not be given together with a snapshot')];
  return /^[1-9]\d{0,14}$/.test(revision) ? [] : [invalid('spec.revision', revision, 'must be a number above 0')];
}
