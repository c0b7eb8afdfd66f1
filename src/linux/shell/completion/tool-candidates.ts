import { concatBytes, decodeText } from '../../../base/index.ts';
import { DeviceFile, FunctionOutput } from '../../kernel/process/open-file.ts';
import { ProcessLimitError } from '../../kernel/process/system.ts';
import { withTimeout } from '../../lib/with-timeout.ts';
import type { Shell } from '../shell.ts';
import { splitCommandLine } from './command-line.ts';
import { declaredCandidates } from './declared-candidates.ts';
import { expandTypedWord } from './local-candidates.ts';

/** The programs that answer `NAME __complete WORD…` with one candidate a line, as Cobra's do. */
const completingTools = new Set(['kubectl', 'k', 'helm', 'docker', 'minikube', 'kind', 'podman', 'drydock']);

/** A tool that needs longer is ended, for example because the lab is frozen. */
const answerMs = 2000;
const answerBytesMax = 256 * 1024;
const aliasDepthMax = 8;

/** Asks a tool what may follow some words. Empty if it gives no answer. Other commands offer what they declare. */
export async function toolCandidates(
  shell: Shell,
  words: readonly string[],
  prefix: string,
  signal: AbortSignal,
): Promise<readonly string[] | undefined> {
  const [typed = '', ...rest] = expandAliases(shell, words).map((word) => expandTypedWord(shell, word));
  const name = shell.process.system.spec.mapCommandName?.(typed) ?? typed;
  if (!completingTools.has(name.slice(name.lastIndexOf('/') + 1))) return declaredCandidates(shell, name, rest, prefix);
  try {
    const lines = (await runQuietly(shell, [name, '__complete', ...rest, prefix], signal)).split(/\r?\n/);
    // Cobra adds a description after a tab, and a last line such as ":4".
    return lines.map((line) => line.split('\t')[0] ?? '').filter((line) => line !== '' && !line.startsWith(':'));
  } catch (error) {
    if (error instanceof ProcessLimitError) return [];
    throw error;
  }
}

function expandAliases(shell: Shell, typed: readonly string[]): readonly string[] {
  let words = typed;
  const seen = new Set<string>();
  while (seen.size < aliasDepthMax) {
    const [name = '', ...rest] = words;
    const value = seen.has(name) ? undefined : shell.aliases.get(name);
    if (value === undefined) break;
    seen.add(name);
    words = [...splitCommandLine(`${value} `).words, ...rest];
  }
  return words;
}

/** Runs a program away from the terminal, and returns its output. Returns nothing if it fails or is late. */
async function runQuietly(shell: Shell, args: readonly string[], signal: AbortSignal): Promise<string> {
  const { process } = shell;
  const { system, workingFolder } = process;
  const found = system.findExecutable(args, shell.get('PATH'), workingFolder);
  if ('error' in found) return '';
  const chunks: Uint8Array[] = [];
  let size = 0;
  const output = new FunctionOutput((chunk) => {
    size += chunk.length;
    if (size <= answerBytesMax) chunks.push(chunk);
    return undefined;
  });
  const files = [new DeviceFile(), output, new DeviceFile()];
  const environment = shell.environment();
  const child = system.spawn(found.program, { args: found.args, environment, workingFolder, files, parent: process });
  const kill = () => system.signalGroup(child.group, 'KILL');
  signal.addEventListener('abort', kill);
  const code = await withTimeout(process, child.exited, answerMs * (system.clock.speed ?? 1), kill);
  return code === 0 && size <= answerBytesMax ? decodeText(concatBytes(chunks)) : '';
}
