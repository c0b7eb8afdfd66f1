import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { flag, int64, listOf, objectOf, text, texts } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/**
 * The ports, paths and variable names that one container of a pod or of Docker has used. The schema describes the fields.
 * - What `exec` does counts too, so a look at a mounted file makes its mount a used one.
 * - The ports of an ended run stay until another port opens.
 * - Lookups of packages are not seen, and of Node.js only reads of unset variables.
 * - Nothing follows from a path that a `truncated` list lacks.
 */
export interface ContainerAccess {
  readonly name: string;
  readonly missing: readonly string[];
  readonly hidden: readonly string[];
  readonly refused: readonly string[];
  readonly refusal?: RefusedOperation;
  readonly opened: readonly string[];
  readonly created: readonly string[];
  readonly unusedMounts: readonly string[];
  readonly unsetVariables: readonly string[];
  readonly unreadVariables: readonly string[];
  readonly hasUnseenReads: boolean;
  readonly truncated: readonly string[];
  readonly ports?: readonly number[];
  readonly takenPort?: number;
  readonly built?: readonly string[];
  readonly installed?: readonly string[];
  readonly covered?: readonly CoveredFile[];
  readonly command?: CommandSources | undefined;
  readonly database?: {
    readonly engine: 'postgres' | 'redis';
    readonly folder: string;
    readonly role: 'store' | 'cache' | 'replica';
    readonly savesNothing?: boolean;
  };
  readonly wait?: { readonly for: 'transaction' | 'lock'; readonly client: string; readonly holder: string };
  readonly full?: {
    readonly of: 'table' | 'volume' | 'lab' | 'transaction' | 'disk';
    readonly bytes: number;
    readonly path: string;
  };
}

/** A file operation that was refused. The schema describes the fields. */
export interface RefusedOperation {
  readonly operation: 'read' | 'write' | 'create' | 'remove' | 'chown' | 'chmod' | 'execute' | 'lookup';
  readonly path: string;
  readonly uid: number;
  readonly isOtherUser?: boolean;
  readonly file: { readonly path: string; readonly uid: number; readonly gid: number; readonly mode: number };
  readonly readOnly?: 'root' | 'mount';
}

/** A file or folder of an image that a mount hides. */
export interface CoveredFile {
  readonly path: string;
  readonly mountPath: string;
  /** What the mount had in its place at the start: nothing, an older file, or another one. */
  readonly state: 'absent' | 'older' | 'different';
  /** False for a file of the base image. */
  readonly isBuilt: boolean;
}

/** The parts from which a container's command line is made. The schema describes the fields. */
export interface CommandSources {
  readonly imageEntrypoint: readonly string[];
  readonly imageCmd: readonly string[];
  readonly imageStopSignal?: string;
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
}

/** The schema of CommandSources. */
export const commandSourcesSchema: ReturnType<typeof objectOf> = objectOf('The parts of its command line.', {
  imageEntrypoint: texts("The image's ENTRYPOINT."),
  imageCmd: texts("The image's CMD."),
  imageStopSignal: text("The STOPSIGNAL of a pod's image, unless that is SIGTERM."),
  entrypoint: texts('What a container of Docker has in place of ENTRYPOINT.'),
  cmd: texts('What a container of Docker has in place of CMD.'),
});

/** A missing file that another pod of the workload has created outside a lasting volume. */
export interface StrandedFile {
  readonly container: string;
  readonly path: string;
  readonly holder?: string;
}

/**
 * What one pod of a controller has used. Its name is the uid of that controller, or else of the pod. A pod is in the list
 * if it has settings, a probe, a built image or ports to share, and is not in kube-system. Any other has only `openPorts`.
 */
export interface AccessReport extends KubernetesObject {
  readonly spec: {
    readonly pod: { readonly namespace: string; readonly name: string; readonly uid: string };
    readonly containers: readonly ContainerAccess[];
    readonly openPorts?: readonly number[];
    readonly stranded?: readonly StrandedFile[];
  };
}

