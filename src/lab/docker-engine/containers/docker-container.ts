import { findPlaceholder } from '../../../images/index.ts';
import {
  createMutex,
  type Disposable,
  DisposableStore,
  Emitter,
  encodeText,
  messageOf,
  serverText,
  toDisposable,
} from '../../../base/index.ts';
import {
  type Container,
  ContainerLog,
  type ExecStreams,
  type LogStream,
  RuntimeError,
} from '../../../nodes/containers/index.ts';
import {
  FileSystem,
  type FolderNode,
  parseSignal,
  type SignalName,
  toMountPoint,
} from '../../../linux/kernel/index.ts';
import { type SignalNote, stopQuietMs } from '../../../kubernetes/api/index.ts';
import { shortId } from '../../../formats/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { changesOf, type TreeEntry } from '../files/file-tree.ts';
import { type KeptTree, openKeptTree } from '../files/kept-tree.ts';
import { type OpenMount, openMount } from './container-mounts.ts';
import type { ContainerRecord } from './container-record.ts';
import { ownVariablesOf } from './reported-settings.ts';
import { createTask } from './create-task.ts';
import { checkHealth, type Health } from './health-check.ts';
import { LogFile } from './log-file.ts';
import { type PublishedPort, publishPorts } from './published-ports.ts';
import { RunObserver } from './run-observer.ts';
import { toImageConfig } from '../run-config.ts';

/** How often files go to disk while a container runs. */
const saveMs = 5000;
/** The pause before a restart doubles from the first value to the second, unless the run was long. */
const restartMs = { first: 100, max: 60_000, longRun: 10_000 };
/** For so long, Why? takes a program to be starting. */
const startingMs = 5000;

type OnSignalNote = (note: SignalNote) => void;

type Listener = (stream: LogStream, chunk: Uint8Array) => Promise<void>;

/** A container of Docker. Unlike a pod's, it keeps its files and its log from one run to the next. */
export class DockerContainer {
  readonly id: string;
  readonly record: ContainerRecord;
  readonly log = new ContainerLog();
  readonly logFile: LogFile;
  /** Fires with the action of each event: start, die, destroy … */
  readonly events = new Emitter<string>();
  readonly resized = new Emitter<{ readonly columns: number; readonly rows: number }>();
  /** Starts, ends and the removal happen one after the other. */
  readonly inTurn = createMutex();
  /** The current run. */
  task: Container | undefined;
  /** Resolves when the current run has ended, and its files are on disk. */
  exited: Promise<void> = Promise.resolve();
  ports: readonly PublishedPort[] = [];
  health: Health | undefined;
  /** What has gone wrong in the current or last run. */
  run = new RunObserver(() => this.engine.around.onObservation?.());
  /** The run before it, if the restart policy has started this one. */
  crashedRun: RunObserver | undefined;
  /** The files of the current run. */
  open: { readonly root: FolderNode; readonly layer: KeptTree; readonly mounts: readonly OpenMount[] } | undefined;
  isBuildStep = false;
  /** How many commands of `docker exec -i` have ended. */
  endedShells = 0;
  /** How often `withFiles` has saved its layer. */
  fileAccessCount = 0;
  /** These stay in memory, because the builder saves them as a layer and removes the container. */
  private buildStepFiles: { readonly root: FolderNode; readonly layer: KeptTree } | undefined;
  /** The files of an ended run, while they can't be saved. */
  private unsavedFiles: { readonly root: FolderNode; readonly layer: KeptTree } | undefined;
  /** Those of `RUN --mount`, if the container is a step of a build. */
  buildMounts: readonly OpenMount[] = [];
  private readonly engine: Engine;
  private readonly listeners = new Set<Listener>();
  private restartTimer: Disposable | undefined;
  private restartPauseMs = 0;
  private reported = '';
  /** True during `docker restart`, which must not remove a container with --rm. */
  private isComingBack = false;

