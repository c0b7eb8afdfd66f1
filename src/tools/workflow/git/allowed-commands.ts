/** The part of git that a step may use. Everything else could read a file of the machine, or start a program there. */
import { ownValue, serverText } from '../../../base/index.ts';

const differences = '--stat --shortstat --numstat --name-only --name-status --diff-filter= --no-color -p --patch -s';
const history = `${differences} --oneline --pretty --format= --date= --max-count= -n= --no-merges --no-patch --reverse`;

/** The options of each command. Those with `=` take a value. */
const optionsOf = {
  add: '-A --all -u --update -f --force -v --verbose',
  branch: '-a --all -r --list --show-current -v -M',
  checkout: '-b= -B= -f --force -q --quiet',
  commit: '-m= --message= -a --all -q --quiet -s --signoff -n --no-verify --allow-empty --amend --no-edit --author=',
  config: '--global --local --add --get --replace-all',
  describe: '--tags --always --long --dirty --abbrev --exact-match --match=',
  diff: `${differences} --cached --staged --quiet --exit-code`,
  'diff-index': `${differences} --cached --quiet --exit-code`,
  fetch: '--all --tags -p --prune -q --quiet',
  log: history,
  'ls-files': '-m --modified -o --others --exclude-standard',
  pull: '-r --rebase --no-rebase --ff-only --autostash --no-edit -q --quiet',
  push: '-u --set-upstream --tags --follow-tags -f --force --force-with-lease -q --quiet --no-verify',
  remote: '-v',
  reset: '--hard --soft --mixed -q',
  restore: '--staged',
  'rev-list': '--count --tags --max-count= -n=',
  'rev-parse': '--short --abbrev-ref --verify --show-toplevel --is-inside-work-tree -q --quiet',
  rm: '-r -f --cached -q --quiet',
  show: history,
  status: '-s --short -b --branch --porcelain --untracked-files',
  switch: '-c= -q --quiet',
  tag: '-a -m= --message= -l --list --sort= --points-at=',
};

/** A command line of git that has been checked. */
export interface GitCommand {
  readonly name: keyof typeof optionsOf;
  /** With their values. */
  readonly options: readonly string[];
  /** Revisions, paths and `--`. */
  readonly operands: readonly string[];
}

/** Checks the arguments after `git`. Throws if they are not allowed. */
export function readGitCommand([name = '', ...args]: readonly string[]): GitCommand {
  const known = ownValue<string>(optionsOf, name)?.split(' ');
  if (known === undefined)
    throw new Error(
      serverText("a step in the lab can't use 'git {0}'. It can use: {1}", name, Object.keys(optionsOf).join(', ')),
    );
  const options: string[] = [];
  const operands: string[] = [];
  for (let word = args.shift(); word !== undefined; word = args.shift()) {
    const isLong = word.startsWith('--');
    const option = isLong ? (word.split('=')[0] as string) : word.slice(0, 2);
    const rest = word.slice(option.length);
    if (word === '--') operands.push(word, ...args.splice(0));
    else if (!word.startsWith('-')) operands.push(word);
    else if (/^-\d+$/.test(word) && known.includes('-n=')) options.push(word);
    else if (known.includes(`${option}=`)) {
      const value = rest === '' ? (args.shift() ?? '') : rest.slice(isLong ? 1 : 0);
      options.push(...(isLong ? [`${option}=${value}`] : [option, value]));
    } else if (known.includes(option)) {
      options.push(isLong ? word : option);
      if (!isLong && rest !== '') args.unshift(`-${rest}`); // as in -am
    } else
      throw new Error(
        serverText(
          "a step in the lab can't use 'git {0} {1}'. It can use: {2}",
          name,
          option,
          known.join(' ').replaceAll('=', ''),
        ),
      );
  }
  // Even after --, git pull would pass such a word on as an option.
  const hidden = operands.find((word) => word.startsWith('-') && word !== '--');
  if (hidden !== undefined) throw new Error(serverText("a step in the lab can't name '{0}'. Write: ./{0}", hidden));
  return { name: name as GitCommand['name'], options, operands };
}
