// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { chartFunctions } from '../../../../src/tools/helm/functions/chart-functions.ts';
import { nodeChartHost } from '../../../../src/tools/helm/index.ts';
import { Templates } from '../../../../src/formats/template/index.ts';
import { keyOf, readPairs, readRecords, renderPair } from './pairs.ts';

const pairs = readPairs();
const records = readRecords();

describe('ours prints what the real Helm printed', () => {
  // Helm copies the CRLF of a template into its output. Ours prints the same for every kind of line end.
  for (const pair of pairs)
    it(pair.name.slice(0, 120), () =>
      expect(renderPair(pair)).toBe(
        records[keyOf(pair)]?.replaceAll('\r\n', '\n') ?? 'Run test/tools/helm/chart/record.ts.',
      ),
    );
});

it('has a pair for every function', () => {
  const lines = pairs.map(({ files }) => files['templates/it.yaml']?.replace(/"(\\.|[^"\\])*"/g, '') ?? '');
  const used = new Set(lines.join(' ').match(/(?<![.$\w])\w+/g));
  const names = Object.keys(
    chartFunctions(
      () => new Templates(),
      () => {},
      { host: nodeChartHost },
    ),
  );
  expect(names.filter((name) => !used.has(name))).toEqual([]);
  // Sprig 3.3 has 211, of which Helm removes env and expandenv. Helm adds 13.
  expect(names).toHaveLength(222);
});