  constructor(engine: Engine, record: ContainerRecord) {
    this.engine = engine;
    this.record = record;
    this.id = record.id;
    this.log.end(0);
    this.logFile = new LogFile(this.log, `layers/${this.id}.log`, engine.around.world, () =>
      engine.saveRetries.add(this.logFile.save, `log of ${record.name}`),
    );
    // A higher exit code may come from the lab's own end.
    if (record.exitCode > 0 && record.exitCode <= 128)
      this.run.end = { exitCode: record.exitCode, isBeforeLabStart: true };
  }

  get isRunning(): boolean {
    return this.record.state === 'running' || this.record.state === 'restarting';
  }

  /** The current run. Throws DockerError if there is none. */
  get runningTask(): Container {
    return this.task ?? refuse(409, `container ${this.id} is not running`);
  }

  /** Reads the log that the container had when the lab ended. */
  async loadLog(): Promise<void> {
    const records = await this.logFile.load();
    if (this.record.exitCode === 128) return; // the last start has failed, so it has written nothing
    for (const { timeMs, bytes } of records) if (timeMs >= this.record.startedMs) this.run.noteOutput(bytes);
  }

  /** Deletes its layer and its log from the disk. */
  async removeFiles(): Promise<void> {
    const { saveRetries, around } = this.engine;
    if (this.unsavedFiles !== undefined) await saveRetries.cancel(this.unsavedFiles.layer.save);
    this.unsavedFiles?.layer.release?.();
    await this.logFile.remove();
    await around.world.disk.remove(`layers/${this.id}.tar`);
  }

  /** Sends all later output to a listener, until it rejects. */
  listen(listener: Listener): Disposable {
    this.listeners.add(listener);
    return toDisposable(() => this.listeners.delete(listener));
  }

  /** Starts the container unless it runs. A start that nobody has asked for `waitsForPorts`, since nobody would see it fail. */
  start({ waitsForPorts = false } = {}): Promise<void> {
    return this.inTurn(async () => {
      const { engine, record } = this;
      if (engine.containers.get(this.id).task !== undefined) return;
      if (engine.containers.isClosing) refuse(503, serverText('the lab is stopping'));
      this.restartTimer?.dispose();
      engine.saveRetries.reserveRoom();
      const running = new DisposableStore();
      this.observeRun(running);
      running.add(toDisposable(() => engine.bridges.leave(this.id)));
      try {
        this.open = await this.openFiles();
        const { root, layer, mounts } = this.open;
        record.placeholder = findPlaceholder({ root, config: toImageConfig(record.config) });
        this.joinNetworks();
        const ports = await publishPorts(engine, this, running, waitsForPorts);
        if (!this.isBuildStep) this.run.noteSettings(mounts, ownVariablesOf(record, engine));
        const task = await createTask(
          engine,
          record,
          {
            root,
            mounts,
            access: this.run.access,
            layer: layer.volume,
            onOutput: this.output,
            isBuildStep: this.isBuildStep,
          },
          running,
        );
        this.log.reopen();
        const startedMs = this.nowMs();
        await engine.runtime.runtime.startContainer(task.id);
        Object.assign(record, { state: 'running', startedMs, exitCode: 0, isStopped: false });
        // A build and a run in the foreground belong to a client, which does not come back. A server does without it.
        const { config, host } = record;
        const isServer =
          !host.AutoRemove && (ports.length > 0 || 'com.docker.compose.project' in (config.Labels ?? {}));
        record.startsWithLab = !this.isBuildStep && !config.StdinOnce && (!config.AttachStdout || isServer);
        [this.task, this.ports] = [task, ports];
        this.exited = task.exited.then(() => this.inTurn(() => this.finish(task, running))).catch(this.report);
        this.watch([layer, ...mounts], running);
      } catch (error) {
        const opened = this.open;
        this.endRun(running);
        if (opened !== undefined) this.dropIdle([opened.layer, ...opened.mounts]);
        record.startsWithLab = false;
        if (record.state === 'restarting') record.state = 'exited';
        record.exitCode = /not found|no such file/.test(messageOf(error)) ? 127 : 128;
        this.run.end = { exitCode: record.exitCode, error: messageOf(error) };
        await this.changed('fail');
        this.removeIfWanted();
        if (!(error instanceof RuntimeError)) throw error;
        const hint = error.message.includes('not a directory')
          ? ': Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type'
          : '';
        refuse(
          400,
          error.message.replace('failed to create containerd task', 'failed to create task for container') + hint,
        );
      }
      await this.changed('start');
    });
  }

