/** The requests that follow a program: attach, logs, wait and exec. */
import {
  type ByteWriter,
  concatBytes,
  type Disposable,
  Emitter,
  encodeText,
  messageOf,
  pipeBytes,
} from '../../../base/index.ts';
import type { LogStream } from '../../../nodes/containers/index.ts';
import type { DockerContainer } from '../containers/docker-container.ts';
import { refuse } from '../docker-error.ts';
import { newId } from '../identifiers.ts';
import { flag, struct, text, texts } from '../json-shapes.ts';
import { variablesOf } from '../run-config.ts';
import type { ApiCall, Routes } from './api-call.ts';

/** So many commands of `docker exec` are remembered. */
const execsMax = 256;

const execRequest = struct({
  AttachStdin: flag,
  AttachStdout: flag,
  AttachStderr: flag,
  Tty: flag,
  Cmd: texts,
  Env: texts,
  WorkingDir: text,
  User: text,
});

interface Exec {
  readonly containerId: string;
  readonly request: ReturnType<typeof execRequest>;
  readonly resized: DockerContainer['resized'];
  isStarted?: true;
  exitCode?: number;
}

/** By their random ids. */
const execs = new Map<string, Exec>();
const execOf = (id: string) => execs.get(id) ?? refuse(404, `No such exec instance: ${id}`);

export const streamRoutes: Routes = {
  async 'POST /containers/*/attach'({ containers }, call, name) {
    const container = containers.get(name);
    const { Tty, OpenStdin } = container.record.config;
    const types = OpenStdin && call.flag('stdin');
    if (call.request.headers['content-length'] !== undefined) await call.bytes();
    const { reader, writer } = call.hijack(Tty);
    const framed = framing(call, Tty);
    if (call.flag('logs'))
      await pipeBytes(container.log.read({ follow: false, timestamps: false }, framed), { ...writer, end() {} });
    if (!call.flag('stream')) return;
    const listening = container.listen((stream, chunk) => writer.write(framed(stream, chunk)));
    const ended = until(container, call, ['die', 'fail', 'destroy']);
    if (container.task === undefined) await Promise.race([ended, until(container, call, ['start'])]);
    let resizing: Disposable | undefined;
    if (types)
      void container.task?.attach({
        stdin: reader,
        tty: Tty,
        onResize: (resize) => (resizing = container.resized.event(resize)),
      });
    await ended;
    listening.dispose();
    resizing?.dispose();
  },
  'POST /containers/*/resize': ({ containers }, call, name) => resize(containers.get(name), call),
  async 'GET /containers/*/logs'({ containers }, call, name) {
    const { log, logFile, record } = containers.get(name);
    const { Tty } = record.config;
    if (!call.flag('stdout') && !call.flag('stderr'))
      refuse(400, 'Bad parameters: you must choose at least one stream');
    const tailLines = call.number('tail') ?? -1;
    const reader = log.read(
      {
        follow: call.flag('follow'),
        timestamps: call.flag('timestamps'),
        untilMs: 1000 * (call.number('until') || Infinity),
        sinceMs: 1000 * (call.number('since') ?? 0),
        ...(tailLines < 0 ? {} : { tailLines }),
      },
      framing(call, Tty),
    );
    await logFile.flush(); // what the user has read must survive a kill
    void call.closed.then(() => reader.cancel());
    await pipeBytes(reader, call.hijack(Tty).writer);
  },
  async 'POST /containers/*/wait'({ containers }, call, name) {
    const container = containers.get(name);
    const condition = call.text('condition') || 'not-running';
    if (!['not-running', 'next-exit', 'removed'].includes(condition)) refuse(400, `invalid condition: "${condition}"`);
    call.stream(); // the client starts the container only when it has the headers
    if (condition !== 'not-running' || container.isRunning)
      await until(container, call, condition === 'removed' ? ['destroy'] : ['die', 'destroy']);
    await call.progress({ StatusCode: container.record.exitCode });
  },
  async 'POST /containers/*/exec'({ containers, around }, call, name) {
    const request = await call.body(execRequest);
    const container = containers.get(name);
    void container.runningTask; // throws if it does not run
    if (request.Cmd.length === 0) refuse(400, 'No exec command specified');
    const id = newId(around.world.random);
    execs.set(id, { containerId: container.id, request, resized: new Emitter() });
    const oldest =
      execs.size > execsMax ? ([...execs].find(([, exec]) => exec.exitCode !== undefined) ?? [...execs][0]) : undefined;
    execs.delete(oldest?.[0] ?? '');
    call.send(201, { Id: id });
  },
  async 'POST /exec/*/start'({ containers }, call, id) {
    const { Detach, Tty } = await call.body(struct({ Detach: flag, Tty: flag }));
    const exec = execOf(id);
    const { request } = exec;
    const container = containers.get(exec.containerId);
    if (exec.isStarted) refuse(409, `exec command ${id} has already run`);
    exec.isStarted = true;
    await container.changed('exec_start');
    const streams = Detach ? void call.send(200) : call.hijack(Tty);
    const output = (stream: LogStream, isWanted: boolean): ByteWriter => ({
      write: async (chunk) => (isWanted ? streams?.writer.write(frame(Tty, stream, chunk)) : undefined),
      end() {},
      abort() {},
    });
    const [stdout, stderr] = [output('stdout', request.AttachStdout), output('stderr', request.AttachStderr)];
    const input = request.AttachStdin && streams !== undefined ? { stdin: streams.reader } : {};
    try {
      exec.exitCode = await container.exec(request.Cmd, {
        ...input,
        environment: variablesOf(request.Env),
        ...(request.WorkingDir === '' ? {} : { workingFolder: request.WorkingDir }),
        ...(request.User === '' ? {} : { user: request.User }),
        stdout,
        stderr,
        tty: request.Tty,
        onResize: exec.resized.event,
      });
      if (request.AttachStdin) {
        container.endedShells++;
        container.run.changed();
      }
    } catch (error) {
      exec.exitCode = /not found|no such file/.test(messageOf(error)) ? 127 : 126;
      await stdout.write(encodeText(`${messageOf(error).replace(/^.*?(?=OCI runtime)/, '')}\r\n`));
    }
  },
  'POST /exec/*/resize': (_, call, id) => resize(execOf(id), call),
  'GET /exec/*/json'(_engine, _call, id) {
    const { containerId, isStarted = false, exitCode = null } = execOf(id);
    return { ID: id, ContainerID: containerId, Running: isStarted && exitCode === null, ExitCode: exitCode };
  },
};

