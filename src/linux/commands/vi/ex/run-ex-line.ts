import { fail, Unsupported, ViError } from '../errors.ts';
import { usePattern } from '../motions/pattern.ts';
import { setOption, switchPaste } from '../options.ts';
import type { ViState } from '../state.ts';
import { type ExCall, type ExCommand, ExLine, readRange } from './ex-line.ts';
import { fileCommands } from './file-commands.ts';
import { viHelp } from './help.ts';
import { lineCommands } from './line-commands.ts';
import { substitute } from './substitute.ts';

const vimrcCommands: readonly ExCommand[] = [
  { names: 'se[t] setl[ocal]', run: set },
  { names: 'au[tocmd]', run: autocommand },
  { names: 'sil[ent]', run: silent },
  { names: 'noh[lsearch]', run: (_, { line }) => line.expectEnd() },
  { names: 'sy[ntax] colo[rscheme] hi[ghlight]', run: say("This lab's vi shows no colors") },
  { names: 'filet[ype]', run: say("This lab's vi has no file type plugins. For YAML, use :set ai et sw=2 ts=2") },
];

const commands: readonly ExCommand[] = [
  ...vimrcCommands,
  ...lineCommands,
  ...fileCommands,
  { names: 's[ubstitute] &', range: 'line', run: substitute },
  { names: 'g[lobal]', range: 'file', run: (vi, call) => runGlobal(vi, call, !call.isForced) },
  { names: 'v[global]', range: 'file', run: (vi, call) => runGlobal(vi, call, false) },
  { names: 'norm[al]', range: 'line', run: normal },
  { names: 'u[ndo]', run: travel('undo', 'Already at oldest change') },
  { names: 'red[o]', run: travel('redo', 'Already at newest change') },
  { names: 'h[elp]', run: say(viHelp) },
];

const commandsByName: ReadonlyMap<string, ExCommand> = new Map(
  commands.flatMap((command) =>
    command.names
      .split(' ')
      .flatMap(spellings)
      .map((name) => [name, command] as const),
  ),
);

/** Runs the commands of a line that was typed after `:`. Throws ViError at the first that fails. */
export async function runExLine(vi: ViState, text: string): Promise<void> {
  if (text.length > 8192) fail("The command is too long for this lab's vi");
  const line = new ExLine(text);
  do {
    await vi.keyboard.pause();
    line.take(/^:*/);
    await runNext(vi, line);
    vi.buffer.cursor = vi.buffer.clamp(vi.cursor);
  } while (line.take(/^\|/));
}

