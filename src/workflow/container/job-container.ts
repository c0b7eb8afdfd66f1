import { createDeferred, decodeBase64, decodeText, encodeBase64, encodeText, messageOf } from '../../base/index.ts';
import type { AgentMessage, RunnerMessage } from '../../containers/index.ts';
import { type EngineClient, ifFound, outputFrames, packEntries, streamLines } from '../../docker/cli/index.ts';
import { type ByteStream, createTarReader, type TarEntry } from '../../kubectl/index.ts';
import { resolveIn } from './paths.ts';

/** Takes what a program prints: 1 is its standard output, 2 its errors. */
export type Print = (descriptor: 1 | 2, data: Uint8Array | string) => Promise<void>;

/** One start of a program in the container, or of `git` or `docker`, which the runner plays. */
export interface Call {
  /** With the program's name first. */
  readonly args: readonly string[];
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly print: Print;
  readInput(): Promise<Uint8Array>;
}

/** The runner's own files in the container. */
export const runnerFolder = '/run/workflow';
const messageBytesMax = 12 * 1024;

/** A file for `JobContainer.put`. */
export function fileEntry(name: string, text: string, mode = 0o644): TarEntry {
  return { name, type: 'file', mode, modifiedMs: 0, data: encodeText(text) };
}

/** A folder for `JobContainer.put`. */
export function folderEntry(name: string): TarEntry {
  return { ...fileEntry(name, '', 0o755), type: 'folder' };
}

/** The container in which the steps of one job run. It is removed when the runner ends, however that happens. */
export class JobContainer {
  private readonly engine: EngineClient;
  private readonly path: string;
  private runCount = 0;

  private constructor(engine: EngineClient, id: string) {
    this.engine = engine;
    this.path = `/containers/${id}`;
  }

  /** Starts a container from an image that the engine has. `answer` plays `git` and `docker`, and returns the exit code. */
  static async start(
    engine: EngineClient,
    { name, image }: { readonly name: string; readonly image: string },
    answer: (call: Call) => Promise<number>,
  ): Promise<JobContainer> {
    const agent = `${runnerFolder}/agent`;
    const config = { Image: image, Entrypoint: [agent], User: '0', OpenStdin: true, StdinOnce: true };
    const body = { ...config, HostConfig: { AutoRemove: true } };
    const container = new JobContainer(
      engine,
      (await engine.post<{ Id: string }>('/containers/create', { name }, body)).Id,
    );
    try {
      await container.put([
        fileEntry(agent, '#!drydock workflow-agent\n', 0o755),
        ...['git', 'docker'].map((tool) =>
          fileEntry(`${runnerFolder}/bin/${tool}`, '#!drydock workflow-call\n', 0o755),
        ),
        fileEntry(`${runnerFolder}/bin/sudo`, '#!/bin/sh\nexec "$@"\n', 0o755), // steps are root already
      ]);
      const stream = await engine.hijack(`${container.path}/attach`, { stream: true, stdin: true, stdout: true });
      await engine.post(`${container.path}/start`);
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

/** Answers the agent until the container ends. */
async function serveCalls(stream: ByteStream, answer: (call: Call) => Promise<number>): Promise<void> {
  const send = (message: RunnerMessage) => stream.write(encodeText(`${JSON.stringify(message)}\n`));
  const inputs = new Map<number, (input: Uint8Array) => void>();
  const play = async (started: Extract<AgentMessage, { args: unknown }>) => {
    const { id } = started;
    const print: Print = async (descriptor, data) => {
      const bytes = typeof data === 'string' ? encodeText(data) : data;
      for (let at = 0; at < bytes.length; at += messageBytesMax)
        await send({ id, descriptor, data: encodeBase64(bytes.subarray(at, at + messageBytesMax)) });
    };
    const readInput = async () => {
      const input = createDeferred<Uint8Array>();
      inputs.set(id, input.resolve);
      await send({ id, wantsInput: true });
      return input.promise.finally(() => inputs.delete(id));
    };
    const exitCode = await answer({ ...started, print, readInput }).catch(async (error: unknown) => {
      await print(2, `${messageOf(error)}\n`);
      return 1;
    });
    await send({ id, exitCode });
  };
  const bytes = async function* () {
    for await (const { data } of outputFrames(stream.chunks(), false)) yield data;
  };
  for await (const line of streamLines(bytes())) {
    if (!line.startsWith('{')) continue; // a step can write here too
    const message = JSON.parse(line) as AgentMessage;
    if ('args' in message) void play(message);
    else inputs.get(message.id)?.(decodeBase64(message.input) ?? new Uint8Array());
  }
}

/** The text of a file among entries. Empty if it is missing. */
export function textIn(entries: readonly TarEntry[], name: string): string {
  return decodeText(entries.find((entry) => entry.name === name)?.data ?? new Uint8Array());
}
