import { createWriteStream, existsSync, mkdirSync, readdirSync, statSync, type WriteStream } from 'node:fs';
import path from 'node:path';
import { finished } from 'node:stream/promises';
import { formatMicroTime } from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { removeFileSync, system } from '../../../platform/real/systems/index.ts';
import type { AuditSink } from '../audit/index.ts';

/** When the log is larger than this, a new file starts. Kubernetes: --audit-log-maxsize. */
const fileBytesMax = 100 * 1024 * 1024;
/** At most this many old logs are kept. Kubernetes: --audit-log-maxbackup. */
const backupsMax = 5;
/** If more events than this wait for a slow disk, new ones are dropped. */
const waitingBytesMax = 64 * 1024 * 1024;

export interface AuditLog extends AuditSink {
  /** Resolves when everything is written. */
  close(): Promise<void>;
}

/**
 * Writes audit events to the end of a file with mode 0600. A full file is renamed to NAME-TIME.EXTENSION. Throws if the
 * folder can't be created. Kubernetes: plugin/audit/log, lumberjack.
 */
export function openAuditLog(
  file: string,
  clock: Clock,
  onError: (text: string) => void,
  bytesMax = fileBytesMax,
  replaceFile = system.replaceFile,
): AuditLog {
  mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
  let bytes = existsSync(file) ? statSync(file).size : 0;
  let isBroken = false;
  const open = (): WriteStream => {
    const stream = createWriteStream(file, { flags: 'a', mode: 0o600 });
    stream.on('error', (error) => {
      if (!isBroken) onError(`audit log ${file}: ${error.message}`);
      isBroken = true;
    });
    return stream;
  };
  let stream = open();
  /** Lines that wait while a full file is put aside. On Windows this can take seconds. */
  let held: string[] | undefined;
  let turning: Promise<void> | undefined;
  const turnOver = async () => {
    held = [];
    bytes = 0;
    await finished(stream.end()).catch(() => undefined); // open() has reported this error
    try {
      await replaceFile(file, backupName(file, clock.nowMs()));
      dropOldBackups(file);
    } catch (error) {
      onError(`audit log ${file} is full and goes on growing: ${messageOf(error)}`);
    }
    stream = open();
    for (const line of held) stream.write(line);
    held = undefined;
  };
  return {
    write(line) {
      if (isBroken || (held === undefined ? stream.writableLength : bytes) > waitingBytesMax) return;
      const size = Buffer.byteLength(line);
      if (held === undefined && bytes > 0 && bytes + size > bytesMax) turning = turnOver();
      bytes += size;
      if (held === undefined) stream.write(line);
      else held.push(line);
    },
    async close() {
      await turning;
      if (!isBroken) await finished(stream.end()).catch(() => undefined);
    },
  };
}

function backupName(file: string, nowMs: number): string {
  const { dir, name, ext } = path.parse(file);
  return path.join(dir, `${name}-${formatMicroTime(nowMs).replaceAll(':', '-').replace('Z', '')}${ext}`);
}

/** The names contain the time, so they can be sorted by it. */
function dropOldBackups(file: string): void {
  const { dir, name, ext } = path.parse(file);
  const backups = readdirSync(dir)
    .filter((each) => each.startsWith(`${name}-`) && each.endsWith(ext))
    .sort();
  for (const old of backups.slice(0, -backupsMax)) removeFileSync(path.join(dir, old));
}
