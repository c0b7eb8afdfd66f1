import { jsonEqual } from '../../base/index.ts';
import { type ChartSource, defaultReleaseName } from '../../formats/messages/index.ts';
import { isJsonObject, type JsonObject, type ObjectRef, refKey, type Secret } from '../../kubernetes/api/index.ts';
import type { ReleaseOutcome } from '../../why/index.ts';
import { releaseIn } from '../../why/keeper/index.ts';
import type { Paths } from '../files/paths.ts';
import { lastRevisionsIn } from '../release/ownership.ts';

/**
 * The objects that tell each kustomization from the others. A namespace alone is no app. While the objects of one are
 * unknown, any object may be its own.
 */
export function ownObjects(all: readonly (readonly ObjectRef[] | undefined)[]): readonly (readonly ObjectRef[])[] {
  if (all.includes(undefined)) return [];
  const counts = new Map<string, number>();
  for (const key of all.flatMap((refs = []) => refs.map(refKey))) counts.set(key, (counts.get(key) ?? 0) + 1);
  return all.map((refs = []) => refs.filter((ref) => ref.kind !== 'Namespace' && counts.get(refKey(ref)) === 1));
}

/** Selects the Secrets that `releasesOf` needs. */
export const releaseSelector = 'owner=helm,status!=superseded';

/** The releases whose chart has a candidate's name, which is also that candidate's release name. */
export function releasesOf(
  paths: Paths,
  charts: readonly ChartSource[],
  secrets: readonly Secret[],
  usual: string,
): readonly ChartSource[] {
  const names = new Map(charts.map(({ folder, release }) => [folder, release]));
  return lastRevisionsIn(secrets).flatMap(({ name: release, namespace, status, secret }) => {
    const stored = releaseIn(secret);
    if (stored === undefined || status === 'uninstalled') return [];
    return [...names]
      .filter(([, name]) => name === defaultReleaseName(stored.chart))
      .map(([folder]) => ({
        type: 'chart' as const,
        ...suppliedTo(paths, stored, folder, charts),
        folder,
        release,
        namespace: namespace === usual ? undefined : namespace,
      }));
  });
}

/** The values files of a release that a candidate has too, and its other supplied values. */
function suppliedTo(
  paths: Paths,
  { config, valuesFiles }: ReleaseOutcome,
  folder: string,
  charts: readonly ChartSource[],
): Pick<ChartSource, 'valuesFiles' | 'values'> {
  const known = new Set(charts.flatMap((chart) => chart.valuesFiles));
  const files = valuesFiles
    .map(({ name, values }) => ({ file: paths.resolve(folder, String(name)), values }))
    .filter(({ file }) => known.has(file));
  const values = files.reduce((rest, each) => withoutValuesOf(rest, each.values), config);
  return { valuesFiles: files.map(({ file }) => file), ...(Object.keys(values).length > 0 && { values }) };
}

/** These would hide an edit of the file that gave them. */
function withoutValuesOf(all: JsonObject, given: unknown): JsonObject {
  if (!isJsonObject(given)) return all;
  const rest = Object.entries(all).flatMap(([key, value]) => {
    if (jsonEqual(value, given[key])) return [];
    return [[key, isJsonObject(value) ? withoutValuesOf(value, given[key]) : value] as const];
  });
  return Object.fromEntries(rest);
}
