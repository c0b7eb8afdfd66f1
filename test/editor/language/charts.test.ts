// @module-tag cpu-bound
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { starterSettings } from '../../../src/tools/helm/starter/chart-and-values.ts';
import { starterTemplates } from '../../../src/tools/helm/starter/templates.ts';
import { findProblems, parseManifestFile } from '../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { openChart } from '../../../src/editor/language/chart/main.ts';
import { OpenCharts } from '../../../src/editor/language/open-charts.ts';
import { applyEdits } from '../../../src/editor/language/problem.ts';

const folder = path.join(import.meta.dirname, 'chart');
const saved = Object.fromEntries(
  globSync('**/*.{yaml,tpl}', { cwd: folder }).map((file) => [
    file.replaceAll('\\', '/'),
    readFileSync(path.join(folder, file), 'utf8').replaceAll('\r', ''),
  ]),
);
const schema = loadApiSchema();
const deployment = 'templates/deployment.yaml';

/** Opens a file of the chart with a text. `‸` in it is the cursor. `others` replace files on the disk. */
async function open(marked: string, file = deployment, others: Readonly<Record<string, string>> = {}) {
  const [uri, text] = [`file:///web/${file}`, marked.replace('‸', '')];
  const files = Object.fromEntries(
    Object.entries({ ...saved, ...others }).map(([name, content]) => [name, btoa(content)]),
  );
  const charts = new OpenCharts({
    ask: async () => ({ chart: { folder: 'file:///web', file, files } }),
    load: () => openChart,
    textOf: () => text,
    schema: () => schema,
    translate: inEnglish,
    schedule: () => ({ dispose() {} }),
    show() {},
    release() {},
  });
  await charts.read(uri);
  const problems = () =>
    charts.problems(uri).map(({ range, severity, message }) => {
      const line = text.slice(0, range.start).split('\n').length;
      return `${line} [${text.slice(range.start, range.end)}] ${severity}: ${message}`;
    });
  return { charts, uri, text, offset: marked.indexOf('‸'), problems };
}

const changed = (from: string, to: string) => (saved[deployment] ?? '').replace(from, to);
const problemsAfter = async (from: string, to: string) => (await open(changed(from, to))).problems().join('\n');

describe('completion in a template', () => {
  it.each([
    ['{{ .Values.‸', 'replicaCount=2 image={…} ports=[…]'],
    ['{{ .Values.image.t‸ag | quote }}', 'repository=nginx tag=""'],
    ['{{ with .Values.image }}{{ .‸ }}{{ end }}', 'repository=nginx tag=""'],
    ['{{ with .Values.image }}{{ else }}{{ .‸ }}', 'Values Release Chart Files Capabilities Template Subcharts'],
    ['{{ range .Values.ports }}{{ if .name }}{{ end }}{{ (.‸', 'name=http number=80'],
    ['{{ range $i, $port := .Values.ports }}{{ $port.‸', 'name=http number=80'],
    ['{{ range $i, $port := .Values.ports }}{{ $‸', '$i $port'],
    ['{{ range .Values.ports }}{{ $.Chart.‸', 'APIVersion=v2 Name=web Version=0.1.0 AppVersion="1.29"'],
    ['{{ range until 3 }}{{ .‸', ''],
    ['{{ include "‸', 'web.labels=_helpers.tpl'],
    ['{{ printf "a.‸" }}', ''],
    ['{{/* .Values.‸ */}}', ''],
  ])('%s', async (marked, expected) => {
    const { charts, uri, offset } = await open(marked);
    const items = charts
      .complete(uri, offset, true)
      .map(({ label, detail }) => (detail ? `${label}=${detail}` : label));
    expect(items.join(' ')).toBe(expected);
  });

  it('offers functions after a pipe, and the fields of the manifest outside of actions', async () => {
    const labels = async (marked: string) => {
      const { charts, uri, offset } = await open(marked);
      return charts.complete(uri, offset, false).map(({ label }) => label);
    };
    expect(await labels('{{ .Values.a | ‸ }}')).toEqual(expect.arrayContaining(['nindent', 'toYaml', 'eq']));
    expect(await labels(changed('          ports:', '          imageP‸\n          ports:'))).toContain(
      'imagePullPolicy',
    );
  });
});