  /** Sends the stop signal, and SIGKILL after graceMs. Resolves when the container has ended. */
  async stop(graceMs: number, signal?: SignalName, onNote?: OnSignalNote): Promise<void> {
    await this.inTurn(async () => {
      this.record.isStopped = !this.engine.containers.isClosing;
      if (this.record.isStopped) this.record.startsWithLab = false;
      this.restartTimer?.dispose();
      if (this.record.state !== 'restarting') return;
      this.record.state = 'exited';
      await this.changed('die');
    });
    if (this.task === undefined) return;
    const { task, exited, run } = this;
    const { clock } = this.engine.around.world;
    const sent = graceMs === 0 ? 'KILL' : (signal ?? parseSignal(this.record.config.StopSignal) ?? 'TERM');
    const isUnhandled = (): boolean => task.main?.unhandledSignal === sent;
    const explainWait = (): void => {
      if (!task.isRunning) return;
      run.stopWait = { cause: isUnhandled() ? 'no-handler' : 'slow', graceSeconds: Math.round(graceMs / 1000) };
      run.changed();
      onNote?.({ type: 'waits', wait: run.stopWait });
    };
    const timers = [clock.schedule(graceMs, () => task.signal('KILL')), clock.schedule(stopQuietMs, explainWait)];
    task.signal(sent);
    const isSimulated = isUnhandled() && task.main?.ignoresUnhandledSignals === false && this.record.host.Init !== true;
    if (isSimulated) onNote?.({ type: 'simulated' });
    await exited;
    for (const timer of timers) timer.dispose();
    this.tell('stop');
  }

  async restart(graceMs: number, signal?: SignalName, onNote?: OnSignalNote): Promise<void> {
    this.isComingBack = true;
    await this.stop(graceMs, signal, onNote);
    this.isComingBack = false;
    await this.start();
    this.tell('restart');
  }

  async kill(signal: SignalName, onNote?: OnSignalNote): Promise<void> {
    if (!this.isRunning) refuse(409, `cannot kill container: ${this.record.name}: container ${this.id} is not running`);
    this.tell('kill');
    this.run.isInterrupted ||= ['INT', 'TERM', 'QUIT'].includes(signal);
    if (signal === 'KILL') return this.stop(0);
    const main = this.task?.main;
    main?.signal(signal);
    if (main?.unhandledSignal === signal && main.ignoresUnhandledSignals) onNote?.({ type: 'ignored', signal });
  }

  /** Runs another program in the container. Resolves with its exit code. */
  readonly exec = async (command: readonly string[], io: ExecStreams): Promise<number> =>
    this.engine.runtime.runtime.exec(this.runningTask.id, command, io);

  /** Works on the container's files as root, also while it does not run. */
  withFiles<T>(work: (files: FileSystem) => Promise<T>): Promise<T> {
    return this.inTurn(async () => {
      const { layer, mounts } = this.open ?? (await this.openFiles());
      const points = mounts.map((mount) => [mount.containerPath, toMountPoint(mount, () => mount.volume, 0)] as const);
      void this.task?.system.files; // until these are made, programs read the image's own files
      const files = new FileSystem(layer.volume, new Map(points), () => this.nowMs());
      const result = await work(files).catch((error: unknown) => {
        this.dropIdle([layer, ...mounts]);
        throw error;
      });
      await layer.save();
      this.fileAccessCount++;
      for (const saved of await Promise.allSettled(mounts.map((mount) => mount.save())))
        if (saved.status === 'rejected') throw saved.reason;
      return result;
    });
  }

  /** What the container has changed in the files of its image. */
  async changes(): Promise<Iterable<TreeEntry>> {
    const { root, layer } = this.open ?? (await this.openLayer());
    return changesOf(layer.volume.root, root);
  }

