import { type Disposable, serverText } from '../../base/index.ts';
import { FileError, type Volume } from '../../linux/kernel/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import type { RedisSession } from './redis-session.ts';
import type { RedisState } from './redis-state.ts';
import { EndOfInput, RespReader } from './resp-reader.ts';
import { RedisError, type Reply, errorIn, writeReply } from './resp.ts';

/** The append-only file is written anew when it has grown by so many bytes. */
const growthBytesMax = 8 * 1024 * 1024;

type FileSetting = 'dbfilename' | 'appendfilename';

/** Redis' snapshot and its append-only file. In the lab both contain commands. */
export class RedisFiles {
  savedAtMs: number;
  private readonly server: RedisState;
  private savedChanges = 0;
  private grownBytes = 0;
  private hasSaveFailed = false;
  private isLoaded = false;
  private unsynced: Volume | undefined;
  private planned: { readonly atMs: number; readonly timer: Disposable } | undefined;

  constructor(server: RedisState) {
    this.server = server;
    this.savedAtMs = server.process.system.nowMs();
    server.process.onExit(() => this.planned?.timer.dispose());
  }

  get appends(): boolean {
    return this.server.settings.get('appendonly') === 'yes';
  }

  /** Resolves when what the last command wrote is on the machine's disk. Undefined: its answer need not wait. */
  sync(): Promise<void> | undefined {
    const volume = this.unsynced;
    this.unsynced = undefined;
    return volume?.sync === undefined ? undefined : this.server.process.system.files.sync([volume]);
  }

  /**
   * Loads the data of the last run. A last command that is cut off is left out, if `aof-load-truncated` allows it.
   * Throws RedisError or FileError.
   */
  async load(session: RedisSession): Promise<void> {
    const { server } = this;
    const { files } = server.process.system;
    const path = this.pathOf(this.appends ? 'appendfilename' : 'dbfilename');
    if (files.find(path) !== undefined) {
      const chunks = [files.readFile(path)];
      const reader = new RespReader(server.process, async () => chunks.pop());
      try {
        while (reader.hasMore || chunks[0]?.length) {
          if (errorIn(await server.alone(server.execute(session, await reader.command()))) === undefined) continue;
          throw new RedisError(
            serverText("Bad file format reading {0}: this lab's redis reads only its own files", path),
          );
        }
      } catch (error) {
        if (!(error instanceof EndOfInput)) throw error;
        if (this.appends && !server.settings.isOn('aof-load-truncated'))
          throw new RedisError(`Unexpected end of file reading the append only file ${path}`);
      }
      server.log(`DB loaded from ${this.appends ? 'append only file' : 'disk'}`);
    }
    this.savedChanges = server.changes;
    this.isLoaded = true;
    if (this.appends && !(await server.alone(this.save('appendfilename'))))
      throw new RedisError("Can't open the append-only file");
  }

  /** Replaces a file by the current data, in one step. If it fails, logs why and returns false. */
  *save(file: FileSetting): Work<boolean> {
    const { server } = this;
    const { system } = server.process;
    const path = this.pathOf(file);
    try {
      system.files.writeFile(`${path}.tmp`, new Uint8Array(0));
      for (const words of server.snapshot()) yield* this.append(`${path}.tmp`, words);
      system.files.rename(`${path}.tmp`, path);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const isRefused = file === 'dbfilename' && error.code !== 'ENOSPC';
      const what = isRefused
        ? `opening the temp RDB file temp-${server.process.pid}.rdb (in server root dir ${server.settings.get('dir')}) for saving`
        : `saving ${path}`;
      server.log(`Failed ${what}: ${error.message}`, '#');
      return false;
    }
    if (file === 'appendfilename') this.grownBytes = 0;
    else {
      this.hasSaveFailed = false;
      this.savedAtMs = system.nowMs();
      this.savedChanges = server.changes;
      this.planSave();
      server.log('DB saved on disk');
    }
    return true;
  }

  /** Saves the snapshot. After a failure, writes are refused until a save succeeds. */
  *saveInBackground(): Work<void> {
    this.hasSaveFailed = !(yield* this.save('dbfilename'));
  }

  /** Throws RedisError if a failed snapshot stops writes. It tries again first, where Redis does so every 5 s. */
  *checkWritable(): Work<void> {
    const { settings } = this.server;
    if (!this.hasSaveFailed || settings.get('save') === '' || settings.get('stop-writes-on-bgsave-error') === 'no')
      return;
    if (yield* this.save('dbfilename')) return;
    throw new RedisError(
      "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. Commands that may modify the data set are disabled, because this instance is configured to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). Please check the Redis logs for details about the RDB error.",
    );
  }

  /** Call this with commands that changed data, before their client gets its answer. */
  *record(commands: Reply): Work<void> {
    if (!this.isLoaded) return;
    this.planSave();
    if (!this.appends) return;
    try {
      this.grownBytes += yield* this.append(this.pathOf('appendfilename'), commands);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new RedisError(`MISCONF Errors writing to the AOF file: ${error.message}`);
    }
    if (this.grownBytes > growthBytesMax) yield* this.save('appendfilename');
  }

  /** `save 300 100` means: 300 seconds after the last snapshot, if there were 100 changes. */
  private planSave(): void {
    const { server } = this;
    let atMs = Infinity;
    for (const [, seconds, changes] of server.settings.get('save').matchAll(/(\d{1,6}) (\d+)/g)) {
      if (server.changes - this.savedChanges >= Math.max(1, Number(changes)))
        atMs = Math.min(atMs, this.savedAtMs + Number(seconds) * 1000);
    }
    if (atMs === this.planned?.atMs) return;
    this.planned?.timer.dispose();
    const { clock } = server.process.system;
    const save = () => void server.alone(this.saveInBackground());
    this.planned = atMs === Infinity ? undefined : { atMs, timer: clock.schedule(atMs - clock.nowMs(), save) };
  }

  private *append(path: string, commands: Reply): Work<number> {
    const { system } = this.server.process;
    const { node, volume } = system.files.open(path, { write: true, create: true });
    if (node.kind !== 'file') return 0;
    const before = node.lengthBytes;
    if (path.endsWith('.tmp') || this.server.settings.get('appendfsync') === 'always') this.unsynced = volume;
    yield* writeReply(commands, 2, (part) => volume.writeAt(node, node.lengthBytes, part, system.nowMs()));
    yield;
    return node.lengthBytes - before;
  }

  private pathOf(file: FileSetting): string {
    const { process, settings } = this.server;
    return process.path(`${settings.get('dir')}/${settings.get(file)}`);
  }
}
