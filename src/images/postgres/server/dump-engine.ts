// The child process that runs the real pg_dump. Its files are in memory, and the container makes its connection.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as tools from '@electric-sql/pglite-tools/pg_dump';
import { decodeText, messageOf, serverText } from '../../../base/index.ts';
import { messagesOfParent, partBytes, reportExit, writeToParent } from './child-pipes.ts';
import { type DumpEvent, type DumpStart, packEvent } from './engine-events.ts';

/** The dump stays in memory until it is complete. So a slow reader, or psql in a pipe, never blocks the server. */
const dumpBytesMax = 128 * 1024 * 1024;
/** They are in /dev, because any other path may be the working folder. */
const programPath = '/dev/pg_dump';
const passwordsPath = '/dev/pgpass';
const outputPath = '/dev/output';
/** Emscripten's numbers of O_TRUNC and EAGAIN. */
const [truncateFlag, tryAgainErrno] = [512, 6];

interface Stream {
  readonly position: number;
}

/** The part of Emscripten's module that is used here. */
interface DumpModule {
  readonly ENV: Record<string, string>;
  readonly HEAPU8: Uint8Array;
  readonly HEAP32: Int32Array;
  readonly FS: {
    open(path: string, flags: number | string, mode?: number): Stream;
    write(stream: Stream, heap: Int8Array, from: number, length: number, at?: number): number;
    mkdir(path: string): void;
    mkdirTree(path: string): void;
    chdir(path: string): void;
    getStream(descriptor: number): Stream;
    close(stream: Stream): void;
    unlink(path: string): void;
    writeFile(path: string, text: string): void;
    readFile(path: string): Uint8Array;
  };
  UTF8ToString(address: number): string;
  addFunction(call: (address: number, length: number) => number, signature: string): number;
  _pgl_set_rw_cbs(read: number, write: number): void;
  callMain(args: string[]): number;
}

type Calls = Record<string, (...args: number[]) => number>;

/** Node.js has it, but its types come only with those of a browser. */
declare const WebAssembly: {
  instantiate(bytes: Uint8Array, imports: object): Promise<{ instance: { exports: Calls }; module: object }>;
};

/** The build adds this export: see `pgDumpModule` in scripts/postgres-files.ts. */
const { createModule } = tools as unknown as { createModule(options: object): Promise<DumpModule> };

const answers = messagesOfParent();
const nextAnswer = () => answers.next().value?.body ?? process.exit(1);
const emit = (event: DumpEvent, bytes?: Uint8Array) => writeToParent(packEvent(event, bytes));

function ask(event: DumpEvent): Uint8Array {
  emit(event);
  return nextAnswer();
}

function fail(text: string): never {
  emit({ type: 'log', text: `pg_dump: error: ${text}` });
  process.exit(1);
}

async function main(): Promise<number> {
  const { args, variables, passwords, workingFolder } = JSON.parse(decodeText(nextAnswer())) as DumpStart;
  let exports: Calls = {};
  let typed: number[] | undefined;
  const dump: DumpModule = await createModule({
    thisProgram: 'pg_dump',
    noExitRuntime: false,
    preRun: [({ ENV }: DumpModule) => Object.assign(ENV, variables, { PATH: '/dev', PGPASSFILE: passwordsPath })],
    // The container shows the prompt for the password itself.
    printErr: (text: string) => emit({ type: 'log', text: text.replace(/^Password: /, '') }),
    stdin() {
      // The password, a new line, and -1 for the end of the input.
      typed ??= [...ask({ type: 'password' }), 10, -1];
      const byte =
        typed.shift() ?? fail(serverText("the lab's pg_dump reads nothing but a password from standard input"));
      return byte === -1 ? null : byte;
    },
    instantiateWasm(imports: { env: Calls }, done: (instance: object, module: object) => void) {
      const { getaddrinfo } = imports.env;
      // libpq reads the options, the variables and URLs. Only this call shows where it wants to connect.
      imports.env['getaddrinfo'] = (host = 0, port = 0, ...rest) => {
        emit({ type: 'connect', host: dump.UTF8ToString(host), port: Number(dump.UTF8ToString(port)) });
        return getaddrinfo?.(host, port, ...rest) ?? -1;
      };
      WebAssembly.instantiate(readFileSync(join(__dirname, 'pg_dump.wasm')), imports).then(
        ({ instance, module }) => {
          exports = instance.exports;
          done(instance, module);
        },
        (error) => fail(messageOf(error)),
      );
    },
  });
  dump.FS.close(dump.FS.open(programPath, 'w', 0o755)); // it looks for its own file
  dump.FS.close(dump.FS.open(passwordsPath, 'w', 0o600));
  dump.FS.writeFile(passwordsPath, passwords);
  dump.FS.mkdirTree(workingFolder);
  dump.FS.chdir(workingFolder);
  connectSocket(dump, (exports['__errno_location']?.() ?? 0) / 4);
  const output = catchOutput(dump);
  const code = dump.callMain([...args]);
  if (code !== 0) return code;
  const bytes = dump.FS.readFile(outputPath);
  emit({ type: 'open', path: output.path });
  for (let at = 0; at < bytes.length; at += partBytes) emit({ type: 'output' }, bytes.subarray(at, at + partBytes));
  return 0;
}

/** Leads libpq's reads and writes to the container, which has the connection. */
function connectSocket(dump: DumpModule, errnoIndex: number): void {
  let unread: Uint8Array = new Uint8Array(0);
  let mayWait = true;
  const read = (address: number, lengthMax: number) => {
    // After a read, libpq may look for more, although the answer is complete. Waiting then would never end.
    // So the first such read gets EAGAIN. libpq asks again only if it needs more.
    if (unread.length === 0 && !mayWait) {
      mayWait = true;
      dump.HEAP32[errnoIndex] = tryAgainErrno;
      return -1;
    }
    if (unread.length === 0) unread = ask({ type: 'read' });
    const part = unread.subarray(0, lengthMax);
    dump.HEAPU8.set(part, address);
    unread = unread.subarray(part.length);
    mayWait = part.length === 0;
    return part.length;
  };
  const write = (address: number, length: number) => {
    emit({ type: 'send' }, dump.HEAPU8.subarray(address, address + length));
    return length;
  };
  dump._pgl_set_rw_cbs(dump.addFunction(read, 'iii'), dump.addFunction(write, 'iii'));
}

/** Leads standard output and the file of `-f` to outputPath. The result gets the path that pg_dump has asked for. */
function catchOutput({ FS }: DumpModule): { readonly path: string } {
  const output = { path: '-' };
  const { open, write } = FS;
  FS.close(FS.getStream(1));
  open(outputPath, 'w');
  FS.unlink('/dev/tty'); // so the password comes from `stdin`
  FS.open = (path, flags, mode) => {
    if (typeof flags === 'number' && (flags & truncateFlag) !== 0 && path !== '/dev/tty') output.path = path;
    return open(path === output.path ? outputPath : path, flags, mode);
  };
  FS.write = (stream, heap, from, length, at) =>
    stream.position + length > dumpBytesMax
      ? fail(serverText('in this lab, a dump may have at most {0} MiB', dumpBytesMax / 1024 ** 2))
      : write(stream, heap, from, length, at);
  FS.mkdir = () => fail(serverText("the lab's pg_dump has no directory format. Leave out -F for a plain dump"));
  return output;
}

reportExit();
main().then(
  (code) => process.exit(code),
  (error) => fail(messageOf(error)),
);
