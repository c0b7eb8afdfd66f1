import path from 'node:path';
import { type ByteReader, createTranslate, languageOf, loadStrings, say, systemLocale } from '../../base/index.ts';
import { type OpenFile, StreamInput, StreamOutput, type Terminal } from '../../linux/kernel/index.ts';
import { toByteReader, toByteWriter } from '../../platform/real/index.ts';
import { standardInput } from '../../tools/shared/index.ts';
import { LabTerminal } from './lab-terminal.ts';

const usage = `drydock shell [-c COMMAND [NAME [ARGUMENT…]] | SCRIPT [ARGUMENT…]]

The lab's terminal without VS Code: a shell like bash, with kubectl, docker, helm and etcdctl.
It is the same on Windows, macOS and Linux. Of this computer's files, it shows only the working folder.
`;

/** Runs the lab's terminal on this process's own standard streams. Resolves with the shell's exit code. */
export async function runInConsole(args: readonly string[]): Promise<number> {
  const { stdout, env } = process;
  const { stream: stdin, keyboardAdvice } = standardInput();
  if (args[0] === '--help' || args[0] === '-h') {
    stdout.write(usage);
    return 0;
  }
  const language = languageOf(env, systemLocale);
  const strings = await loadStrings(language);
  if (args.length === 0 && keyboardAdvice !== undefined) {
    process.stderr.write(`${say(keyboardAdvice, createTranslate(strings))}\n`);
    return 1;
  }
  const labFolder = path.resolve(env['DRYDOCK_LAB'] ?? '');
  const lab = new LabTerminal({
    settings: {
      labFolder,
      ownFolder: path.join(labFolder, 'terminal'),
      language,
      labLabel: env['DRYDOCK_LAB_LABEL'] || undefined,
    },
    strings,
    place: { workspaceFolders: [process.cwd()], kubeconfig: env['KUBECONFIG'] ?? '' },
    isTrusted: true,
    screen: toByteWriter(stdout.isTTY ? stdout : process.stderr),
  });
  // No window tells this shell of an exam, a puzzle or a lesson, so it passes on what its caller knows.
  lab.hiddenNamespaces = env['DRYDOCK_HIDDEN_NAMESPACES']?.split(',').filter(Boolean) ?? [];
  lab.lessonTask = env['DRYDOCK_LESSON_TASK'] ?? '';
  const { terminal } = lab;
  const resize = () => terminal.resize({ columns: stdout.columns || 80, rows: stdout.rows || 24 });
  resize();
  stdout.on('resize', resize);
  // Without a terminal, Ctrl-C comes as a signal.
  for (const signal of ['INT', 'TERM', 'HUP'] as const) process.on(`SIG${signal}`, () => lab.signal(signal));
  const isInteractive = args.length === 0 && stdin.isTTY;
  const files = [inputOf(terminal), ...[stdout, process.stderr].map((stream) => outputOf(stream, terminal))];
  try {
    return await (isInteractive ? lab.runInteractive(files) : lab.run(args, files));
  } finally {
    if (stdin.isTTY) stdin.setRawMode(false);
  }
}

function inputOf(terminal: Terminal): OpenFile {
  const stdin = standardInput().stream;
  if (!stdin.isTTY) return new StreamInput(onFirstRead(() => toByteReader(stdin)));
  stdin.setRawMode(true); // the lab's terminal does the echo, and turns Ctrl-C into a signal
  void terminal.feedFrom(toByteReader(stdin)).then(() => terminal.hangUp());
  return terminal.inputFile;
}

const outputOf = (stream: NodeJS.WriteStream, terminal: Terminal): OpenFile =>
  stream.isTTY ? terminal.openOutput() : new StreamOutput({ ...toByteWriter(stream), end: () => undefined });

/** Input that no command reads stays for the caller, as in `while read line; do drydock shell -c …; done`. */
function onFirstRead(open: () => ByteReader): ByteReader {
  let reader: ByteReader | undefined;
  return { read: () => (reader ??= open()).read(), cancel: () => reader?.cancel() };
}
