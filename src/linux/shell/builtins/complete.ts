import { flag } from '../../lib/command/index.ts';
import { printText } from '../../lib/output.ts';
import { ShellError } from '../errors.ts';
import { quoteIfNeeded } from '../escapes.ts';
import { defineBuiltin } from './define-builtin.ts';

/** How many commands `complete` remembers, and how many characters for each. */
const completionsMax = 1000;
const specLengthMax = 4096;
/** The options with a value, in the order in which bash shows them. */
const valueLetters = 'oAGWPSXCF';

export const complete = defineBuiltin({
  summary: 'Remember or show rules for completion',
  usage: '[COMMAND]...',
  details: 'The rules are only remembered: Tab completes by itself, also after an alias.',
  flags: {
    prints: flag.boolean('-p', 'Show rules'),
    removes: flag.boolean('-r', 'Remove rules'),
    special: flag.lastOf({
      D: flag.boolean('-D', 'The rule for all other commands'),
      E: flag.boolean('-E', 'The rule for an empty line'),
      I: flag.boolean('-I', 'The rule for the first word'),
    }),
    kinds: flag.inOrder({
      a: flag.boolean('-a', 'Aliases'),
      b: flag.boolean('-b', 'Builtins'),
      c: flag.boolean('-c', 'Commands'),
      d: flag.boolean('-d', 'Directories'),
      e: flag.boolean('-e', 'Exported variables'),
      f: flag.boolean('-f', 'Files'),
      g: flag.boolean('-g', 'Groups'),
      j: flag.boolean('-j', 'Jobs'),
      k: flag.boolean('-k', 'Keywords'),
      s: flag.boolean('-s', 'Services'),
      u: flag.boolean('-u', 'Users'),
      v: flag.boolean('-v', 'Variables'),
    }),
    settings: flag.inOrder({
      o: flag.text('-o OPTION', 'A setting'),
      A: flag.text('-A KIND', 'Names of this kind'),
      G: flag.text('-G PATTERN', 'Files that match'),
      W: flag.text('-W WORDS', 'These words'),
      P: flag.text('-P TEXT', 'A prefix'),
      S: flag.text('-S TEXT', 'A suffix'),
      X: flag.text('-X PATTERN', 'Without those that match'),
      C: flag.text('-C COMMAND', 'What a command prints'),
      F: flag.text('-F FUNCTION', 'What a function offers'),
    }),
  },
  async run(shell, { prints, removes, special, kinds, settings }, operands) {
    const { completions } = shell;
    const spec = [
      ...kinds.map(({ name }) => `-${name}`).sort(),
      ...settings
        .toSorted((a, b) => valueLetters.indexOf(a.name) - valueLetters.indexOf(b.name))
        .map(({ name, value }) => `-${name} ${quoteIfNeeded(value)}`),
    ].join(' ');
    const names = special === undefined ? operands : [`-${special}`];
    const defines = spec !== '' && !prints && !removes;
    let status = 0;
    for (const name of defines || names.length > 0 ? names : [...completions.keys()]) {
      if (defines) {
        if (completions.size >= completionsMax || name.length + spec.length > specLengthMax)
          throw new ShellError('out of memory: the completions are too large');
        completions.set(name, spec);
      } else if (!completions.has(name))
        status = await shell.complain(`complete: ${name}: no completion specification`);
      else if (removes) completions.delete(name);
      else await printText(shell.process, `complete ${completions.get(name)} ${name}\n`);
    }
    return status;
  },
});