describe('a name in a template', () => {
  it.each([
    ['.Values.replica‸Count', '```yaml\n# How many pods run.\nreplicaCount: 2\n```', 'values.yaml replicaCount'],
    ['.Values.image.ta‸g', '```yaml\n# Empty: the chart\'s appVersion.\ntag: ""\n```', 'values.yaml tag'],
    ['.Chart.Na‸me', 'The name of the chart.\n\n```yaml\nname: web\n```', 'Chart.yaml name'],
    ['quo‸te 1', 'Adds double quotes, so that YAML reads a string.\n\n```yaml\n{{ .Values.port | quote }}\n```', ''],
    [
      'include "web.la‸bels" .',
      `\`\`\`yaml\n${saved['templates/_helpers.tpl']}\`\`\``,
      'templates/_helpers.tpl {{- define "web.labels" -}}',
    ],
  ])('has a hover and a definition: %s', async (marked, markdown, definition) => {
    const { charts, uri, offset } = await open(`a: {{ ${marked} }}`);
    const place = charts.definition(uri, offset);
    const found =
      place && `${place.uri.replace('file:///web/', '')} ${place.text.slice(place.range.start, place.range.end)}`;
    expect([(await charts.hover(uri, offset))?.markdown, found ?? '']).toEqual([markdown, definition]);
  });
});

describe('problems of a template', () => {
  it('are none in a good chart, also with the line ends of Windows', async () => {
    for (const [file, text] of Object.entries(saved))
      expect((await open(text.replaceAll('\n', '\r\n'), file)).problems()).toEqual([]);
  });

  it('are none in a new chart, also with all its parts switched on', () => {
    const templates = Object.entries(starterTemplates).map(([file, text]) => [`templates/${file}`, text] as const);
    const texts = [...Object.entries(starterSettings), ...templates].map(
      ([file, text]) => [file, text.replaceAll('CHART', 'web').replaceAll('enabled: false', 'enabled: true')] as const,
    );
    const chart = openChart(new Map(texts.map(([file, text]) => [file, Buffer.from(text)])), inEnglish);
    const check = (text: string) => findProblems(parseManifestFile(text), schema, inEnglish);
    expect(texts.flatMap(([file]) => chart.problems(file, check))).toEqual([]);
    expect(chart.rendered('templates/ingress.yaml')).toEqual({ text: expect.stringContaining('kind: Ingress') });
  });

  it('of parsing and of executing are on their line, in plain words first', async () => {
    expect(await problemsAfter('| nindent 6', '| nindnet 6')).toMatchInlineSnapshot(`
      "9 [{{- include "web.labels" . | nindnet 6 }}] error: There is no function \`nindnet\`. A value begins with a dot, and a string needs quotes.
      parse error at (web/templates/deployment.yaml:9): function "nindnet" not defined"
    `);
    expect(await problemsAfter('            {{- end }}\n', '')).toMatchInlineSnapshot(`
      "22 [- containerPort: {{ .number }}] error: An \`if\`, \`with\`, \`range\` or \`define\` has no \`end\`.
      parse error at (web/templates/deployment.yaml:23): unexpected EOF"
    `);
    expect(await problemsAfter('.Values.replicaCount', '.Values.scale.pods')).toMatchInlineSnapshot(`
      "6 [.Values.scale.pods] error: \`.Values.scale\` has no value, so it has no \`pods\`.
      web/templates/deployment.yaml:6:22
        executing "web/templates/deployment.yaml" at <.Values.scale.pods>:
          nil pointer evaluating interface {}.pods"
    `);
    expect(await problemsAfter('$.Chart.AppVersion', '.Chart.AppVersion')).toMatchInlineSnapshot(`
      "18 [.Chart.AppVersion] error: Inside \`with\` and \`range\`, the dot is another value. Write \`$.Chart.AppVersion\`.
      web/templates/deployment.yaml:18:59
        executing "web/templates/deployment.yaml" at <.Chart.AppVersion>:
          nil pointer evaluating interface {}.AppVersion"
    `);
    expect(await problemsAfter('"web.labels"', '"web.label"')).toMatchInlineSnapshot(`
      "9 [include "web.label" . | nindent 6] error: No template has the name \`web.label\`.
      web/templates/deployment.yaml:9:10
        executing "web/templates/deployment.yaml" at <include "web.label" .>:
          error calling include:
      template: no template "web.label" associated with template "gotpl""
    `);
    expect(await problemsAfter('.Values.replicaCount', 'required "set pods" .Values.pods')).toMatchInlineSnapshot(
      `"6 [required "set pods" .Values.pods] warning: execution error at (web/templates/deployment.yaml:6:15): set pods"`,
    );
  });

  it('of the manifest are on the line that has written it', async () => {
    expect(await problemsAfter('{{ .number }}', '{{ .number | quote }}')).toMatchInlineSnapshot(`
      "22 [- containerPort: {{ .number | quote }}] error: containerPort must be a whole number, not the string "80"
      Rendered as: - containerPort: "80""
    `);
    expect(await problemsAfter('nindent 8', 'indent 8')).toMatchInlineSnapshot(`
      "12 [labels:] error: \`{{-\` removes the line break before it. Use \`nindent\` in place of \`indent\`.
      Rendered as: labels:        app: web"
    `);
  });

  it('have a fix if a field or a value is mistyped', async () => {
    for (const [from, to] of [
      ['containerPort', 'containerProt'],
      ['.Values.replicaCount', '.Values.replicacount'],
    ] as const) {
      const { charts, uri, text } = await open(changed(from, to));
      expect(
        applyEdits(
          text,
          charts.problems(uri).flatMap(({ fix }) => fix?.edits ?? []),
        ),
      ).toBe(saved[deployment]);
    }
  });

  it('do not keep another template from being rendered, unless they are in a file that all need', async () => {
    const [file, text] = ['templates/service.yaml', 'kind: {{ .Chart.Name }}'];
    const { charts, uri } = await open(text, file, { [deployment]: '{{ oops }}' });
    expect(await charts.rendered(uri)).toEqual({ text: 'kind: web' });
    expect((await open(text, file, { 'values.yaml': 'a: b: c' })).problems()).toMatchInlineSnapshot(`
      [
        "1 [kind: {{ .Chart.Name }}] warning: The chart cannot be rendered: cannot load values.yaml: cannot unmarshal yaml document: error converting YAML to JSON: yaml: mapping values are not allowed in this context",
      ]
    `);
  });

  it('of a subchart are found with the values of its parent', async () => {
    const others = {
      'charts/db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0',
      'charts/db/values.yaml': 'size: 1',
      'values.yaml': `${saved['values.yaml']}db: { size: 5 }`,
    };
    const { charts, uri, offset } = await open('a: {{ .Values.‸size }}', 'charts/db/templates/a.yaml', others);
    expect([await charts.rendered(uri), charts.definition(uri, offset)?.uri]).toEqual([
      { text: 'a: 5' },
      'file:///web/charts/db/values.yaml',
    ]);
  });

  it('are found in every beginning of a template without an exception', async () => {
    const whole = saved[deployment] ?? '';
    for (let length = 0; length < whole.length; length += 19) {
      const { charts, uri } = await open(whole.slice(0, length));
      charts.complete(uri, length, false);
      expect(charts.problems(uri).filter(({ range }) => range.start > range.end || range.end > length)).toEqual([]);
    }
  });
});

