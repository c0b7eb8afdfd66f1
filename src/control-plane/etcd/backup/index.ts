export { BackupError } from './bolt-format.ts';
export type { Pause } from './pace.ts';
export { type BackupStatus, hasChecksum, readBackup, statusOfBackup, verifyChecksum, withoutChecksum } from './read.ts';
export { type BackupFile, writeBackup } from './write.ts';
export { databasePath, walNotes, walPath } from './data-folder.ts';
