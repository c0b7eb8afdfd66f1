import { labFullCode, createDeferred, type Disposable, serverText } from '../../../base/index.ts';
import type { ChildProcess, World } from '../../../platform/index.ts';
import {
  acceptConnections,
  type Connection,
  defineCommand,
  flag,
  formatCalendar,
  giveWay,
  reportStartFailure,
  StartFailure,
} from '../../../linux/lib/index.ts';
import { handleStop } from '../../apps/stop-handlers.ts';
import {
  type DatabaseTrouble,
  type FileSystemNode,
  isSameNode,
  type Process,
  type Program,
  Volume,
} from '../../../linux/kernel/index.ts';
import { MessageQueue, packMessage } from '../client/postgres-messages.ts';
import type { ProcessFiles } from '../../nodejs/child-run.ts';
import {
  type EngineEvent,
  type FileEvent,
  type Findings,
  type FirstStart,
  type Room,
  type Setting,
  eventsOfFile,
  packEvent,
  unpackEvent,
} from './engine-events.ts';
import { checkedConfiguration, prepareServer, type ServerPlan } from './prepare-server.ts';
import { readConfiguration, refuseProblems, type ServerConfiguration } from './server-configuration.ts';
import { listenAddresses, portOf, type Settings } from './server-settings.ts';
import { standbyWarning } from './standby.ts';
import { startChild } from './start-child.ts';
import { DiskRoom } from './disk-room.ts';
import { FolderSize } from './folder-size.ts';
import { WaitWatch } from './wait-watch.ts';

/** How many servers may run at once. Each needs about 250 MiB of the machine. */
const postgresServersMax = 6;
const postgresMemoryBytesMax = 1024 ** 3;
const postgresClientsMax = 100;
/** The settings that initdb writes, and that only tune. */
const initdbTuning =
  /^(?:autovacuum_worker_slots=16|dynamic_shared_memory_type=posix|log_file_mode=0640|log_timezone=.*|max_wal_size=64MB|min_wal_size=5MB|shared_buffers=128MB)$/;
/** The size of a data folder on a bind mount. It must fit into the child's memory. */
const boundFolderBytesMax = 256 * 1024 ** 2;

/** The data folders that are in use. */
const locked = new Set<FileSystemNode>();

/** `postgres`: PostgreSQL itself runs in a child process. Its connections and its files are the container's. */
export function createPostgresProgram(world: World, processFiles: ProcessFiles | undefined): Program {
  return defineCommand({
    summary: 'Run the PostgreSQL server on the data in $PGDATA',
    usage: '[SETTING]...',
    details: `Settings:
  -p PORT                      The port (default: 5432)
  -h ADDRESSES                 The addresses to listen on
  -c NAME=VALUE, --NAME=VALUE  A setting, such as timezone=Asia/Seoul
The log names the settings that only tune, and have no effect.`,
    syntax: 'operands',
    helpFlags: '-?',
    flags: {
      showsVersion: flag.boolean('-V --version', 'Show the version'),
    },
    async run(process, { showsVersion }) {
      if (showsVersion)
        return process
          .print('postgres (PostgreSQL) 18, from PGlite. All tags run this version in the lab.\n')
          .then(() => 0);
      const plan = await prepareServer(process).catch((error: unknown) => reportStartFailure(process, error));
      if (typeof plan === 'number') return plan;
      const { files } = process.system;
      const { data } = plan;
      if (processFiles === undefined)
        return process.complain(serverText("postgres: this lab can't start child processes"), 126);
      if (locked.size >= postgresServersMax)
        return process.complain(
          `${serverText('postgres: this lab runs at most {0} PostgreSQL servers at once', postgresServersMax)} (${labFullCode})`,
        );
      files.makeFolders(`${data}/global`);
      files.writeFile(`${data}/postmaster.opts`, new Uint8Array(0)); // now the folder is no longer shared with the image
      const { node } = files.get(data);
      if ([...locked].some((other) => isSameNode(other, node)))
        return process.complain(`FATAL:  lock file "postmaster.pid" already exists: another server uses "${data}"`);
      locked.add(node);
      process.system.spec.observer?.onDatabase({ engine: 'postgres', folder: data, role: 'store' });
      process.onExit(() => locked.delete(node));
      handleStop(process, 'clean'); // until the server runs, and sets its own
      const spec = { file: 'postgres-engine.js', memoryBytesMax: postgresMemoryBytesMax };
      const child = await startChild(world, processFiles, process, spec);
      const run = new PostgresRun(process, child, data, new DiskRoom(world.disk.reserve));
      return Promise.race([
        run.receive(),
        run.start(plan).catch((error: unknown) => reportStartFailure(process, error)),
      ]);
    },
  });
}

