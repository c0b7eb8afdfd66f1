import { closest } from '../../base/index.ts';
import { administrationKind, findPastedCharacters, showInvisible } from '../../formats/index.ts';
import type { Texts } from './texts.ts';

/** What people type from habit, and what does that job here. */
const sameJob: ReadonlyMap<string, string> = new Map([
  ['cls', 'clear'],
  ['dir', 'ls'],
  ['del', 'rm'],
  ['copy', 'cp'],
  ['curl.exe', 'curl'],
]);

/** Says what a learner has probably meant by a command that does not exist. Undefined if nothing fits. */
export function missingCommandHint(
  texts: Texts,
  name: string,
  commands: readonly string[],
  isTyped: boolean,
): string | undefined {
  if (administrationKind(name) !== undefined) return texts.useNode;
  if (!isTyped) return undefined;
  if (name === '$' || name === '%') return texts.promptSign(name);
  if (/^\p{Script=Hangul}+$/u.test(name)) return texts.koreanKeyboard;
  if (name.length > 200) return undefined;
  if (!findPastedCharacters(name).next().done) return texts.pastedCharacter(showInvisible(name));
  if (['nano', 'notepad', 'gedit'].includes(name)) return texts.tryInstead(commands.includes('code') ? 'code' : 'vi');
  if (name === 'etcdutl') return texts.tryInstead(`ssh node-1 ${name}`);
  // Short names are all alike, and may be programs that are not installed.
  const meant = sameJob.get(name) ?? (name.length < 5 ? undefined : closest(name, commands));
  return meant === undefined ? undefined : texts.tryInstead(meant);
}
