/** The thread in which one jq runs. The package's names of imports and exports are minified, so its version is fixed. */
import { loadJq } from 'jq-wasm';
import wasm from 'jq-wasm/jq.wasm';
import { encodeText, messageOf } from '../../base/index.ts';
import type { JqEnd, RunJq } from './messages.ts';
import { JqExit, SystemCalls } from './system-calls.ts';
import { serveJq } from './thread.ts';

/** The exports of jq.wasm that a run needs: its memory, `main`, and the allocation on its stack. */
interface JqExports {
  readonly F: { readonly buffer: ArrayBuffer };
  H(argumentCount: number, argumentPointers: number): number;
  K(sizeBytes: number): number;
}

/** Only the types for browsers describe it. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { readonly exports: JqExports };
};

/** The arguments are put on jq's stack, which has 1 MiB. */
const argumentBytesMax = 512 * 1024;
/** What a shell shows after SIGABRT and SIGSEGV. */
const [aborted, crashed] = [134, 139];

const end = (exitCode: number, message?: string): JqEnd => ({ type: 'exit', exitCode, ...(message && { message }) });

let compiled: object | undefined;

void serveJq((start, ask) =>
  run(start, ask).catch((error: unknown) =>
    error instanceof JqExit
      ? end(error.exitCode)
      : end(crashed, `jq: error: the program has crashed, perhaps in too deep a recursion: ${messageOf(error)}`),
  ),
);

async function run(...[start, ask]: Parameters<RunJq>): Promise<JqEnd> {
  const args = start.args.map((arg) => encodeText(`${arg}\0`));
  const pointerBytes = 4 * (args.length + 1);
  const sizeBytes = args.reduce((sum, { length }) => sum + length, pointerBytes);
  if (sizeBytes > argumentBytesMax) return end(126, 'jq: Argument list too long');
  let jq!: JqExports;
  const calls = new SystemCalls(start, ask, () => jq.F.buffer);
  await loadJq({
    instantiateWasm(imports, onSuccess) {
      compiled ??= new WebAssembly.Module(wasm as unknown as Uint8Array); // the build puts its bytes here
      const instance = new WebAssembly.Instance(compiled, { a: { ...imports['a'], ...importsOf(calls) } });
      jq = instance.exports;
      onSuccess(instance, compiled);
    },
  });
  const pointers = jq.K(sizeBytes);
  new Uint8Array(jq.F.buffer, pointers, pointerBytes).fill(0);
  calls.putStrings(args, pointers, pointers + pointerBytes);
  try {
    return end(jq.H(args.length, pointers));
  } finally {
    calls.flush();
  }
}

/** The imports that we replace. Time, random numbers and the growth of memory stay the package's. */
function importsOf(calls: SystemCalls): Readonly<Record<string, (...args: never[]) => number>> {
  const exit = (exitCode: number): never => {
    throw new JqExit(exitCode);
  };
  return {
    b: exit,
    p: exit,
    E: () => exit(aborted),
    a: () => {
      throw new Error('an assertion has failed');
    },
    f: (_folder: number, file: number) => calls.openat(file),
    C: calls.stat.bind(calls),
    D: (_descriptor: number, result: number) => calls.fstat(result),
    n: calls.getcwd.bind(calls),
    m: calls.readlinkat.bind(calls),
    x: calls.seek.bind(calls),
    y: calls.fdstat.bind(calls),
    c: calls.close.bind(calls),
    h: calls.read.bind(calls),
    d: calls.write.bind(calls),
    l: calls.environSizes.bind(calls),
    j: calls.environ.bind(calls),
  };
}
