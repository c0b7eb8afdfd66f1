import { mkdtemp, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { type ByteReader, decodeText, message } from '../../../base/index.ts';
import type { Confinement } from '../../../platform/index.ts';
import { createRealWorld, probeConfinement } from '../../../platform/real/index.ts';
import type { Check, CheckContext, Finding } from './finding.ts';

/** Starts a program as a pod does, and exchanges a message with it. */
export const childProcessCheck: Check = {
  title: message('Child process'),
  async run(context) {
    const startedMs = performance.now();
    await runAsPod(context, '');
    const tookMs = Math.round(performance.now() - startedMs);
    return { status: 'ok', detail: message('answers after {0} ms', tookMs) };
  },
};

const confinementFindings: Readonly<Record<Confinement, Finding>> = {
  full: {
    status: 'ok',
    detail: message("Node.js' permission model works"),
  },
  'allow-addons': {
    status: 'note',
    detail: message(
      'works only with --allow-addons: programs in pods are kept from your files, but Node.js would let them load native code',
    ),
  },
  none: {
    status: 'note',
    detail: message('none: programs in pods can reach your files, so run only programs that you trust'),
  },
};

/** Tries Node.js' permission model, also where the lab would take it for granted. */
export const confinementCheck: Check = {
  title: message('Confinement'),
  run: async () => confinementFindings[await probeConfinement(process.execPath)],
};

/** A module that adds two numbers, and a memory of 128 MiB that may grow to 2 GiB, as PostgreSQL has. */
const webAssemblyScript = `
const bytes = Buffer.from('0061736d0100000001070160027f7f017f030201000707010361646400000a09010700200020016a0b', 'hex');
if (new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports.add(2, 3) !== 5) throw new Error('wrong sum');
new WebAssembly.Memory({ initial: 2048, maximum: 32768 });`;

/** Runs WebAssembly where PostgreSQL does: in a confined child process. */
export const webAssemblyCheck: Check = {
  title: 'WebAssembly',
  async run(context) {
    await runAsPod(context, webAssemblyScript);
    return {
      status: 'ok',
      detail: message('runs, with the memory for PostgreSQL'),
    };
  },
};

/** Sends a line from the descriptor 5 back on 3, as the preload of pods uses them. */
const echoScript = `
new (require('net').Socket)({ fd: 5, readable: true, writable: false }).once('data', (line) => {
  require('fs').writeSync(3, line);
  process.exit(0);
});`;

/** Runs a script in a confined child process. Rejects unless the child answers a message after it. */
async function runAsPod({ scratchFolder, signal }: CheckContext, script: string): Promise<void> {
  const { processes } = createRealWorld(scratchFolder);
  const entryPath = path.join(await mkdtemp(path.join(scratchFolder, 'code-')), 'check.cjs');
  await writeFile(entryPath, script + echoScript);
  let answer: unknown;
  const child = processes.fork({
    confinement: await processes.confinement(),
    entryPath,
    folder: await processes.makeFolder(scratchFolder),
    heapMiBMax: 64,
    memoryBytesMax: 512 * 1024 * 1024,
    onMessage: (message) => {
      answer = message;
    },
  });
  signal.addEventListener('abort', () => child.kill('SIGKILL'));
  child.send('ping');
  const [errors, exit] = await Promise.all([readAll(child.stderr), child.exited]);
  if (answer === 'ping') return;
  throw new Error(`exit ${exit.signal ?? exit.code}: ${/^\w*Error\b.*/m.exec(errors)?.[0] ?? 'no answer'}`);
}

async function readAll(reader: ByteReader): Promise<string> {
  let all = '';
  for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) all += decodeText(chunk);
  return all;
}
