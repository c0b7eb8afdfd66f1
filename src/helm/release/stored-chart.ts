/** A chart and its values inside a release. */
import type { JsonObject } from '../../api/index.ts';
import { encodeBase64 } from '../../base/index.ts';
import type { Chart, ChartFile, Values } from '../chart/chart.ts';
import { coalesceValues } from '../chart/coalesce.ts';
import { toPlain } from '../chart/tables.ts';
import { jsonText } from '../functions/write.ts';
import type { Release, StoredChart } from './release.ts';

/** Helm stores no subcharts, only what they have rendered. */
export function storedChart({ metadata, lock, templates, values, schema, files }: Chart): StoredChart {
  const encoded = (all: readonly ChartFile[]) => all.map(({ name, data }) => ({ name, data: encodeBase64(data) }));
  return {
    metadata: toPlain(metadata as unknown as Values),
    lock: toPlain(lock ?? null),
    templates: encoded(templates),
    values: storedValues(values),
    schema: schema === undefined ? null : encodeBase64(schema),
    files: encoded(files),
  } as unknown as StoredChart;
}

/** Values after a trip through Go's JSON: with sorted keys, and only one kind of number. */
export const storedValues = (values: Values) => JSON.parse(jsonText(values)) as JsonObject;

/** The user's values together with those of the chart. */
export function computedValues({ chart, config }: Release): JsonObject {
  const withoutSubcharts = { metadata: chart.metadata, values: chart.values ?? {}, subcharts: [] } as unknown as Chart;
  return storedValues(coalesceValues(withoutSubcharts, (config ?? {}) as Values));
}
