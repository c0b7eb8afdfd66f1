import { type Draw, type Generator, words } from './generator.ts';

const modes = words('600 755 0 u+x go-rwx a+X u=rw,go= +x a-w g=u =r 999');
const folders = words('d e e l a typo');

/** The same answer to each question, because GNU's tools read a folder in the disk's order. */
const answered = (draw: Draw, command: string): string =>
  draw.has('i', 'I', 'interactive') ? `printf '${draw.pick(['y', 'n'])}\\n%.0s' {1..40} | ${command}` : command;

function transfer(name: string, usualFlag: string): Generator {
  return {
    line(draw) {
      const operands = draw.chance(0.6)
        ? `${draw.path()} ${draw.target()}`
        : `${draw.paths()} ${draw.pick(words('e e e/ d . l new'))}`;
      const command = `${name} ${draw.pick(['', usualFlag])} ${draw.flags} ${operands}`;
      return answered(draw, command);
    },
  };
}

/** Each word of find that selects files, with what may follow it. */
export const findTests: Readonly<Record<string, readonly string[]>> = {
  '-name': words("a '*.yaml' '[ab]' '.*' s"),
  '-iname': words("A '*.YAML'"),
  '-path': words("'./d/*' '*/s' d"),
  '-regex': words("'.*/a' '.*/[ab]+'"),
  '-iregex': ["'.*/A'"],
  '-type': words('f f d l f,l x'),
  '-size': words('-1k +1 0 +20c -20c x'),
  '-newer': words('a l typo'),
  '-mtime': words('+7 -7 x'),
  '-empty': [''],
};

/** The words of find that come before its tests. */
export const findOptions: typeof findTests = {
  '-maxdepth': words('0 1 2 x'),
  '-mindepth': words('1 2'),
  '-regextype': words('posix-extended emacs'),
};

/** The words of find that come after its tests. */
export const findActions: typeof findTests = {
  '-delete': [''],
  '-exec': ['rm -f {} +', 'chmod go-r {} \\;', 'false {} +'],
  '-print': ['| sort >../out'],
  '-print0': ['| xargs -0 rm -f'],
  '-prune': ['-o -type f -exec rm -f {} +', '-exec rm -rf {} +'],
};

/** The words of find between two tests. */
export const findOperators = words('-a -and -o -or -not !');

const redirections = words('> > >> >| &> &>> 2> 1<> >&');

/** The commands that make, move and remove files, and the shell's redirections. */
export const fileCommands: Readonly<Record<string, Generator>> = {
  cp: { ...transfer('cp', '-r'), undrawn: { update: 'its values need coreutils 9.3' } },
  mv: transfer('mv', ''),
  ln: transfer('ln', '-s'),
  rm: { line: (draw) => answered(draw, `rm ${draw.flags} ${draw.paths()}`) },
  mkdir: { values: { m: modes }, line: (draw) => `mkdir ${draw.flags} ${draw.some(1, 2, draw.target).join(' ')}` },
  rmdir: {
    line: (draw) =>
      `rmdir ${draw.flags} ${draw.some(1, 2, () => draw.pick(['e', 'e/d', 'd/s', draw.path()])).join(' ')}`,
  },
  chmod: { line: (draw) => `chmod ${draw.flags} ${draw.pick(modes)} ${draw.paths()}` },
  touch: {
    values: {
      d: ['2018-01-02', "'2018-01-02 03:04:05'", '@1000', 'nonsense'],
      t: words('201801020304 1801020304.05 1'),
      r: words('a l typo'),
    },
    line: (draw) => `touch ${draw.flags} ${draw.some(1, 2, draw.target).join(' ')}`,
  },
  truncate: {
    values: { s: words("0 3 1K 1KB +2 -1 -999 '<5' '>50' /4 %4 x") },
    line: (draw) => `truncate ${draw.flags} ${draw.some(1, 2, draw.target).join(' ')}`,
  },
  mktemp: {
    values: { p: folders, suffix: ['.yaml'] },
    line: (draw) => `TMPDIR=e mktemp ${draw.flags} ${draw.pick(['', 'tmp.XXXXXX', 'd/tmp.XXXXXX', 'new'])}`,
  },
  find: {
    line({ pick, chance, path }) {
      const from = (table: typeof findTests): string => {
        const [word, values] = pick(Object.entries(table));
        return `${word} ${pick(values)}`;
      };
      const test = chance(0.6)
        ? from(findTests)
        : `\\( ${from(findTests)} ${pick(findOperators)} ${from(findTests)} \\)`;
      return `find ${pick(['.', '.', 'd e', path()])} ${chance(0.3) ? from(findOptions) : ''} ${test} ${chance(0.3) ? '-delete' : from(findActions)}`;
    },
  },
  redirection: {
    line({ pick, file, target }) {
      const to = `${pick(redirections)}${target()}`;
      return pick([
        `echo x ${to}`,
        `set -C; echo x ${to}`,
        `: >${target()} ${to}`,
        `eval "echo x ${to}"; echo $? >out`,
        `{ rm -f a; cat >a; } <${file()}`,
        `{ echo x; mv -f a new; echo y; } ${pick(['>', '>>'])}${file()}`,
        `exec 3>>${target()}; rm -f a; echo x >&3`,
        `x=$(cat ${file()}); echo "$x" ${to}`,
        `x=$(cat ${file()}); cat <<<"$x" >out`,
        `while LC_ALL=C IFS= read -r x; do printf '%s\\n' "$x"; done <${file()} >out`,
      ]);
    },
  },
};
