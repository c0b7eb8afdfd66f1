import { doWork, type Work } from '../../lib/cpu-and-memory.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { inputsOf, readLines, refuseExtraOperands } from '../../lib/input.ts';
import { printLines } from '../../lib/output.ts';
import { defineCommand, flag, UsageError } from '../../lib/command/index.ts';
import { withOutputFile } from '../../lib/output-file.ts';
import { compareValues, type Key, keyFlags, type KeyValue, reverseFlag } from './keys.ts';

/** A line with its sort keys, which are computed only once. */
interface Row {
  readonly line: string;
  readonly keys: readonly KeyValue[];
}

type Compare = (a: Row, b: Row) => number;

/** Sorts lines by their bytes, as in the C locale. It writes nothing unless it has read all inputs. */
export const sort = defineCommand({
  summary: 'Sort lines',
  usage: '[FILE]...',
  usageExitCode: 2,
  flags: {
    keys: keyFlags,
    reverses: reverseFlag,
    isUnique: flag.boolean('-u --unique', 'Of lines with equal keys, keep the first'),
    isStable: flag.boolean('-s --stable', 'Leave lines with equal keys in their order'),
    checks: flag.boolean('-c --check', 'Only report the first line that is out of order'),
    areSorted: flag.boolean('-m', 'Merge files that are each sorted'),
    outputs: flag.texts('-o --output FILE', 'Write to FILE, which may be an input'),
  },
  async run(process, { keys, reverses, isUnique, isStable, checks, areSorted, outputs }, operands) {
    const direction = reverses ? -1 : 1;
    const compare: Compare = (a, b) => {
      for (const [index, key] of keys.entries()) {
        const order = key.compare(a.keys[index] as KeyValue, b.keys[index] as KeyValue);
        if (order !== 0) return order;
      }
      return isStable || isUnique ? 0 : direction * compareValues(a.line, b.line);
    };
    if (new Set(outputs).size > 1) throw new UsageError('multiple output files specified');
    if (checks && outputs.length > 0) throw new UsageError("options '-co' are incompatible");
    if (checks) refuseExtraOperands(operands, 1);
    const paths = inputsOf(operands);
    const merges = areSorted && !hasBusybox(process); // busybox sorts anyway
    const inputs: (readonly Row[])[] = [];
    for (const group of merges ? paths.map((path) => [path]) : [paths]) {
      const { lines, status } = await readLines(process, group, { asBytes: true });
      if (status !== 0) return 2;
      inputs.push(await doWork(process, rowsOf(lines, keys)));
    }
    const [all = []] = inputs;
    if (checks) {
      const at = await doWork(process, firstDisorder(all, compare, isUnique));
      return at < 0 ? 0 : process.complain(`sort: ${paths[0]}:${at + 1}: disorder: ${all[at]?.line}`);
    }
    const runs = merges ? inputs : await doWork(process, sortedRuns(all, compare));
    const rows = await doWork(process, mergeRuns(runs, compare));
    const lines = await doWork(process, linesOfRows(rows, isUnique ? compare : undefined));
    const status = await withOutputFile(process, outputs[0], () => printLines(process, lines).then(() => 0));
    return status === 0 ? 0 : 2;
  },
});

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
  for (let left = 0, right = 0; left < first.length || right < second.length;) {
    const takesLeft =
      right >= second.length || (left < first.length && compare(first[left] as Row, second[right] as Row) <= 0);
    if (merged.push((takesLeft ? first[left++] : second[right++]) as Row) % 500 === 0) yield;
  }
  return merged;
}
