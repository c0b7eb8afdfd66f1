import { posix } from 'node:path';
import { inEnglish, toDisposable } from '../../../src/base/index.ts';
import type { HttpAnswer, HttpRequest, Machine } from '../../../src/tools/shared/machine.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

/** A computer for kubectl that is not there: files by path, answers by `METHOD path`, and all that was printed. */
export interface FakeMachine extends Machine {
  readonly printed: { output: string; errors: string };
  readonly requests: HttpRequest[];
  readonly written: Map<string, string>;
}

export interface FakeMachineOptions {
  readonly files?: Readonly<Record<string, string>>;
  readonly answers?: Readonly<Record<string, unknown>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly input?: string;
}

/** Every request that has no answer gets a 404. */
export function createFakeMachine({
  files = {},
  answers = {},
  environment = {},
  input = '',
}: FakeMachineOptions = {}): FakeMachine {
  const world = createSimulatedWorld(1);
  const printed = { output: '', errors: '' };
  const requests: HttpRequest[] = [];
  const written = new Map(Object.entries(files));
  const sink = (name: 'output' | 'errors') => ({
    isTerminal: false,
    columns: 80,
    rows: 24,
    write: async (data: string | Uint8Array) => {
      printed[name] += typeof data === 'string' ? data : Buffer.from(data).toString();
    },
    t: inEnglish,
    onResize: () => toDisposable(() => undefined),
  });
  const answerTo = (request: HttpRequest): HttpAnswer => {
    requests.push(request);
    const known =
      answers[`${request.method} ${request.path}`] ?? answers[`${request.method} ${request.path.replace(/\?.*/, '')}`];
    const body = known ?? {
      kind: 'Status',
      status: 'Failure',
      code: 404,
      reason: 'NotFound',
      message: `${request.path} not found`,
    };
    const status = known === undefined ? 404 : 200;
    return {
      status,
      statusText: status === 200 ? '200 OK' : '404 Not Found',
      headers: {},
      body: (async function* () {
        yield Buffer.from(typeof body === 'string' ? body : JSON.stringify(body));
      })(),
    };
  };
  return {
    printed,
    requests,
    written,
    clock: world.clock,
    random: world.random,
    environment: { KUBECONFIG: '/none', ...environment },
    platform: 'linux',
    architecture: 'x64',
    processId: 1,
    defaultServer: 'http://localhost:8080',
    homeFolder: '/home/ann',
    workingFolder: '/work',
    input: {
      isTerminal: false,
      readAll: async () => Buffer.from(input),
      async *chunks() {
        yield Buffer.from(input);
      },
      rawMode: () => toDisposable(() => undefined),
    },
    output: sink('output'),
    errors: sink('errors'),
    files: {
      async read(path) {
        const text = written.get(path);
        if (text === undefined) throw new Error(`open ${path}: no such file or directory`);
        return Buffer.from(text);
      },
      async write(path, data) {
        written.set(path, typeof data === 'string' ? data : Buffer.from(data).toString());
      },
      async stat(path) {
        const text = written.get(path);
        if (text !== undefined) return { isFolder: false, sizeBytes: text.length, mode: 0o644, modifiedMs: 0 };
        const isFolder = [...written.keys()].some((file) => file.startsWith(`${path}/`));
        return isFolder ? { isFolder, sizeBytes: 0, mode: 0o755, modifiedMs: 0 } : undefined;
      },
      async list(folder) {
        const inside = [...written.keys()].filter((file) => file.startsWith(`${folder}/`));
        return [...new Set(inside.map((file) => file.slice(folder.length + 1).split('/')[0] as string))].sort();
      },
      makeFolder: async () => undefined,
      makeTemporaryFolder: async (prefix) => `/tmp/${prefix}1`,
      async remove(path) {
        for (const file of written.keys()) if (file === path || file.startsWith(`${path}/`)) written.delete(file);
      },
      join: (...parts) => new URL(parts.join('/').replace(/\/+/g, '/'), 'file:///').pathname.replace(/(.)\/$/, '$1'),
      isAbsolute: (path) => path.startsWith('/'),
      resolve: (...parts) => posix.resolve('/work', ...parts),
      realPath: async (path) => posix.resolve('/work', path),
      linkTarget: async () => undefined,
    },
    connect: () => ({
      send: async (request) => answerTo(request),
      openSocket: async () => {
        throw new Error('no sockets here');
      },
      dispose: () => undefined,
    }),
    run: async () => {
      throw new Error('no programs here');
    },
    listen: async () => {
      throw new Error('no ports here');
    },
    serve: async () => {
      throw new Error('no ports here');
    },
    keyPairProblem: () => undefined,
    onInterrupt: () => toDisposable(() => undefined),
  };
}
