import { describe, expect, it } from 'vitest';
import { nodeChartHost as host, renderChart, renderFiles } from '../../../../src/tools/helm/index.ts';
import { chartOf, errorOf, release } from './small-chart.ts';

const placesOf = (files: Record<string, string>) =>
  errorOf(() => renderChart(chartOf(files), { host, release })).places.map((place) => Object.values(place).join(':'));

describe('the place of a mistake', () => {
  it('is the line of the template, not of its output, for broken YAML', () => {
    const template = '{{/* one\ntwo */}}\n{{- range until 5 }}\n---\nkind: A\n{{- end }}\nspec:\n  a: 1\n   b: 2\n';
    expect(placesOf({ 'templates/a.yaml': template })).toEqual(['templates/a.yaml:9:4']);
  });

  it('is the action whose output is broken YAML', () => {
    expect(
      placesOf({ 'templates/a.yaml': 'a:\n  b:\n    {{ dict "c" 1 "d" 2 | toYaml }}\n  e: 1\n  {{ "f: g: h" }}' }),
    ).toEqual(['templates/a.yaml:4:3']);
    expect(placesOf({ 'templates/a.yaml': 'a:\n\n  {{- "\\nb: 1\\nc: d: e" | indent 2 }}' })).toEqual([
      'templates/a.yaml:3:7',
    ]);
  });

  it('is the line that lacks its colon, although Helm names a later one', () => {
    expect(placesOf({ 'templates/a.yaml': 'a: 1\nb\n\n\nc: 2\n' })).toEqual(['templates/a.yaml:2:1']);
  });

  it('is in the helper first, and then at its call', () => {
    const files = {
      'templates/_a.tpl': '{{ define "a" }}\n{{ .Values.a.b }}{{ end }}',
      'templates/a.yaml': 'a: {{ include "a" . }}',
    };
    expect(placesOf(files)).toEqual(['templates/_a.tpl:2:11', 'templates/a.yaml:1:7']);
  });

  it('is in the folder of a subchart, whatever its alias is', () => {
    const files = {
      'Chart.yaml': '{name: web, version: 1.0.0, dependencies: [{name: db, version: 1.x, alias: store}]}',
      'charts/folder/Chart.yaml': '{name: db, version: 1.0.0}',
      'charts/folder/templates/a.yaml': '\n{{ nope }}',
    };
    expect(placesOf(files)).toEqual(['charts/folder/templates/a.yaml:2']);
  });

  it('counts the lines of earlier documents in values.yaml', () => {
    expect(placesOf({ 'values.yaml': 'a: 1\n---\nb: 1\nc: d: e\n' })).toEqual(['values.yaml:4:5']);
  });
});

it('knows the template line of each line of the output', () => {
  const template = 'a:\r\n{{- range until 2 }}\r\n  - {{ . }}\r\n{{- end }}\r\n{{ template "b" }}';
  const chart = chartOf({ 'templates/a.yaml': template, 'templates/_b.tpl': '\n{{ define "b" -}}\nb: 1{{ end }}' });
  const [file] = renderFiles(chart, { host, release }).files;
  expect([1, 2, 3, 4].map((line) => Object.values(file?.placeOf(line) ?? {}).join(':'))).toEqual([
    'templates/a.yaml:1:1',
    'templates/a.yaml:3:3',
    'templates/a.yaml:3:3',
    'templates/_b.tpl:3:1',
  ]);
});