class PostgresRun {
  private readonly process: Process;
  private readonly child: ChildProcess;
  private readonly data: string;
  private configured = createDeferred<Findings>();
  private settings: Settings = new Map();
  private readonly alarms = new Map<number, Disposable>();
  private readonly connections = new Map<number, Connection>();
  private readonly size = new FolderSize();
  private readonly diskRoom: DiskRoom;
  private readonly waits: WaitWatch;
  private trouble: DatabaseTrouble = {};
  /** False while the files of a new database arrive. */
  private hasDatabase = false;
  private sent = Promise.resolve();
  private lastId = 0;
  private isStopping = false;
  /** Ends the wait for a client that reads slowly. */
  private wake = () => {};

  constructor(process: Process, child: ChildProcess, data: string, diskRoom: DiskRoom) {
    this.process = process;
    this.diskRoom = diskRoom;
    this.child = child;
    this.data = data;
    this.waits = new WaitWatch(process.system.clock, (wait) => this.report({ ...this.trouble, wait }));
    process.onExit(() => {
      this.waits.dispose();
      for (const alarm of this.alarms.values()) alarm.dispose();
      diskRoom.dispose();
      this.report({});
    });
  }

  async start({ first, configuration }: ServerPlan): Promise<number> {
    const { process } = this;
    this.hasDatabase = first === undefined;
    if (first === undefined) {
      await process.print('PostgreSQL Database directory appears to contain a database; Skipping initialization\n');
      await this.sendFolder('');
    } else
      await process.print(`Creating the database "${first.database}" for the user "${first.user}" in ${this.data}\n`);
    let ignored = await this.configure(configuration, { type: 'start', first, configuration: configuration.forEngine });
    this.log(
      serverText('LOG:  in this lab all tags run this version, and an open transaction makes all other clients wait'),
    );
    for (const signal of ['TERM', 'INT'] as const) process.handle(signal, () => this.stop());
    process.handle('HUP', () => this.reload());
    if (first !== undefined) {
      // Only now does the folder have its postgresql.conf, and the scripts may change it.
      await this.configure(checkedConfiguration(process, this.data));
      const code = await this.runFirstScripts(first);
      if (code !== 0) return code;
      ignored = await this.configure(checkedConfiguration(process, this.data));
    }
    this.noteIgnored(ignored);
    const port = portOf(process, this.settings);
    for (const address of listenAddresses(this.settings)) {
      acceptConnections(process, { port, address }, (connection, ip) => this.serve(connection, ip));
      this.log(`LOG:  listening on IPv4 address "${address}", port ${port}`);
    }
    this.log('LOG:  database system is ready to accept connections');
    const warning = standbyWarning(process, this.data);
    if (warning !== undefined) this.log(warning);
    return process.exited;
  }

  /** Handles the child's events until it ends. Rejects with FileError if the volume has no room for a new database. */
  async receive(): Promise<number> {
    const { process, child } = this;
    const queue = new MessageQueue();
    const { files } = process.system;
    const { volume } = files.get(this.data);
    for (let chunk = await child.stdout.read(); chunk !== undefined; chunk = await child.stdout.read()) {
      if (process.exitCode !== undefined) break;
      for (const message of queue.add(chunk)) {
        const [event, bytes] = unpackEvent(message);
        if (event.type === 'exit') {
          if (event.code === 0) this.log('LOG:  database system is shut down');
          return event.code;
        }
        if ('path' in event && event.type !== 'remove' && this.hasDatabase) {
          const neededBytes = this.size.bytesWrittenBy(event, bytes);
          if (volume.reserveRoom?.(neededBytes) === false && !(await this.diskRoom.makeRoom(volume, neededBytes))) {
            // PostgreSQL does the same when its log does not fit. No client has heard of what is dropped here.
            this.log(`PANIC:  could not write to file "${event.path.slice(1)}": No space left on device`);
            return 1;
          }
        }
        // On a claim, a commit is on the machine's disk before its client hears of it.
        if (event.type === 'data' && volume.sync !== undefined) await files.sync([volume]);
        if (process.exitCode === undefined) this.handle(event, bytes);
        if (event.type === 'data' && event.isPaced === true) await this.waitForClient(event.id);
      }
      await giveWay(process);
    }
    const { code = 137, isOutOfMemory } = await child.exited;
    if (isOutOfMemory) process.system.noteOutOfMemory(process);
    return code;
  }