/** Frames the output of the streams that the call asks for, and drops the others. */
function framing(call: ApiCall, tty: boolean) {
  return (stream: LogStream, chunk: Uint8Array) => (call.flag(stream) ? frame(tty, stream, chunk) : new Uint8Array());
}

/** Without a terminal, each piece of output says which stream it belongs to. */
function frame(tty: boolean, stream: LogStream, chunk: Uint8Array): Uint8Array {
  if (tty) return chunk;
  const head = Uint8Array.of(stream === 'stdout' ? 1 : 2, 0, 0, 0, 0, 0, 0, 0);
  new DataView(head.buffer).setUint32(4, chunk.length);
  return concatBytes([head, chunk]);
}

function resize({ resized }: Pick<Exec, 'resized'>, call: ApiCall): void {
  const size = (name: string) => Math.min(1000, Math.max(1, Math.floor(call.number(name) || 80)));
  resized.fire({ columns: size('w'), rows: size('h') });
  call.send(200);
}

/** Resolves at the next of these events, or when the client is gone. */
function until({ events }: DockerContainer, { closed }: ApiCall, actions: readonly string[]): Promise<void> {
  return new Promise((resolve) => {
    const listening = events.event((action) => actions.includes(action) && resolve());
    void closed.then(() => resolve(listening.dispose()));
  });
}
