import type { Dice } from './dice.ts';

/** An option that a command accepts. */
export interface DeclaredFlag {
  /** Its letter, or its first long name if it has no letter. */
  readonly name: string;
  /** As users type it: `-f`, `--force`. */
  readonly spellings: readonly string[];
  readonly value: 'none' | 'required' | 'optional';
}

/** Makes the random lines of one command. All words are written as in a shell. */
export interface Generator {
  /** The values of each flag that takes one. */
  readonly values?: Readonly<Record<string, readonly string[]>>;
  /** The flags that are not drawn at random, each with the reason. A key may have several, with spaces between. */
  readonly undrawn?: Readonly<Record<string, string>>;
  line(draw: Draw): string;
}

/** The choices for one line. */
export interface Draw extends Dice {
  /** Some of the command's flags, with values. */
  readonly flags: string;
  /** One flag, in any of its spellings. */
  flag(name: string): string;
  /** True if `flags` has one of these. */
  has(...names: readonly string[]): boolean;
  /** A name that is mostly a file. */
  file(): string;
  files(): string;
  /** A name of any kind. */
  path(): string;
  paths(): string;
  /** A name to write to. */
  target(): string;
}

/** Splits a string at its blanks. */
export const words = (text: string): readonly string[] => text.trim().split(/\s+/);

const plainFiles = [...words('a a a b b d/a ./a l'), "'한 글.yaml'"];
const otherPaths = words("d d d e e d/ d/. d/s d/l e/a e/d l l/ a/ typo '' d/../a");
const newPaths = words('new new e/new d/new new/ no/new');

/** Draws the flags of a line from those that the command declares. */
export function createDraw(dice: Dice, generator: Generator, declared: readonly DeclaredFlag[]): Draw {
  const { pick, chance, some } = dice;
  const spell = ({ name, spellings, value }: DeclaredFlag): string => {
    const spelling = pick(spellings);
    if (value === 'none' || (value === 'optional' && chance(0.5))) return spelling;
    const given = pick(generator.values?.[name] ?? []);
    const isApart = value === 'required' && (given === "''" || chance(0.5));
    return spelling + (isApart ? ' ' : spelling.startsWith('--') ? '=' : '') + given;
  };
  const drawable = drawableFlags(generator, declared);
  const drawn = drawable.length === 0 ? [] : [...new Set(some(0, 3, () => pick(drawable)))];
  const file = () => pick(chance(0.9) ? plainFiles : otherPaths);
  const path = () => pick(chance(0.5) ? plainFiles : otherPaths);
  const several = (one: () => string) => (chance(0.55) ? one() : chance(0.1) ? '*/a' : some(2, 3, one).join(' '));
  return {
    ...dice,
    flags: drawn.map(spell).join(' '),
    flag: (name) => spell(declared.find((flag) => flag.name === name) as DeclaredFlag),
    has: (...names) => drawn.some(({ name }) => names.includes(name)),
    file,
    files: () => several(file),
    path,
    paths: () => several(path),
    target: () => (chance(0.4) ? pick(newPaths) : path()),
  };
}

/** All declared flags but those in `undrawn`. */
export function drawableFlags({ undrawn = {} }: Generator, declared: readonly DeclaredFlag[]): readonly DeclaredFlag[] {
  return declared.filter(({ name }) => !Object.keys(undrawn).flatMap(words).includes(name));
}