  /** Has the engine check and apply a configuration, as at a start. Returns what only tunes. Throws StartFailure. */
  private async configure(
    { settings, forEngine, ignored }: ServerConfiguration,
    event: EngineEvent = { type: 'configure', configuration: forEngine, isReload: false },
  ): Promise<readonly Setting[]> {
    this.settings = settings;
    this.configured = createDeferred();
    await this.send(event);
    const findings = await this.process.block(this.configured.promise);
    refuseProblems(this.process, this.data, findings.problems);
    return [...ignored, ...findings.ignored];
  }

  private noteIgnored(settings: readonly Setting[]): void {
    const names = settings.filter(({ name, value }) => !initdbTuning.test(`${name}=${value}`)).map(({ name }) => name);
    if (names.length > 0)
      this.log(
        serverText(
          'LOG:  these settings only tune the server or its log, and have no effect in this lab: {0}',
          names.join(', '),
        ),
      );
  }

  private reload(): void {
    this.log('LOG:  received SIGHUP, reloading configuration files');
    try {
      const { forEngine, problems } = readConfiguration(this.process, this.data);
      for (const { text } of problems) this.log(`LOG:  ${text}`);
      if (problems.length === 0) void this.send({ type: 'configure', configuration: forEngine, isReload: true });
      else this.log('LOG:  configuration files contain errors; no changes were applied');
    } catch (error) {
      if (!(error instanceof StartFailure)) throw error;
      this.log(error.message);
    }
  }

  private setAlarm(event: EngineEvent & { type: 'alarm' }): void {
    this.alarms.get(event.id)?.dispose();
    if (this.connections.has(event.id))
      this.alarms.set(
        event.id,
        this.process.system.clock.schedule(event.afterMs, () => void this.send(event)),
      );
  }

  private stop(): void {
    this.isStopping = true;
    this.wake();
    void this.send({ type: 'stop' });
  }

  /** Waits until a client has room for more. A server that stops does not wait, because the client may never read. */
  private async waitForClient(id: number): Promise<void> {
    const connection = this.connections.get(id);
    if (connection === undefined || this.isStopping) return;
    const woken = createDeferred<void>();
    this.wake = woken.resolve;
    await Promise.race([connection.drained(), woken.promise]);
  }

  private handle(event: EngineEvent, bytes: Uint8Array): void {
    if (event.type === 'configured') {
      this.hasDatabase = true;
      if (event.isReload) for (const { text } of event.problems) this.log(`LOG:  ${text}`);
      else this.configured.resolve(event);
    } else if (event.type === 'reload') this.reload();
    else if (event.type === 'alarm') this.setAlarm(event);
    else if (event.type === 'log') this.log(event.text);
    else if (event.type === 'data') {
      this.connections.get(event.id)?.write(bytes);
      this.waits.answered(event.id);
    } else if (event.type === 'close') this.connections.get(event.id)?.close();
    else if (event.type === 'hold') this.waits.held(event.id);
    else if (event.type === 'lock') this.waits.blocked(event.id, event.holder);
    else if (event.type === 'full')
      this.report({ ...this.trouble, full: event.limit && { ...event.limit, path: this.data } });
    if (!('path' in event)) return;
    this.size.count(event, bytes);
    // The child keeps to the room that it was told. A write that it has made may pass the volume's size.
    if (this.hasDatabase) this.volume.beyondLimits(() => this.changeFile(event, bytes));
    else this.changeFile(event, bytes);
  }

  private get volume(): Volume {
    return this.process.system.files.get(this.data).volume;
  }

  private async room(): Promise<Room> {
    const writableBytes = await this.diskRoom.writableBytes(this.volume);
    const { move, pool } = this.volume;
    const { bytesMax, usedBytes } =
      move === undefined ? this.volume : { bytesMax: boundFolderBytesMax, usedBytes: this.size.bytes };
    const ownBytes = bytesMax - usedBytes;
    const sharedBytes = pool === undefined ? Infinity : pool.bytesMax - pool.usedBytes;
    return {
      fileBytesMax: Volume.fileBytesMax,
      folderBytesMax: this.size.bytes + Math.min(ownBytes, sharedBytes),
      limit: pool && sharedBytes < ownBytes ? { of: 'lab', bytes: pool.bytesMax } : { of: 'volume', bytes: bytesMax },
      writtenBytesMax: Number.isFinite(writableBytes) ? this.size.writtenBytes + writableBytes : undefined,
    };
  }

