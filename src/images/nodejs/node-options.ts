import table from './node-options.json' with { type: 'json' };
import { majorOf } from './node-versions.ts';

/** The arguments for the child process, or the lines with which Node.js refuses to start. */
export type CheckedOptions = { readonly args: readonly string[] } | { readonly errors: readonly string[] };

/** The options of one or more versions of Node.js and its V8. True: the option takes the next word. */
type Options = ReadonlyMap<string, boolean>;

const parseNames = (names: string): Options =>
  new Map(names.split(' ').map((name) => [name.replace(/=$/, ''), name.endsWith('=')]));
const ownOptions = parseNames(table.names);
const allOptions: Options = new Map([...parseNames(table.otherNames), ...ownOptions]);

/** Their value is code or a file to load. The child reads it from the next word, or must not skip it silently. */
const loadsCode = /^(?:-e|-pe|-r|--eval|--require|--env-file.*|--import|--run|--(?:experimental-)?loader)$/;
/** Such options come and go between the recorded releases, e.g. `--harmony_destructuring`. */
const shortLived = /^--(?:no-?)?(?:harmony|experimental)/;
/** A word of NODE_OPTIONS, such as `--title="my app"`. */
const presetWord = /(?:"(?:\\.|[^"\\])*"?|[^ "])+/gs;

/**
 * Checks the names of the options on a command line of `node` and in NODE_OPTIONS, but not their values. The child skips
 * options that have no effect in the lab, so each of these is joined with its value: `--title=web`.
 * Node.js: src/node_options-inl.h, and V8's src/flags/flags.cc.
 */
export function checkNodeOptions(
  [program = 'node', ...args]: readonly string[],
  environment: ReadonlyMap<string, string>,
): CheckedOptions {
  const major = majorOf(environment.get('NODE_VERSION') ?? '') || table.major;
  const options = major === table.major ? ownOptions : allOptions;
  const isBad = (word: string) => major <= table.majorMax && (major === table.major || !shortLived.test(word));

  const preset = environment.get('NODE_OPTIONS')?.match(presetWord) ?? [];
  const presetWords = preset.map((word) => word.replaceAll('"', ''));
  const badPreset = readOptions(presetWords, options).unknown.find(isBad);
  if (badPreset !== undefined)
    return { errors: [`${program}: ${badPreset.replace(/=.*/s, '=')} is not allowed in NODE_OPTIONS`] };

  const { words, unknown } = readOptions(args, options);
  const errors = unknown.filter(isBad).map((word) => `${program}: bad option: ${word}`);
  return errors.length > 0 ? { errors } : { args: words };
}

/** Reads up to the first word that is neither an option nor its value. The rest belongs to the program. */
function readOptions(args: readonly string[], options: Options): { words: string[]; unknown: string[] } {
  const words: string[] = [];
  const unknown: string[] = [];
  let index = 0;
  for (; index < args.length; index++) {
    const word = args[index] ?? '';
    if (!word.startsWith('-') || ['-', '--', '--prof-process'].includes(word)) break;
    const name = word.replace(/=.*/s, '').replaceAll('_', '-');
    if (!isKnown(name, options)) unknown.push(word);

    const next = args[index + 1];
    const prints = (word === '-p' || word === '--print') && next?.startsWith('-') === false;
    const takesNext = prints || (options.get(name) === true && !word.includes('='));
    if (!takesNext || next === undefined) words.push(word);
    else {
      words.push(...(prints || loadsCode.test(name) ? [word, next] : [`${word}=${next}`]));
      index++;
    }
  }
  return { words: words.concat(args.slice(index)), unknown };
}

/** V8 also takes one dash, and `--noopt` for `--no-opt`. */
function isKnown(name: string, options: Options): boolean {
  const long = name.replace(/^--?/, '--');
  return options.has(name) || options.has(long) || options.has(long.replace(/^--no-?/, '--'));
}