describe('completion in a chart’s settings', () => {
  const image = { properties: { pullPolicy: { enum: ['Always', 'no'] }, base: { $ref: '#/$defs/image' } } };
  const valuesSchema = JSON.stringify({
    $defs: { image },
    allOf: [{ $ref: '#' }, { properties: { $debug: { type: 'boolean' } } }],
    properties: { image: { $ref: '#/$defs/image' }, jobs: { items: image }, far: { $ref: 'other.json' } },
  });
  const inserts = async (file: string, marked: string, schemaText = valuesSchema) => {
    const { charts, uri, offset } = await open(marked, file, { 'values.schema.json': schemaText });
    return charts.complete(uri, offset, false).map(({ insert }) => insert);
  };

  it.each([
    ['Chart.yaml', 'type: ‸', ['application', 'library']],
    ['charts/db/Chart.yaml', 'maintainers:\n  - name: a\n    ‸', ['email: ', 'url: ']],
    ['values.yaml', '‸', ['image:\n  ', 'jobs:\n  - ', 'far: ', '\\$debug: ']],
    ['values.yaml', 'image: {base: {pullPolicy: ‸}}', ['Always', '"no"']],
    ['values.yaml', 'jobs:\n  - pullPolicy: "‸"', ['"Always"', '"no"']],
    ['charts/db/values.yaml', '‸', []],
  ])('completes %s: %j', async (file, marked, expected) => expect(await inserts(file, marked)).toEqual(expected));

  it('reads a schema with a byte order mark', async () =>
    expect(await inserts('values.yaml', '‸', '\xef\xbb\xbf{"properties":{"a":true}}')).toEqual(['a: ']));

  it.each(['{', 'null', '{"properties":3,"type":{},"allOf":1,"enum":2,"$ref":"#/%"}'])(
    'ignores the schema %s',
    async (text) => expect(await inserts('values.yaml', '‸', text)).toEqual([]),
  );
});

it.each([
  ['name', 'apiVersion: v2'],
  ['version', 'apiVersion: v2\nname: web'],
])('says plainly that Chart.yaml lacks its %s', async (field, text) =>
  expect((await open(text, 'Chart.yaml')).problems().join()).toContain(`The field ${field} is missing.`),
);
