import { concatBytes, serverText, type Translate } from '../../../base/index.ts';
import {
  BackupError,
  hasChecksum,
  statusOfBackup,
  verifyChecksum,
  walNotes,
  walPath,
  withoutChecksum,
} from '../../../control-plane/etcd/backup/index.ts';
import { flag } from '../../shared/index.ts';
import { type Call, command, onlyArgument } from '../command.ts';
import { EtcdctlExit, problemOf } from '../exit.ts';
import { rowsOf, show, sizeText } from '../output.ts';

export const snapshotSave = command({
  usage: '<file>',
  summary: 'Saves all keys of one member to a file',
  async run({ args, etcd, machine, print }, { endpoints }) {
    const file = onlyArgument(args, 'snapshot save expects one argument');
    const failure = (message: string) => new EtcdctlExit('interrupted', message);
    if (endpoints.length > 1)
      throw failure(`snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`);
    const client = await etcd.reach();
    try {
      const parts: Uint8Array[] = [];
      for await (const { blob } of client.snapshot({})) parts.push(blob);
      const snapshot = concatBytes(parts);
      if (!hasChecksum(snapshot)) throw new Error(`sha256 checksum not found [bytes: ${snapshot.length}]`);
      await machine.files.write(file, snapshot, 0o600, 'name'); // it has all Secrets
    } catch (error) {
      throw failure(problemOf(error));
    }
    await print(`Snapshot saved at ${file}`);
  },
});

export const snapshotStatus = command({
  usage: '<file>',
  summary: 'Prints the checksum, the revision, the number of keys and the size of a snapshot',
  async run(call) {
    const status = statusOfBackup(await readSnapshot(call, 'status'));
    const { hash, revision, totalKey, totalSize } = status;
    const row = [hash.toString(16), revision, totalKey, sizeText(totalSize)];
    await show(call, { ...rowsOf(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'], [row]), json: status });
  },
});

/** Commands from tutorials have these. */
const clusterFlags = flag.named(
  'initial-advertise-peer-urls initial-cluster initial-cluster-token wal-dir',
  flag.notSimulated(flag.text('it keeps its own members and their logs')),
);

export const snapshotRestore = command({
  usage: '<file>',
  summary: 'Checks a snapshot, and unpacks it into a new folder. The running lab does not change',
  flags: {
    ...clusterFlags,
    'data-dir': flag.text('the new folder (default: <name>.etcd)'),
    name: flag.text('the name of the member', { default: 'default' }),
    'skip-hash-check': flag.boolean("accepts a file without a checksum, such as a copy of etcd's own file"),
  },
  async run(call, { 'data-dir': dataDir, name, 'skip-hash-check': skipHashCheck }) {
    const { files } = call.machine;
    const snapshot = await readSnapshot(call, 'restore');
    if (dataDir && name !== 'default')
      await call.warn(serverText('WARNING: --name has no effect in the lab: it keeps its own members.'));
    const folder = dataDir || `${name}.etcd`;
    if ((await files.list(folder).catch(() => [])).length > 0) throw new Error(`data-dir "${folder}" exists`);
    if (!skipHashCheck) await checkHash(snapshot);
    statusOfBackup(snapshot); // throws if it is no database
    const database = files.join(folder, 'member', 'snap', 'db');
    await files.makeFolder(files.join(folder, 'member', 'snap'));
    await files.write(database, withoutChecksum(snapshot), 0o600);
    if (call.machine.isContainer) {
      // etcd looks for this file, so it comes last.
      await files.makeFolder(files.join(folder, 'member', 'wal'));
      await files.write(files.join(folder, walPath), walNotes.restored, 0o600);
      return call.warn(
        serverText('Restored the snapshot to {0}. The cluster changes when etcd starts from this folder.', folder),
      );
    }
    await call.warn([
      call.machine.errors.t(
        'Unpacked the snapshot to {0}. The real etcdctl also writes a log there, so that a new etcd can start from the folder.',
        database,
      ),
      howToRestore(folder, call.machine.errors.t),
    ]);
  },
});

/** Says that `snapshot restore` has not restored the lab, and what does. */
export const howToRestore = (source: string, t: Translate): string =>
  t('The running lab has not changed. To put it back to this snapshot, run: drydock restore {0}', source);

async function readSnapshot({ args, machine: { files } }: Call, verb: string): Promise<Uint8Array> {
  const file = onlyArgument(args, `snapshot ${verb} requires exactly one argument`);
  if (verb === 'status' && (await files.stat(file)) === undefined)
    throw new Error(`stat ${file}: no such file or directory`);
  return files.read(file);
}

async function checkHash(snapshot: Uint8Array): Promise<void> {
  if (!hasChecksum(snapshot)) throw new Error('snapshot missing hash but --skip-hash-check=false');
  await verifyChecksum(snapshot, async () => undefined).catch((error: unknown) => {
    throw error instanceof BackupError ? new Error(String(error.cause)) : error;
  });
}
