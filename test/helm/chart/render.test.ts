import { describe, expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import { loadChart, manifestText, nodeChartHost as host, renderChart, userValues } from '../../../src/helm/index.ts';

describe('a chart', () => {
  it('is rendered with the values of the user', () => {
    const files = {
      'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'values.yaml': 'data: {a: x, b: z}\n',
      'templates/map.yaml': 'kind: ConfigMap\ndata: {{- toYaml .Values.data | nindent 2 }}',
    };
    const chart = loadChart(new Map(Object.entries(files).map(([name, text]) => [name, encodeText(text)])), host);
    const values = userValues({ set: ['data.a=null,data.c=1'] });
    const { manifests } = renderChart(chart, { host, values, release: { name: 'web', namespace: 'default' } });
    expect(manifestText(manifests)).toBe(
      '---\n# Source: web/templates/map.yaml\nkind: ConfigMap\ndata:\n  b: z\n  c: 1\n',
    );
  });
});
