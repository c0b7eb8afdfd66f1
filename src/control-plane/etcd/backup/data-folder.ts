/** The database in etcd's data folder. */
export const databasePath: string = 'member/snap/db';

/** The first file of the write-ahead log. On a node it holds one of `walNotes` instead of a log. */
export const walPath: string = 'member/wal/0000000000000000-0000000000000000.wal';

/** The states of a data folder on a node. They are stored on the nodes' disks, so their texts must not change. */
export const walNotes: Readonly<Record<'restored' | 'inUse', string>> = {
  restored: 'Restored from a snapshot. etcd loads member/snap/db when it first starts from this folder.\n',
  inUse: "The lab keeps etcd's keys outside of the node. To back them up, use etcdctl snapshot save.\n",
};
