import { ownValue } from '../../../base/index.ts';
import { changes } from './edits/changes.ts';
import { fail, Unsupported, ViError } from './errors.ts';
import { runExLine } from './ex/run-ex-line.ts';
import { control, keys, pastedText, quoteKeys } from './keys.ts';
import { motions, moveTo } from './motions/motions.ts';
import { scrollCommands } from './motions/scroll.ts';
import { isOperator, runOperator } from './pending-operator.ts';
import { readPrompt } from './prompt.ts';
import { checkRegister, readCommand, refuseTyping } from './read-command.ts';
import { endSelection, reselect, selectedRegion, toggleSelection } from './selection.ts';
import type { Prefix, ViCommand, ViState } from './state.ts';
import { repeatVisualCommand, runVisualCommand } from './visual.ts';

/** The commands that are the same in normal and visual mode. */
const sharedCommands: Readonly<Record<string, ViCommand>> = {
  ...scrollCommands,
  v: (vi, { count }) => toggleSelection(vi, 'characters', count),
  V: (vi, { count }) => toggleSelection(vi, 'lines', count),
  [control('v')]: (vi, { count }) => toggleSelection(vi, 'block', count),
  [control('q')]: (vi, { count }) => toggleSelection(vi, 'block', count),
  gv: reselect,
  [keys.escape]: endSelection,
  [control('c')](vi) {
    if (vi.selection === undefined) vi.message = 'Type :q! and press Enter to quit without saving';
    endSelection(vi);
  },
  // The status line always has what Ctrl-G shows, and the screen itself handles Ctrl-L.
  [control('g')]: () => undefined,
  [control('l')]: () => undefined,
  ':': commandLine,
  async m(vi) {
    const name = await vi.input.character();
    vi.buffer.marks.set(/[a-zA-Z'<>]/.test(name) ? name : fail(), vi.cursor);
  },
  q: toggleRecording,
  '@': runMacro,
};

const normalCommands: Readonly<Record<string, ViCommand>> = {
  u: repeatEx('undo'),
  [control('r')]: repeatEx('redo'),
  '.': repeatChange,
  '&': (vi) => runExLine(vi, '&'),
  'g&': (vi) => runExLine(vi, '%s//~/&'),
  ZZ: (vi) => runExLine(vi, 'x'),
  ZQ: (vi) => runExLine(vi, 'q!'),
  gR: (vi) => refuseTyping(vi, new Unsupported("'gR'")),
  async gr(vi) {
    throw new Unsupported(quoteKeys(`gr${await vi.input.character()}`));
  },
};

/** Reads and runs one command of normal or visual mode. If it fails, shows why, and ends any macro. */
export async function runNormalCommand(vi: ViState): Promise<void> {
  if (vi.input.isTyped) vi.buffer.closeUndoStep();
  try {
    const { name, prefix } = await readCommand(vi);
    await dispatch(vi, name, prefix);
  } catch (error) {
    if (!(error instanceof ViError)) throw error;
    vi.message = error.message;
    vi.input.dropReplays();
  } finally {
    vi.buffer.cursor = vi.buffer.clamp(vi.cursor, vi.selection !== undefined);
  }
}

async function dispatch(vi: ViState, name: string, prefix: Prefix): Promise<unknown> {
  const motion = motions.get(name);
  if (motion !== undefined) return moveTo(vi, await motion(vi, prefix));
  const shared = ownValue(sharedCommands, name);
  if (shared !== undefined) return shared(vi, prefix);
  if (/^\p{Script=Hangul}/u.test(name)) fail('한/영 키를 눌러 영문으로 바꾸세요. (Switch the keyboard to English.)');
  if (vi.selection === undefined && isOperator(name)) return runOperator(vi, name, prefix);
  checkRegister(prefix.register);
  if (vi.selection !== undefined)
    return name === '!' ? commandLine(vi, prefix, '!') : runVisualCommand(vi, vi.selection, name, prefix);
  if (pastedText(name) !== undefined) return vi.input.replay((vi.cursor.column === 0 ? 'i' : 'a') + name + keys.escape);

  const change = ownValue(changes, name);
  const command = change ?? ownValue(normalCommands, name);
  if (command === undefined) throw new Unsupported(quoteKeys(name));
  await command(vi, prefix);
  if (change !== undefined) vi.last.change = { prefix, keys: vi.input.log, extent: undefined };
  return undefined;
}

async function commandLine(vi: ViState, { count, hasCount }: Prefix, typed = ''): Promise<void> {
  let range = hasCount ? `.,.+${count - 1}` : '';
  if (vi.selection !== undefined) {
    const { start } = selectedRegion(vi, vi.selection);
    endSelection(vi);
    vi.cursor = start;
    range = "'<,'>";
  }
  await runExLine(vi, await readPrompt(vi, ':', range + typed));
}

function repeatEx(line: string): ViCommand {
  return async (vi, { count }) => {
    for (let done = 0; done < count; done++) await runExLine(vi, line);
  };
}

async function repeatChange(vi: ViState, typed: Prefix): Promise<void> {
  const { prefix, keys: changeKeys, extent } = vi.last.change ?? fail();
  // Vim: `:help redo-register`
  const own = prefix.register.replace(/[1-8]/, (digit) => String(Number(digit) + 1));
  const register = own === '"' ? typed.register : own;
  await vi.input.runOn(changeKeys, 1, async () => {
    const { name } = await readCommand(vi);
    if (extent !== undefined && name !== 'i') await repeatVisualCommand(vi, extent, name, { ...prefix, register });
    else await dispatch(vi, name, { ...(typed.hasCount ? typed : prefix), register });
  });
}

async function toggleRecording({ input, registers }: ViState): Promise<void> {
  const { recording } = input;
  input.recording = undefined;
  if (recording !== undefined)
    return registers.write(recording.register, { shape: 'characters', text: recording.text.slice(0, -1) });
  const register = await input.character();
  if (!/[a-zA-Z\d"]/.test(register)) throw new Unsupported(`${quoteKeys(`q${register}`)}. To quit, type :q`);
  input.recording = { register, text: '' };
}

async function runMacro(vi: ViState, { count }: Prefix): Promise<void> {
  const typed = await vi.input.character();
  const name = typed === '@' ? (vi.last.macro ?? fail('E748: No previously used register')) : typed;
  vi.last.macro = name;
  if (name === ':')
    return vi.input.replay(`:${vi.history.commands.at(-1) ?? fail('E30: No previous command line')}\r`, count);
  const { text, shape } = vi.registers.read(name);
  vi.input.replay(shape === 'lines' ? `${text}\n` : text, count);
}