async function runNext(vi: ViState, line: ExLine): Promise<void> {
  const { buffer } = vi;
  let { first, last, addressCount } = await readRange(vi, line);
  const name = line.take(/^(?:[a-zA-Z]+|[^|"])/u);
  if (name === '') {
    if (addressCount > 0) vi.cursor = buffer.firstNonBlank(Math.max(0, last));
    return;
  }
  const command = commandsByName.get(name);
  if (command === undefined) throw new Unsupported(`':${name}${line.rest}'`);
  if (vi.isReadingVimrc && !vimrcCommands.includes(command)) throw new Unsupported(`':${name}' in a vimrc`);
  if (command.range === undefined && addressCount > 0) fail('E481: No range allowed');
  if (first > last) fail('E493: Backwards range given');
  if (first < -1 || last > buffer.lastRow) fail('E16: Invalid range');
  if (command.range === 'file' && addressCount === 0) [first, last] = [0, buffer.lastRow];
  if (command.range !== 'gap') [first, last] = [Math.max(0, first), Math.max(0, last)];
  const isForced = command.run !== substitute && line.rest.startsWith('!');
  if (isForced) line.take(/^!/);
  await command.run(vi, { first, last, addressCount, line, isForced });
}

function spellings(name: string): string[] {
  const [required = '', optional = ''] = name.split(/[[\]]/);
  return Array.from({ length: optional.length + 1 }, (_, length) => required + optional.slice(0, length));
}

async function runGlobal(vi: ViState, { first, last, line }: ExCall, wantsMatch: boolean): Promise<void> {
  const { buffer } = vi;
  if (buffer.flags !== undefined) fail('E147: Cannot do :global recursive');
  const delimiter = line.take(/^[^\w\\"]/) || fail('E148: Regular expression missing from :global');
  const matcher = usePattern(vi, line.takePattern(delimiter));
  const command = line.take(/^.*/s) || 'print';
  const flags: boolean[] = [];
  for (let row = 0; row <= buffer.lastRow; row++)
    flags.push(row >= first && row <= last && ((await matcher(buffer.line(row), 0)) !== undefined) === wantsMatch);
  vi.message = flags.includes(true)
    ? ''
    : `Pattern ${wantsMatch ? 'not found' : 'found in every line'}: ${vi.last.pattern}`;
  buffer.flags = flags;
  try {
    for (let row = flags.indexOf(true); row >= 0 && vi.buffer === buffer; row = flags.indexOf(true)) {
      flags[row] = false;
      vi.cursor = { row, column: 0 };
      await runExLine(vi, command);
    }
  } finally {
    buffer.flags = undefined;
  }
}

async function normal(vi: ViState, { first, last, addressCount, line }: ExCall): Promise<void> {
  const typed = line.take(/^.*/s) || fail('E471: Argument required');
  for (let row = first; row <= last; row++) {
    if (addressCount > 0) vi.cursor = vi.buffer.clamp({ row, column: 0 });
    await vi.input.runOn(typed, 1, vi.runCommand);
  }
}

function set(vi: ViState, { line }: ExCall): void {
  const { settings } = vi;
  const { fileformat } = settings;
  const typed = line.take(/^(?:\\.|[^|"])*/).trimEnd();
  const listsAll = typed === '' || typed === 'all';
  const words = listsAll ? Object.keys(settings).map((name) => `${name}?`) : typed.split(/(?<!\\)\s+/);
  const refusals: Unsupported[] = [];
  const answers = words.flatMap((word) => {
    const { paste } = settings;
    try {
      const answer = setOption(settings, word);
      if (settings.paste !== paste) switchPaste(settings, vi.settingsBeforePaste);
      return answer || [];
    } catch (error) {
      // Vim may have this option, and would then apply the others on its line too.
      if (!(error instanceof Unsupported && vi.isReadingVimrc)) throw error;
      refusals.push(error);
      return [];
    }
  });
  if (answers.length > 0) vi.message = answers.join(listsAll ? '\n' : '  ');
  if (settings.fileformat !== fileformat) vi.savedVersion = -1;
  if (refusals.length > 0) throw refusals[0];
}

/** `autocmd FileType yaml setlocal …` runs at once if the open file's extension fits. */
async function autocommand(vi: ViState, { line }: ExCall): Promise<void> {
  if (line.take(/^FileType\b/i) === '') throw new Unsupported("':autocmd', except for FileType");
  const types = line.take(/^\S*/).split(',');
  const command = line.take(/^.*/s);
  const extension = vi.file.name.split('.').at(-1) ?? '';
  const type = new Map([
    ['yml', 'yaml'],
    ['py', 'python'],
    ['js', 'javascript'],
    ['md', 'markdown'],
  ]).get(extension);
  if (types.includes('*') || types.includes(type ?? extension)) await runExLine(vi, command);
}

async function silent(vi: ViState, { line, isForced }: ExCall): Promise<void> {
  try {
    await runNext(vi, line);
  } catch (error) {
    if (!isForced || !(error instanceof ViError) || error instanceof Unsupported) throw error;
  }
}

function travel(direction: 'undo' | 'redo', complaint: string): ExCommand['run'] {
  return (vi, { line }) => {
    line.expectEnd();
    vi.wantedCell = undefined;
    if (!vi.buffer.travel(direction)) fail(complaint);
  };
}

function say(message: string): ExCommand['run'] {
  return (vi, { line }) => {
    line.takeArgument();
    vi.message = message;
  };
}
