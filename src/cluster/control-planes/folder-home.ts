import { decodeText, encodeText, messageOf } from '../../base/index.ts';
import { keysWithoutPast, reviveStoredValue } from '../../apiserver/index.ts';
import {
  type Contents,
  type DiskStoreOptions,
  onlyMember,
  openDiskStore,
  StoreError,
  writeStoreFiles,
} from '../../etcd/index.ts';
import { type Clock, type Disk, subDisk } from '../../world/index.ts';
import { Archive } from './archive.ts';
import { type EtcdHome, type EtcdWorld, openRaft } from './etcd-home.ts';

const storeFolder = 'etcd';
const raftFolder = 'raft';
/** The old revisions and their moments. */
export const pastFolder = `${storeFolder}/past`;
/** This file names the folder that has the cluster's data. Writing it is the one step that moves the data. */
const inUseFile = 'in-use';

interface FolderHomeOptions {
  /** The lab's folder. */
  readonly disk: Disk;
  /** True if a cluster has run in it before. If the store is empty then, it is damaged. */
  readonly hadData: boolean;
  /** If files are damaged, opens with everything that can be read, and logs what is lost. */
  readonly salvage: boolean;
  readonly log: (line: string) => void;
}

/**
 * Keeps one member in etcd/, and several in raft/etcd-1, raft/etcd-2, …. Then etcd/ is only the archive for the time
 * line. Opening throws StoreError corrupt with a report that starts with the damaged file.
 */
export function folderHome({ disk, hadData, salvage, log }: FolderHomeOptions): EtcdHome {
  let isFullSaid = false;
  const onFull = () => {
    if (!isFullSaid)
      log(`${storeFolder}: database space exceeded. Nothing new can be stored until you delete objects.`);
    isFullSaid = true;
  };
  const openStore = (machineClock: Clock, options: Partial<DiskStoreOptions>) =>
    openDiskStore({
      disk: subDisk(disk, storeFolder),
      revive: reviveStoredValue,
      past: {
        disk: subDisk(disk, pastFolder),
        clock: machineClock,
        leaveOut: keysWithoutPast,
        onProblem: (line) => log(`${pastFolder}: ${line}`),
      },
      ...options,
    });
  const openOne = async ({ clock, machineClock }: EtcdWorld) => {
    const onFailure = (cause: string) =>
      log(
        `${storeFolder}: nothing can be written any more: ${cause}. Remove the cause and start the cluster again. All that was acknowledged is safe.`,
      );
    const onSalvage = (report: string) =>
      log(`${storeFolder}/${report}. A copy of the damaged file is in ${storeFolder}/damaged.`);
    const onFlaw = (report: string) => log(`${storeFolder}/${report}`);
    const options = { clock, hadData, onFull, onFailure, onFlaw, ...(salvage && { onSalvage }) };
    return onlyMember(await openStore(machineClock, options).catch(inFolder(storeFolder)));
  };
  /** Writes etcd/ anew. Its past stays if it leads up to the contents. */
  const writeStore = async (contents: Contents, keepsPast: boolean) => {
    if (!keepsPast) await disk.remove(storeFolder);
    await writeStoreFiles(subDisk(disk, storeFolder), contents);
  };
  let archive: Archive | undefined;
  const openSeveral = (world: EtcdWorld, count: number, contents?: Contents) =>
    openRaft(world, count, {
      disk: subDisk(disk, raftFolder),
      ...(contents === undefined ? { hadData: true } : { contents }),
      onFull,
      onFailure: (name, cause) => log(`${raftFolder}/${name}: the member has stopped: ${cause}`),
      ...(salvage && { onSalvage: (report) => log(`${raftFolder}/${report}`) }),
    }).catch(inFolder(raftFolder));
  const archived = ({ machineClock: clock }: EtcdWorld) =>
    (archive = new Archive({
      clock,
      open: () => openStore(clock, { hadData: true }),
      reset: (contents) => writeStore(contents, false),
      onProblem: (error) => log(`${storeFolder}: the time line can't be kept: ${messageOf(error)}`),
    }));
  const use = (folder: string) => disk.writeAtomic(inUseFile, encodeText(folder));

  return {
    async open(world) {
      const inUse = await disk.read(inUseFile);
      // A lab that has always had one member lacks the file. A damaged one is refused: a guess could pick old data.
      const folder = inUse === undefined ? storeFolder : decodeText(inUse);
      if (folder === storeFolder) return openOne(world);
      if (folder !== raftFolder)
        throw new StoreError('corrupt', `${inUseFile} must say ${storeFolder} or ${raftFolder}`);
      return archived(world).follow(await openSeveral(world, 3));
    },
    async move(world, contents, count) {
      if (count === 1) {
        await writeStore(contents, archive?.revision === contents.revision);
        await use(storeFolder);
        await disk.remove(raftFolder).catch(() => undefined); // the next move tries again
        return openOne(world);
      }
      await disk.remove(raftFolder);
      const members = await openSeveral(world, count, contents).catch(async (error: unknown) => {
        await disk.remove(raftFolder); // it may have filled the disk
        throw error;
      });
      await use(raftFolder).catch(async (error: unknown) => {
        await members.close();
        throw error;
      });
      return archived(world).follow(members);
    },
  };
}

/** Puts the folder before the report of a damaged file. */
const inFolder =
  (folder: string) =>
  (error: unknown): never => {
    const isDamage = error instanceof StoreError && error.code === 'corrupt';
    throw isDamage ? new StoreError('corrupt', `${folder}/${error.message}`) : error;
  };
