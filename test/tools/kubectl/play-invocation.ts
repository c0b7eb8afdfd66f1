import { spawn } from 'node:child_process';
import { mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { inEnglish } from '../../../src/base/index.ts';
import type { Machine, Output } from '../../../src/tools/shared/machine.ts';
import { createNodeFiles } from '../../../src/tools/shared/node/files.ts';
import { createNodeMachine } from '../../../src/tools/shared/node/node-machine.ts';
import { runKubectl } from '../../../src/tools/kubectl/run-kubectl.ts';
import { type InvocationResult, splitLine } from './invocation.ts';
import { normalise } from './transcript.ts';

/** Where a line is played. */
export interface Place {
  readonly folder: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** How long the real one may take for a line; then it waits for what never comes. */
const commandMsMax = 60_000;

const thisMachine = createNodeMachine();

type Played = Omit<InvocationResult, 'state'>;

/** Plays a line with our kubectl, in this process. */
export async function playOurs(line: string, { folder, environment }: Place): Promise<Played> {
  const { environment: own, args, input, output } = splitLine(line);
  const written = { output: '', errors: '' };
  const sink = (name: 'output' | 'errors'): Output => ({
    isTerminal: false,
    columns: 80,
    rows: 24,
    write: async (data) => void (written[name] += typeof data === 'string' ? data : Buffer.from(data).toString()),
    t: inEnglish,
    onResize: () => ({ dispose: () => undefined }),
  });
  const bytes = input === undefined ? new Uint8Array() : readFileSync(path.resolve(folder, input));
  const machine: Machine = {
    ...thisMachine,
    environment: { ...environment, ...own },
    homeFolder: folder,
    workingFolder: folder,
    files: {
      ...createNodeFiles(folder),
      makeTemporaryFolder: async (prefix) => mkdtempSync(path.join(folder, prefix)),
    },
    output: sink('output'),
    errors: sink('errors'),
    input: {
      isTerminal: false,
      readAll: async () => bytes,
      async *chunks() {
        if (bytes.length > 0) yield bytes;
      },
      rawMode: () => ({ dispose: () => undefined }),
    },
  };
  const exitCode = await runKubectl(machine, args);
  return tidy({ ...written, exitCode }, folder, output);
}

/** Plays a line with a real kubectl. */
export function playReal(kubectl: string, line: string, { folder, environment }: Place): Promise<Played> {
  const { environment: own, args, input, output } = splitLine(line);
  return new Promise((resolve, reject) => {
    const stdin = input === undefined ? ('ignore' as const) : openSync(path.resolve(folder, input), 'r');
    const child = spawn(kubectl, args, {
      cwd: folder,
      env: { ...environment, TMPDIR: folder, ...own },
      stdio: [stdin, 'pipe', 'pipe'],
      timeout: commandMsMax,
    });
    const written = { output: '', errors: '' };
    child.stdout?.setEncoding('utf8').on('data', (text: string) => void (written.output += text));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => void (written.errors += text));
    child.on('error', reject);
    child.on('close', (code) => resolve(tidy({ ...written, exitCode: code ?? 1 }, folder, output)));
  });
}

/** client-go tells of each try to reach a server. */
const clientLog = /^E.* memcache\.go:.*\n/gm;

/** The files that kubectl makes for an editor or for `diff`, and the times that `diff` prints of them. */
const editedFile = /(?<=\/kubectl-edit-)[^\s"]+(?=\.(yaml|json))/g;
const comparedFolder = /(?<=\/(LIVE|MERGED)-)\w+/g;
const fileTime = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ [+-]\d{4}/g;

/** Leaves out what differs from run to run. What went into a file is not shown. */
function tidy({ output, errors, exitCode }: Played, folder: string, file: string | undefined): Played {
  if (file !== undefined) {
    writeFileSync(path.resolve(folder, file), output);
    return tidy({ output: '', errors, exitCode }, folder, undefined);
  }
  const clean = (text: string) =>
    normalise(
      text
        .replaceAll(folder, '<folder>')
        .replace(clientLog, '')
        .replace(editedFile, '<random>')
        .replace(comparedFolder, '<random>')
        .replace(fileTime, '<time>'),
    ).replace(/^(?=[^\n]*$)(.+)$/, '$1\n');
  return { output: clean(output), errors: clean(errors), exitCode };
}
