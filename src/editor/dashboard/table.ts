import type { Panel } from './dashboard.ts';
import { type Line, lookOf } from './panel-data.ts';
import { seriesText } from './prometheus.ts';
import { type Shown, show } from './calculations-and-thresholds.ts';

export interface Table {
  readonly columns: readonly { readonly name: string; readonly isNumber: boolean }[];
  readonly rows: readonly (readonly Cell[])[];
}

export interface Cell extends Shown {
  /** Only in a column of numbers. */
  readonly value?: number | undefined;
}

/**
 * A row for each set of labels, a column for each label, and one for the latest value of each query. Those have Grafana's
 * names: `Value`, or with several queries `Value #A`.
 */
export function tableOf(panel: Panel, lines: readonly Line[]): Table {
  const { targets, columns: wishes } = panel;
  const isJoined = targets.length > 1;
  const rows = new Map<string, { readonly labels: Line['labels']; readonly values: Map<string, number | undefined> }>();
  for (const line of lines) {
    const labels = wishes.listsSeries
      ? new Map([['Metric', line.name]])
      : new Map([...line.labels].filter(([name]) => !isJoined || name !== '__name__'));
    const row = rows.get(seriesText(labels)) ?? { labels, values: new Map() };
    rows.set(seriesText(labels), row);
    row.values.set(line.refId, line.points.at(-1)?.[1]);
  }
  const labelNames = new Set([...rows.values()].flatMap(({ labels }) => [...labels.keys()]));
  const rank = (id: string) => wishes.order.get(id) ?? Number.MAX_SAFE_INTEGER;
  const columns = [
    ...[...labelNames].sort().map((id) => ({ id, refId: undefined })),
    ...targets.map(({ refId }) => ({ id: isJoined ? `Value #${refId}` : 'Value', refId })),
  ]
    .filter(({ id }) => !wishes.hidden.has(id))
    .sort((a, b) => rank(a.id) - rank(b.id))
    .map(({ id, refId }) => {
      const name = wishes.names.get(id) ?? id;
      const look = lookOf(panel, [id, name], refId ?? '');
      return { id, refId, look, name: look.displayName || name };
    });
  return {
    columns: columns.map(({ name, refId }) => ({ name, isNumber: refId !== undefined })),
    rows: [...rows.values()].map(({ labels, values }) =>
      columns.map(({ id, refId, look }) => {
        if (refId === undefined) return { text: labels.get(id) ?? '', colour: '' };
        return { ...show(values.get(refId), look), value: values.get(refId) };
      }),
    ),
  };
}