  /** Tells Why? what keeps clients from working. */
  private report(trouble: DatabaseTrouble): void {
    if (JSON.stringify(trouble) === JSON.stringify(this.trouble)) return;
    this.trouble = trouble;
    this.process.system.spec.observer?.onDatabaseTrouble(trouble);
  }

  private changeFile(event: FileEvent, bytes: Uint8Array): void {
    const { files, clock } = this.process.system;
    const path = this.data + event.path;
    if (event.type === 'folder') files.makeFolders(path);
    else if (event.type === 'rename') files.rename(path, this.data + event.to);
    else if ('at' in event && Number.isSafeInteger(event.at) && event.at >= 0) {
      const { node, volume } = files.open(path, { write: true, create: true, mode: 0o600 });
      if (node.kind !== 'file') return;
      if (event.type === 'write') volume.writeAt(node, event.at, bytes, clock.nowMs());
      else volume.truncate(node, event.at, clock.nowMs());
    } else if (files.find(path) !== undefined) files.remove(path);
  }

  /** The scripts get a port of their own, so that probes and other clients see the server only when it is complete. */
  private async runFirstScripts({ user, database }: FirstStart): Promise<number> {
    const { process } = this;
    const found = process.system.findExecutable(['/usr/local/bin/docker-init-scripts.sh'], undefined, '/');
    if ('error' in found) return 0;
    const listener = acceptConnections(process, { port: 0, address: '127.0.0.1' }, (connection) =>
      this.serve(connection, '127.0.0.1', true),
    );
    const added = {
      POSTGRES_USER: user,
      POSTGRES_DB: database,
      PGUSER: user,
      PGPORT: `${listener.port}`,
      PGHOST: 'localhost',
    };
    const environment = new Map([...process.environment, ...Object.entries(added)]);
    const spec = { args: found.args, environment, workingFolder: '/', files: process.inheritFiles(), parent: process };
    const code = await process.block(process.system.spawn(found.program, spec).exited);
    listener.dispose();
    return code;
  }

  private async serve(connection: Connection, ip: string, isTrusted = false): Promise<void> {
    if (this.connections.size >= postgresClientsMax) {
      const allowsMore = Number(this.settings.get('max_connections')) > postgresClientsMax;
      const limit = allowsMore
        ? ` (${serverText("this lab's PostgreSQL takes at most {0} clients", postgresClientsMax)})`
        : '';
      return connection.write(packMessage('E', 'SFATAL', 'C53300', `Msorry, too many clients already${limit}`, ''));
    }
    const id = ++this.lastId;
    this.connections.set(id, connection);
    this.waits.connected(id, ip);
    await this.send({ type: 'connect', id, ip, isTrusted });
    for (let chunk = await connection.read(); chunk !== undefined; chunk = await connection.read()) {
      this.waits.asked(id);
      await this.send({ type: 'data', id, room: await this.room() }, chunk);
    }
    this.waits.closed(id);
    await this.send({ type: 'close', id });
    this.connections.delete(id);
    this.alarms.get(id)?.dispose();
    this.alarms.delete(id);
  }

  private async sendFolder(folder: string): Promise<void> {
    const { files } = this.process.system;
    for (const name of files.list(this.data + folder)) {
      const path = `${folder}/${name}`;
      if (files.get(this.data + path, false).node.kind === 'folder') {
        await this.send({ type: 'folder', path });
        await this.sendFolder(path);
      } else
        for (const [event, part] of eventsOfFile(path, files.readFile(this.data + path))) {
          this.size.count(event, part);
          await this.send(event, part);
        }
      await giveWay(this.process);
    }
  }

  private send(event: EngineEvent, bytes?: Uint8Array): Promise<void> {
    // If the child has ended, `receive` reports it.
    this.sent = this.sent.then(() => this.child.stdin.write(packEvent(event, bytes))).catch(() => undefined);
    return this.sent;
  }

  private log(text: string): void {
    const { process } = this;
    process.post(2, `${formatCalendar('%Y-%m-%d %T', process.system.nowMs())} UTC [${process.pid}] ${text}\n`);
  }
}