  /** The size of the files that it has written. */
  async sizeBytes(): Promise<number> {
    return (this.open ?? (await this.openLayer())).layer.volume.usedBytes;
  }

  /** Makes the networks of the record those of the running container. */
  joinNetworks(): void {
    const { name, networks, config } = this.record;
    const names = [name, shortId(this.id), config.Hostname];
    this.engine.bridges.join(
      this.id,
      Object.entries(networks).map(([network, aliases]) => [network, [...names, ...aliases]]),
      this.run,
    );
    this.run.changed();
  }

  /** Keeps the record, and reports what has happened. */
  changed(action: string): Promise<void> {
    return this.engine.containers.records.save().finally(() => this.tell(action));
  }

  private tell(action: string): void {
    const { name, config, exitCode } = this.record;
    const ending = action === 'die' ? { exitCode: String(exitCode) } : {};
    this.events.fire(action);
    if (action === 'fail') return; // Docker has no such event
    this.engine.around.tell('container', action, this.id, { ...config.Labels, image: config.Image, name, ...ending });
  }

  private observeRun(running: DisposableStore): void {
    this.crashedRun = this.record.state === 'restarting' && !this.run.isInterrupted ? this.run : undefined;
    this.run = new RunObserver(this.run.changed);
    running.add(
      this.engine.around.world.clock.schedule(startingMs, () => {
        this.run.isStarting = false;
        this.run.changed();
      }),
    );
  }

  private async openLayer() {
    if (this.buildStepFiles !== undefined) return this.buildStepFiles;
    const { format, images, containers, around, saveRetries } = this.engine;
    if (this.unsavedFiles !== undefined && saveRetries.has(this.unsavedFiles.layer.save)) return this.unsavedFiles;
    this.unsavedFiles = undefined;
    const root = await format.treeOf(images.get(this.record.imageId));
    const owner = { record: this.record, save: containers.records.save };
    const layer = await openKeptTree(around, `layers/${this.id}.tar`, root, owner);
    if (!this.isBuildStep) return { root, layer };
    layer.volume.reserveRoom = undefined;
    this.buildStepFiles = { root, layer: { ...layer, save: async () => undefined } };
    return this.buildStepFiles;
  }

  private async openFiles() {
    const { engine, record } = this;
    const { root, layer } = await this.openLayer();
    const mounts = await Promise.all(
      record.mounts.map((spec) => openMount(engine, spec, root, record.isStrict === true)),
    );
    layer.volume.slowSync = layer.save;
    for (const { volume, save } of mounts) volume.slowSync = save;
    return { root, layer, mounts: [...mounts, ...this.buildMounts] };
  }

  /** Saves files and checks the health while the container runs. */
  private watch(trees: readonly KeptTree[], running: DisposableStore): void {
    const { clock } = this.engine.around.world;
    const ended = new AbortController();
    running.add(toDisposable(() => ended.abort()));
    const keepSaving = async ({ save }: KeptTree) => {
      for (let tookMs = 0; ;) {
        await clock.sleep(Math.max(saveMs, 10 * tookMs), ended.signal);
        if (ended.signal.aborted) return;
        const startMs = clock.elapsedMs();
        await save().catch(this.report);
        tookMs = clock.elapsedMs() - startMs;
      }
    };
    const { run } = this;
    const runCheck: typeof this.exec = async (...args) => {
      run.isChecking = true;
      try {
        return await this.exec(...args);
      } finally {
        run.isChecking = false;
      }
    };
    const keepChecking = async () => {
      for await (const health of checkHealth(this.record, runCheck, clock, ended.signal)) {
        const isNews = health.Status !== 'starting' && health.Status !== this.health?.Status;
        this.health = health;
        if (isNews) this.tell(`health_status: ${health.Status}`);
      }
    };
    void Promise.all([...trees.map(keepSaving), keepChecking()]);
  }

