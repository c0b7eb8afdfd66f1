import type { Program } from '../../kernel/process/process.ts';
import { doWork, type Work } from '../../lib/cpu-and-memory.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { inputsOf, readLines, refuseExtraOperands } from '../../lib/input.ts';
import { printLines } from '../../lib/output.ts';
import { UsageError } from '../../lib/command/index.ts';
import { optionsOf } from '../../lib/parse-options.ts';
import { withOutputFile } from '../../lib/output-file.ts';
import { compareValues, type Key, type KeyValue, readKeys } from './keys.ts';

/** A line with its sort keys, which are computed only once. */
interface Row {
  readonly line: string;
  readonly keys: readonly KeyValue[];
}

type Compare = (a: Row, b: Row) => number;

/** Sorts lines by their bytes, as in the C locale. It writes nothing unless it has read all inputs. */
export const sort: Program = async (process) => {
  const options = optionsOf(process, 'nrufk:t:o:hVsbmcgiMd', {
    'numeric-sort': 'n',
    reverse: 'r',
    unique: 'u',
    'ignore-case': 'f',
    key: 'k',
    'field-separator': 't',
    output: 'o',
    'human-numeric-sort': 'h',
    'version-sort': 'V',
    stable: 's',
    'ignore-leading-blanks': 'b',
    check: 'c',
    'general-numeric-sort': 'g',
  });
  const keys = readKeys(options);
  const [isUnique, isStable, direction] = [options.has('u'), options.has('s', 'u'), options.has('r') ? -1 : 1];
  const compare: Compare = (a, b) => {
    for (const [index, key] of keys.entries()) {
      const order = key.compare(a.keys[index] as KeyValue, b.keys[index] as KeyValue);
      if (order !== 0) return order;
    }
    return isStable ? 0 : direction * compareValues(a.line, b.line);
  };
  if (new Set(options.values('o')).size > 1) throw new UsageError('multiple output files specified');
  if (options.has('c') && options.has('o')) throw new UsageError("options '-co' are incompatible");
  if (options.has('c')) refuseExtraOperands(options.operands, 1);
  const paths = inputsOf(options.operands);
  const merges = options.has('m') && !hasBusybox(process); // busybox sorts anyway
  const inputs: (readonly Row[])[] = [];
  for (const group of merges ? paths.map((path) => [path]) : [paths]) {
    const { lines, status } = await readLines(process, group, { asBytes: true });
    if (status !== 0) return 2;
    inputs.push(await doWork(process, rowsOf(lines, keys)));
  }
  const [all = []] = inputs;
  if (options.has('c')) {
    const at = await doWork(process, firstDisorder(all, compare, isUnique));
    return at < 0 ? 0 : process.complain(`sort: ${paths[0]}:${at + 1}: disorder: ${all[at]?.line}`);
  }
  const runs = merges ? inputs : await doWork(process, sortedRuns(all, compare));
  const rows = await doWork(process, mergeRuns(runs, compare));
  const lines = await doWork(process, linesOfRows(rows, isUnique ? compare : undefined));
  const status = await withOutputFile(process, options.value('o'), () => printLines(process, lines).then(() => 0));
  return status === 0 ? 0 : 2;
};

function* rowsOf(lines: readonly string[], keys: readonly Key[]): Work<readonly Row[]> {
  const rows: Row[] = [];
  for (const line of lines) if (rows.push({ line, keys: keys.map((key) => key.extract(line)) }) % 100 === 0) yield;
  return rows;
}

/** With `compare`, only the first of equal rows. */
function* linesOfRows(rows: readonly Row[], compare: Compare | undefined): Work<readonly string[]> {
  const lines: string[] = [];
  for (const [index, row] of rows.entries()) {
    if (index === 0 || compare?.(rows[index - 1] as Row, row) !== 0) lines.push(row.line);
    if (index % 500 === 499) yield;
  }
  return lines;
}

/** The index of the first row that belongs before the previous one, or -1. */
function* firstDisorder(rows: readonly Row[], compare: Compare, isStrict: boolean): Work<number> {
  for (let index = 1; index < rows.length; index++) {
    const order = compare(rows[index - 1] as Row, rows[index] as Row);
    if (order > 0 || (isStrict && order === 0)) return index;
    if (index % 500 === 0) yield;
  }
  return -1;
}

/** So many rows are sorted without a pause. */
const runLength = 64;

function* sortedRuns(rows: readonly Row[], compare: Compare): Work<readonly (readonly Row[])[]> {
  const runs: Row[][] = [];
  for (let from = 0; from < rows.length; from += runLength) {
    runs.push(rows.slice(from, from + runLength).sort(compare));
    yield;
  }
  return runs;
}

/** Of equal rows, the one from the earlier run comes first. */
function* mergeRuns(runs: readonly (readonly Row[])[], compare: Compare): Work<readonly Row[]> {
  if (runs.length <= 1) return runs[0] ?? [];
  const first = yield* mergeRuns(runs.slice(0, runs.length >> 1), compare);
  const second = yield* mergeRuns(runs.slice(runs.length >> 1), compare);
  const merged: Row[] = [];
  for (let left = 0, right = 0; left < first.length || right < second.length; ) {
    const takesLeft =
      right >= second.length || (left < first.length && compare(first[left] as Row, second[right] as Row) <= 0);
    if (merged.push((takesLeft ? first[left++] : second[right++]) as Row) % 500 === 0) yield;
  }
  return merged;
}
