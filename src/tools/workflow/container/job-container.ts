import { createTarReader, decodeText, encodeText, type TarEntry } from '../../../base/index.ts';
import { type EngineClient, ifFound, outputFrames, packEntries } from '../../docker/index.ts';
import { type Call, type Print, serveCalls } from './agent-calls.ts';
import { resolveIn } from './paths.ts';

/** The runner's own files in the container. */
export const runnerFolder = '/run/workflow';

/** A file for `JobContainer.put`. */
export function fileEntry(name: string, text: string, mode = 0o644): TarEntry {
  return { name, type: 'file', mode, modifiedMs: 0, data: encodeText(text) };
}

/** A folder for `JobContainer.put`. */
export function folderEntry(name: string): TarEntry {
  return { ...fileEntry(name, '', 0o755), type: 'folder' };
}

/** What a job's container needs to use the cluster as a pod does. */
export interface ClusterAccess {
  readonly token: string;
  readonly files: readonly TarEntry[];
  readonly variables: readonly string[];
  /** With this entry in /etc/hosts, the lab's Docker lets a container reach the API server. */
  readonly extraHosts: readonly string[];
}

/** On GitHub's machines, apt has its lists and asks nothing, and pip may change the system's Python. */
const hostedSettings = {
  '/var/lib/apt/lists/drydock_Packages': '',
  '/etc/apt/apt.conf.d/90assumeyes': 'APT::Get::Assume-Yes "true";\n',
  '/etc/pip.conf': '[global]\nbreak-system-packages = true\n',
};

interface JobPlace {
  readonly name: string;
  readonly image: string;
  /** True if the container stands for GitHub's own machine: the job names no image. */
  readonly isHosted: boolean;
  readonly cluster: ClusterAccess | undefined;
}

/** The container in which the steps of one job run. It is removed when the runner ends, however that happens. */
export class JobContainer {
  readonly id: string;
  private readonly engine: EngineClient;
  private readonly path: string;
  private runCount = 0;

  private constructor(engine: EngineClient, id: string) {
    this.id = id;
    this.engine = engine;
    this.path = `/containers/${id}`;
  }

  /** Starts a container from an image that the engine has. `answer` plays `git` and `docker`, and returns the exit code. */
  static async start(
    engine: EngineClient,
    { name, image, isHosted, cluster }: JobPlace,
    answer: (call: Call) => Promise<number>,
  ): Promise<JobContainer> {
    const agent = `${runnerFolder}/agent`;
    const config = { Image: image, Entrypoint: [agent], User: '0', OpenStdin: true, StdinOnce: true };
    const body = {
      ...config,
      Env: cluster?.variables,
      HostConfig: { AutoRemove: true, ExtraHosts: cluster?.extraHosts },
    };
    const { Id } = await engine.post<{ Id: string }>('/containers/create', { name }, body);
    const container = new JobContainer(engine, Id);
    try {
      await container.put([
        fileEntry(agent, '#!drydock workflow-agent\n', 0o755),
        ...['git', 'docker'].map((tool) =>
          fileEntry(`${runnerFolder}/bin/${tool}`, '#!drydock workflow-call\n', 0o755),
        ),
        ...['kubectl', 'helm'].map((tool) => fileEntry(`${runnerFolder}/bin/${tool}`, `#!drydock ${tool}\n`, 0o755)),
        ...(cluster?.files ?? []),
        ...(isHosted ? Object.entries(hostedSettings).map(([path, text]) => fileEntry(path, text, 0o644)) : []),
        fileEntry(`${runnerFolder}/bin/sudo`, '#!/bin/sh\nexec "$@"\n', 0o755), // steps are root already
      ]);
      const stream = await engine.hijack(`${container.path}/attach`, { stream: true, stdin: true, stdout: true });
      await engine.post(`${container.path}/start`);
      // A step can write a broken line into the stream. Without its input the agent ends, and the container with it.
      serveCalls(stream, answer).catch(() => stream.destroy());
      return container;
    } catch (error) {
      await container.remove();
      throw error;
    }
  }

  /** Runs a program and resolves with its exit code. If the signal aborts, the program and its children are killed. */
  async run({ args, folder, environment, print }: Omit<Call, 'readInput'>, signal: AbortSignal): Promise<number> {
    signal.throwIfAborted();
    const group = `${runnerFolder}/process-group-${++this.runCount}`;
    const start = ['sh', '-c', `echo $$ > ${group}; exec "$@"`, 'sh', ...args];
    const Env = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    let hasEnded = false;
    const killAll = async () => {
      // Again and again, because the program may not have started yet.
      while (!hasEnded) await this.exec(['sh', '-c', `kill -KILL -- -$(cat ${group})`]);
    };
    const kill = () => void killAll().catch(() => undefined); // the container is gone
    signal.addEventListener('abort', kill);
    try {
      return await this.exec(start, { Env, WorkingDir: folder }, print);
    } finally {
      hasEnded = true;
      signal.removeEventListener('abort', kill);
    }
  }

  /** Writes files, and the folders that they need. Their names are absolute. */
  async put(entries: readonly TarEntry[]): Promise<void> {
    await this.engine.json('PUT', `${this.path}/archive`, { query: { path: '/' }, body: packEntries(entries) });
  }

  /** A file, or a folder with everything in it, by absolute names. Empty if nothing is there. */
  async get(path: string): Promise<readonly TarEntry[]> {
    const entries: TarEntry[] = [];
    const reader = createTarReader(async (entry) => {
      entries.push({ ...entry, name: resolveIn(path, '..', entry.name) });
    });
    const answer = await ifFound(this.engine.open('GET', `${this.path}/archive`, { query: { path } }));
    for await (const chunk of answer?.body ?? []) await reader.write(chunk);
    reader.end();
    return entries;
  }

  async has(path: string): Promise<boolean> {
    return (await ifFound(this.engine.json('HEAD', `${this.path}/archive`, { query: { path } }))) !== undefined;
  }

  async delete(paths: readonly string[]): Promise<void> {
    if (paths.length > 0) await this.exec(['rm', '-rf', '--', ...paths]);
  }

  async remove(): Promise<void> {
    await this.engine.delete(this.path, { force: true, v: true }).catch(() => undefined); // it may be gone already
  }

  private async exec(Cmd: readonly string[], more: object = {}, print?: Print): Promise<number> {
    const { engine } = this;
    const body = { Cmd, AttachStdout: true, AttachStderr: true, ...more };
    const path = `/exec/${(await engine.post<{ Id: string }>(`${this.path}/exec`, {}, body)).Id}`;
    const stream = await engine.hijack(`${path}/start`, {}, {});
    for await (const { isError, data } of outputFrames(stream.chunks(), false)) await print?.(isError ? 2 : 1, data);
    stream.destroy();
    return (await engine.get<{ ExitCode: number | null }>(`${path}/json`)).ExitCode ?? 137;
  }
}

/** The text of a file among entries. Empty if it is missing. */
export function textIn(entries: readonly TarEntry[], name: string): string {
  return decodeText(entries.find((entry) => entry.name === name)?.data ?? new Uint8Array());
}
