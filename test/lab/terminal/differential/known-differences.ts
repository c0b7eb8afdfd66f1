import type { Snapshot } from './disk-tree.ts';
import type { Outcome } from './shells.ts';

/** What a line has done in one shell. */
export interface Result extends Outcome {
  readonly tree: Snapshot;
}

/** A line whose results differ. */
export interface Difference {
  readonly command: string;
  readonly line: string;
  readonly before: Snapshot;
  readonly bash: Result;
  readonly lab: Result;
  /** The paths that differ. */
  readonly paths: readonly string[];
}

/** True if the lab has failed, and has left each path that differs as it was. `out` is standard output. */
const keepsFiles = ({ lab, before, paths }: Difference): boolean =>
  lab.code !== 0 && paths.every((path) => path === 'w/out' || lab.tree.get(path) === before.get(path));

const isContinued = (start: string | undefined, whole = ''): boolean => start !== undefined && whole.startsWith(start);

/** Differences that lose nothing. docs/fidelity/file-commands.md tells users of them. */
export const knownDifferences: Readonly<Record<string, (difference: Difference) => boolean>> = {
  'the lab refuses, and says so': (difference) =>
    /not supported in this lab/.test(difference.lab.errors) && keepsFiles(difference),
  'GNU destroys a file for an input that it cannot use': (difference) =>
    /nothing to store|^tar: \w+: Cannot open.*\n$|^uniq: |^sort: .*Is a directory|^gzip: .*(unexpected end|not in gzip)/m.test(
      difference.lab.errors,
    ) && keepsFiles(difference),
  'cp refuses to copy a folder into itself before it has begun': ({ bash, lab, before, paths }) =>
    /^cp: .*into itself/m.test(lab.errors) &&
    bash.code === lab.code &&
    paths.every((path) => !before.has(path) || lab.tree.get(path) === before.get(path)),
  'sed reports a folder also when it only looks ahead': ({ lab, paths }) =>
    paths.length === 0 && /^sed: .*Is a directory/.test(lab.errors),
  'gunzip -v gives no warning for zeros at the end': ({ bash, paths }) =>
    paths.length === 0 && bash.errors.includes('trailing zero bytes'),
  'mv -n reports a slash after a file': ({ line, lab, paths }) =>
    /mv .*(-n|--no-clobber) /.test(line) && paths.length === 0 && /\/': N/.test(lab.errors),
  'cp copies a folder that two operands reach twice': ({ bash, before, paths }) =>
    /will not create hard link .* to directory|source directory .* more than once/.test(bash.errors) &&
    paths.every((path) => bash.tree.get(path) === before.get(path)),
  'a folder as standard input fails before the command starts': (difference) =>
    difference.line.includes('<') && /^bash: .*Is a directory\n$/.test(difference.lab.errors) && keepsFiles(difference),
  'of two mistakes in a line, the lab reports the other one': ({ command, bash, lab, paths }) =>
    /^(sed|gzip|gunzip)$/.test(command) && paths.length === 0 && bash.code !== 0 && lab.code !== 0,
  'GNU stops at a bad file, and the lab goes on with the rest': ({ bash, lab, before, paths }) =>
    /^(tail: error reading|awk: (cannot open [^"]|read error)|sed: (read error|couldn't|cannot rename)|gzip: .*unexpected end)/m.test(
      bash.errors,
    ) &&
    lab.code !== 0 &&
    paths.every(
      (path) => bash.tree.get(path) === before.get(path) || isContinued(bash.tree.get(path), lab.tree.get(path)),
    ),
};
