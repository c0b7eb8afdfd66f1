import { encodeText } from '../../../../src/base/index.ts';
import {
  type Chart,
  ChartError,
  loadChart,
  nodeChartHost as host,
  type RenderOptions,
  renderFiles,
} from '../../../../src/tools/helm/index.ts';

export const release = { name: 'web', namespace: 'default' };

/** A chart with these files. It gets a Chart.yaml if it has none. */
export function chartOf(files: Readonly<Record<string, string | Uint8Array>>): Chart {
  const all = Object.entries({ 'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n', ...files });
  return loadChart(
    new Map(all.map(([name, data]) => [name, typeof data === 'string' ? encodeText(data) : data])),
    host,
  );
}

/** The output of a single template. */
export function outputOf(template: string, options: Partial<RenderOptions> = {}): string {
  return renderFiles(chartOf({ 'templates/NOTES.txt': template }), { host, release, ...options }).notes;
}

/** The ChartError that a step throws. */
export function errorOf(step: () => unknown): ChartError {
  try {
    step();
  } catch (error) {
    if (error instanceof ChartError) return error;
    throw error;
  }
  throw new Error('The step did not fail.');
}
