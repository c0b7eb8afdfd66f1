// @module-tag cpu-bound
// @module-tag also-long
import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '../../../../src/platform/simulated/index.ts';
import { ChartError, userValues } from '../../../../src/tools/helm/index.ts';
import { countOf, everyNth, seedsOf } from '../../../support/gate-sample.ts';
import { type Pair, readPairs } from '../chart/pairs.ts';
import { type Claim, judge, leafClaims, objectsOf, type Project, traceOf, withParts } from './law.ts';
import { seededChart } from './seeded-chart.ts';

function projectOf({ files, flags }: Pair): Project {
  return { files, set: userValues({ set: flags.filter((_, at) => flags[at - 1] === '--set') }) };
}

function renders(pair: Pair): boolean {
  try {
    return leafClaims(traceOf(projectOf(pair))).some(({ origin }) => origin !== undefined);
  } catch (error) {
    if (error instanceof ChartError) return false;
    throw error;
  }
}

/** Judges some claims with an origin, and gives those that don't hold. */
function faultsOf(
  project: Project,
  claims: readonly Claim[],
  seed: number,
  count: number,
  allowed = 'holds',
): string[] {
  const random = createSeededRandom(seed);
  const keys = [...objectsOf(project).keys()];
  const left = claims.filter(({ origin }) => origin !== undefined).flatMap(withParts);
  const chosen = Array.from({ length: count }, () => left.splice(Math.floor(random.next() * left.length), 1)).flat();
  expect(chosen).not.toEqual([]);
  return chosen.flatMap((claim) => {
    const verdict = judge(project, keys, claim, 'qxzjk'[seed % 5] as string);
    const { file, line, column } = claim.origin ?? {};
    return ['holds', allowed].includes(verdict) ? [] : `${verdict}: ${claim.path.join('.')} ${file}:${line}:${column}`;
  });
}

describe('an edit at the origin changes the field', () => {
  it.each(seedsOf(6, 400))('in the chart of seed %i', (seed) => {
    const project = seededChart(createSeededRandom(seed));
    const claims = leafClaims(traceOf(project));
    // Only what --set gives has no origin.
    expect(claims.filter(({ origin, value }) => origin === undefined && !/given/i.test(String(value)))).toEqual([]);
    expect(faultsOf(project, claims, seed, countOf(15, 60))).toEqual([]);
  });

  const charts = readPairs().filter(({ name }) => /^(starter|database|operator|umbrella|values)\./.test(name));
  it.each(everyNth(12, charts).filter(renders))('in $name', (pair) => {
    const project = projectOf(pair);
    expect(faultsOf(project, leafClaims(traceOf(project)), 1, countOf(10, 400), 'undecided')).toEqual([]);
  });

  it('and an edit at another line does not', () => {
    const project = { files: { 'values.yaml': 'a: x\nb: x\n', 'templates/a.yaml': 'a: {{ .Values.a }}' } };
    const [claim] = leafClaims(traceOf(project)) as [Claim];
    const origin = claim.origin && { ...claim.origin, line: 2 };
    expect(judge(project, [...objectsOf(project).keys()], { ...claim, origin }, 'q')).toBe('wrong');
  });
});

it('a tracer changes no object, whatever function a template calls', () => {
  const projects: Project[] = everyNth(9, readPairs()).map(({ files }) => ({ files }));
  const outcome = (render: () => unknown): unknown => {
    try {
      return render();
    } catch (error) {
      return error instanceof ChartError ? error.message : expect.unreachable(String(error));
    }
  };
  for (const project of projects.filter(({ files }) => files['values.schema.json'] === undefined))
    expect(outcome(() => traceOf(project).objects.map(({ object }) => object))).toEqual(
      outcome(() => [...objectsOf(project).values()]),
    );
});