/** The schema of a ContainerAccess. */
export const containerAccessSchema: ReturnType<typeof objectOf> = objectOf(
  'Each list is limited, and has no values or contents.',
  {
    name: text(),
    missing: texts('Paths that it has looked for in vain.'),
    hidden: texts('The same, for paths that its image has. Also folders of packages that a mount hides.'),
    refused: texts('Paths that it was not allowed to read or write.'),
    refusal: objectOf('The last file operation that this run was refused, unless it has opened a port since.', {
      operation: text('read, write, create, remove, chown, chmod, execute, or lookup of a path through a folder.'),
      path: text(),
      uid: int64('The user who has tried it.'),
      isOtherUser: flag('True if the container has started with another user.'),
      file: objectOf('The file whose rights have decided. For create and remove it is the folder.', {
        path: text(),
        uid: int64(),
        gid: int64(),
        mode: int64(),
      }),
      readOnly: text('root or mount, if it was refused because that is read-only.'),
    }),
    opened: texts('Files that it has opened.'),
    created: texts('Files that it has created.'),
    unusedMounts: texts('Mount paths at which it has opened, listed and created nothing.'),
    unsetVariables: texts('Variables that it has read, and was not given.'),
    unreadVariables: texts('Variables that it was given, and was not seen to read by name.'),
    hasUnseenReads: flag('True if a Node.js program may have read the unread variables.'),
    truncated: texts('The names of the lists from which an entry was left out.'),
    ports: listOf('The TCP ports on which it listens, or has listened last.', int64()),
    takenPort: int64('A TCP port that was in use when it wanted to listen, unless it has opened a port since.'),
    built: texts('Files that a build has added to its image. Those named like a missing path come first.'),
    installed: texts('Folders of Node.js or Python in which a build has installed packages.'),
    covered: listOf(
      'Files of its image that a mount hides.',
      objectOf('A file or folder.', {
        path: text(),
        mountPath: text(),
        state: text('What the mount had in its place at the start: absent, older or different.'),
        isBuilt: flag('False for a file of the base image.'),
      }),
    ),
    command: commandSourcesSchema,
    database: objectOf('The database server that it has started.', {
      engine: text('postgres or redis.'),
      folder: text('Where it keeps its data.'),
      role: text('store, replica, or cache for a Redis without a setting that turns on saving.'),
      savesNothing: flag('True for a cache that does not even save when it stops.'),
    }),
    wait: objectOf('A client of its PostgreSQL that has waited for another one for seconds.', {
      for: text('transaction, or lock for an advisory lock.'),
      client: text('The address of the client that waits.'),
      holder: text('The address of the client that it waits for.'),
    }),
    full: objectOf('The limit at which a statement of its PostgreSQL has failed.', {
      of: text('table, volume, lab for all volumes together, or transaction.'),
      bytes: int64(),
      path: text('The data folder.'),
    }),
  },
);

/** The files and variables that pods have used or missed. */
export const accessReports = defineLabResource<AccessReport>({
  resource: 'accessreports',
  kind: 'AccessReport',
  openApi: objectOf('AccessReport lists the files and variables that one pod of a workload has used or missed.', {
    spec: objectOf('The pod and its containers.', {
      pod: objectOf('The pod.', { namespace: text(), name: text(), uid: text() }),
      containers: listOf('The containers that have started.', containerAccessSchema),
      openPorts: listOf('The TCP ports that others can connect to now, in all pods of the controller.', int64()),
      stranded: listOf(
        'Missing files that another pod of the workload has created outside a lasting volume.',
        objectOf('A file.', {
          container: text(),
          path: text(),
          holder: text('The pod that has it, if that still runs.'),
        }),
      ),
    }),
  }),
  verbs: ['get', 'list', 'watch'],
  computed: true,
  columns: [nameColumn, column('Pod', 'string', 'The pod.', ({ spec: { pod } }) => `${pod.namespace}/${pod.name}`)],
  strategy: computedStrategy(),
});
