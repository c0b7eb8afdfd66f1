import { encodeText } from '../../../base/index.ts';
import { sha256 } from '../../../platform/index.ts';
import type { Chart, Dependency } from '../chart/chart.ts';
import { fail } from '../errors.ts';
import { storedChart } from '../release/content.ts';

/** The exact versions in Chart.lock, if there is one. Throws if Chart.yaml has changed since. */
export function lockedDependencies(chart: Chart): readonly Dependency[] | undefined {
  if (chart.lock === undefined) return undefined;
  const locked = (chart.lock['dependencies'] ?? []) as unknown as readonly Dependency[];
  if (chart.lock['digest'] !== lockDigest(chart, locked))
    fail(
      "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies with 'helm dependency update'",
    );
  return locked;
}

/** Tells if Chart.lock belongs to Chart.yaml. It is the checksum of Go's JSON, so the order of the fields counts. */
export function lockDigest(chart: Chart, locked: readonly Dependency[]): string {
  const order = ['name', 'version', 'repository', 'condition', 'tags', 'enabled', 'import-values', 'alias'];
  const json = JSON.stringify(
    [storedChart(chart).metadata.dependencies ?? null, locked],
    [...order, 'child', 'parent'],
  );
  const escaped = json.replace(/[<>&]/g, (mark) => `\\u00${mark.charCodeAt(0).toString(16)}`);
  return `sha256:${sha256(encodeText(escaped))}`;
}