  /** Gives back the room of the trees that no container uses and no retry will save. */
  private dropIdle(trees: readonly KeptTree[]): void {
    const { containers, saveRetries } = this.engine;
    const used = containers.all.flatMap(({ open }) => (open === undefined ? [] : [open.layer, ...open.mounts]));
    for (const tree of trees)
      if (!saveRetries.has(tree.save) && !used.some(({ volume }) => volume === tree.volume)) tree.release?.();
  }

  private endRun(running: DisposableStore): void {
    running.dispose();
    this.log.end(this.nowMs());
    [this.task, this.open, this.ports] = [undefined, undefined, []];
  }

  private async finish({ state }: Container, running: DisposableStore): Promise<void> {
    const { record, open } = this;
    if (open !== undefined) await this.saveFiles(open);
    this.log.closeLines(this.nowMs());
    if (!this.isBuildStep) await this.logFile.flush();
    this.endRun(running);
    const { exitCode = 0, reason } = state;
    const { Name, MaximumRetryCount } = record.host.RestartPolicy;
    const retries = Name === 'on-failure' && exitCode !== 0 && record.restartCount < (MaximumRetryCount || Infinity);
    const restarts =
      !record.isStopped &&
      !this.engine.containers.isClosing &&
      (retries || Name === 'always' || Name === 'unless-stopped');
    Object.assign(record, { exitCode, finishedMs: this.nowMs(), isOutOfMemory: reason === 'OOMKilled' });
    this.run.end = {
      exitCode,
      isOutOfMemory: record.isOutOfMemory,
    };
    record.startsWithLab &&= this.engine.containers.isClosing;
    record.state = restarts ? 'restarting' : 'exited';
    if (restarts) {
      record.restartCount++;
      if (record.finishedMs - record.startedMs >= restartMs.longRun) this.restartPauseMs = 0;
      this.restartPauseMs = Math.min(restartMs.max, 2 * this.restartPauseMs || restartMs.first);
      this.restartTimer = this.engine.around.world.clock.schedule(
        this.restartPauseMs,
        () => void this.start({ waitsForPorts: true }).catch(this.report),
      );
    } else this.removeIfWanted();
    await this.saveExit();
  }

  /** Saves the files of a run that has ended. Those that can't be saved stay in memory, for a later try. */
  private async saveFiles({ root, layer, mounts }: NonNullable<DockerContainer['open']>): Promise<void> {
    const { saveRetries } = this.engine;
    await layer.save().catch((error: unknown) => {
      this.report(error);
      this.unsavedFiles = { root, layer };
      saveRetries.add(layer.save, `container ${this.record.name}`);
    });
    for (const { save, isBind, source } of mounts)
      await save().catch((error: unknown) => {
        this.report(error);
        saveRetries.add(save, isBind ? `owners in ${source}` : `volume ${source}`);
      });
  }

  private saveExit(): Promise<void> {
    const { saveRetries, containers } = this.engine;
    return this.changed('die').catch((error: unknown) => {
      this.report(error);
      saveRetries.add(containers.records.save, 'states of the containers');
    });
  }

  private removeIfWanted(): void {
    if (this.record.host.AutoRemove && !this.isComingBack && !this.record.startsWithLab)
      this.engine.containers.remove(this, { force: false, volumes: true }).catch(this.report);
  }

  private readonly output = (stream: LogStream, chunk: Uint8Array) => {
    this.log.append(stream, chunk, this.nowMs());
    if (!this.isBuildStep) this.logFile.scheduleFlush();
    this.run.noteOutput(chunk);
    if (this.listeners.size === 0) return undefined;
    const sent = [...this.listeners].map((listener) =>
      listener(stream, chunk).catch(() => this.listeners.delete(listener)),
    );
    return Promise.all(sent).then(() => undefined);
  };

  /** Tells the user of a failure that no request waits for, once, in the container's output and in the lab's log. */
  private readonly report = (error: unknown) => {
    const line = `drydock: ${this.record.name}: ${messageOf(error)}`;
    if (line === this.reported) return;
    this.reported = line;
    this.engine.around.log(line);
    void this.output('stderr', encodeText(`${line}\n`));
  };

  private nowMs(): number {
    return this.engine.around.world.clock.nowMs();
  }
}
