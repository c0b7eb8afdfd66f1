import { encodeText } from '../../../../src/base/index.ts';
import { createEditor, runEditor } from '../../../../src/linux/commands/vi/editor.ts';
import { fail, Quit } from '../../../../src/linux/commands/vi/errors.ts';
import { decodeFile } from '../../../../src/linux/commands/vi/file-format.ts';
import type { ViState } from '../../../../src/linux/commands/vi/state.ts';
import { closingKeys, type ViCase } from './vi-case.ts';

/** The editor after the keys of a case, without a terminal or a disk. */
export async function typeKeys({ text, options, keys }: ViCase): Promise<ViState> {
  const typed = (keys.match(/\x1b\[\d?[A-Z~]|./gsu) ?? []).reverse();
  const file = { name: 'f.yaml', decoded: decodeFile(encodeText(`${text}\n`)), save: () => fail(), open: () => fail() };
  const read = async () => typed.pop() ?? Promise.reject(new Quit());
  const editor = createEditor(file, { read, pause: () => undefined });
  await runEditor(editor, [{ line: `set nonu ${options}`, origin: 'options' }]);
  return editor;
}

/** The counterpart of runInVim. */
export async function runInLab(each: ViCase): Promise<string> {
  return (await typeKeys({ ...each, keys: each.keys + closingKeys })).buffer.text().slice(0, -1);
}
