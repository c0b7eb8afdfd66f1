import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { concatBytes, encodeText, tarEnd, writeEntry } from '../../../../src/base/index.ts';
import {
  loadChart,
  nodeChartHost as host,
  parseValues,
  readArchive,
  renderFiles,
  userValues,
} from '../../../../src/tools/helm/index.ts';
import { chartOf, errorOf, outputOf, release } from './small-chart.ts';

const tooMuch = 'the chart needs too much time or memory';
const problemOf = (step: () => unknown) => errorOf(step).message.replace(/^.*(: |\n +)/s, '');

function archiveOf(files: Record<string, string | Uint8Array>): Uint8Array {
  const entries = Object.entries(files).map(([name, data]) =>
    writeEntry({
      name,
      type: 'file',
      mode: 0o644,
      modifiedMs: 0,
      data: typeof data === 'string' ? encodeText(data) : data,
    }),
  );
  return gzipSync(concatBytes([...entries, tarEnd]));
}

describe('no chart hangs or fills the memory', () => {
  const wide = '{{ $l := list (repeat 4000000 "x") }}{{ range 40 }}{{ $l = list $l $l }}{{ end }}';
  it.each([
    ['{{ until 2147483647 }}', tooMuch],
    ['{{ seq 2147483647 }}', tooMuch],
    ['{{ repeat 2147483647 "x" }}', tooMuch],
    ['{{ repeat 100000 "\\n" | indent 100000 }}', tooMuch],
    ['{{ repeat 100000 "a" | replace "a" (repeat 100000 "b") }}', tooMuch],
    ['{{ randAlpha 2147483647 }}', tooMuch],
    ['{{ $l := list 1 }}{{ range 40 }}{{ $l = concat $l $l }}{{ end }}', tooMuch],
    [`${wide}{{ toYaml $l }}`, tooMuch],
    [`${wide}{{ join "" $l }}`, tooMuch],
    [`${wide}{{ $l }}`, 'the value is too large to print'],
    ['{{ $d := dict }}{{ set $d "d" $d | toJson }}', 'the value contains itself or is nested too deeply'],
    ['{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}', 'unable to execute template'],
    ['{{ $t := "{{ tpl . . }}" }}{{ tpl $t $t }}', 'unable to execute template'],
  ])('%s', (template, problem) => expect(problemOf(() => outputOf(template))).toBe(problem));

  it('matches a pattern that would keep a backtracking engine busy for years', () => {
    expect(outputOf('{{ repeat 100 "a" | regexMatch "(a+)+b" }}')).toBe('false');
  });

  it('ends templates that run for too long', () => {
    let nowMs = 0;
    const slow = { ...host, nowMs: () => (nowMs += 1000) };
    expect(problemOf(() => outputOf('{{ range 100000 }}{{ end }}', { host: slow }))).toBe('exceeded maximum time');
  });

  it('refuses aliases that multiply each other', () => {
    const lines = Array.from({ length: 30 }, (_, at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}]`);
    expect(problemOf(() => parseValues(['a0: &a0 x', ...lines].join('\n')))).toBe(
      'document contains excessive aliasing',
    );
  });

  it('refuses many long lists from --set', () => {
    expect(problemOf(() => userValues({ set: [`a${'[65536]'.repeat(100)}=1`] }))).toBe(tooMuch);
  });

  it('refuses dependencies that multiply each other', () => {
    const aliases = Array.from({ length: 30 }, (_, at) => `{name: a, version: "1", alias: a${at}}`);
    const text = `{name: a, version: 1.0.0, dependencies: [${aliases}]}`;
    const chart = chartOf({ 'Chart.yaml': text, 'charts/a/Chart.yaml': text });
    expect(problemOf(() => renderFiles(chart, { host, release }))).toBe('the chart has more than 500 dependencies');
  });

  it.each([
    ['#', 'the references of the schema form a cycle'],
    ['file:///etc/passwd', 'copy that schema into the file, or use --skip-schema-validation'],
  ])('does not follow the reference %s of a schema', (reference, problem) => {
    const chart = chartOf({ 'values.schema.json': JSON.stringify({ $ref: reference }) });
    expect(errorOf(() => renderFiles(chart, { host, release })).message.slice(-problem.length)).toBe(problem);
  });
});

describe('an archive', () => {
  it('may hold archives and bytes that are no text', () => {
    const inner = archiveOf({
      'db/Chart.yaml': '{name: db, version: 1.0.0}',
      'db/logo.png': Uint8Array.of(0x89, 0xff, 0xea, 0xb0, 0x80),
      'db\\templates\\a.yaml': '{{ .Files.Get "logo.png" | b64enc }}',
    });
    const chart = loadChart(
      archiveOf({ 'web/Chart.yaml': '{name: web, version: 1.0.0}', 'web/charts/db.tgz': inner }),
      host,
    );
    expect(renderFiles(chart, { host, release }).files).toMatchObject([
      { name: 'web/charts/db/templates/a.yaml', text: 'if/qsIA=' },
    ]);
  });

  it.each([
    ['web/a/../../../b', 'chart illegally references parent directory'],
    ['web/a\\..\\..\\b', 'chart illegally references parent directory'],
    ['web//etc/passwd', 'chart illegally contains absolute paths'],
    ['web/C:/b', 'chart contains illegally named files'],
  ])('may not have the path %s', (name, problem) => {
    expect(problemOf(() => readArchive(archiveOf({ [name]: '' }), host))).toBe(problem);
  });

  it('is not unpacked beyond its limit', () => {
    const archive = archiveOf({ 'web/zeros': new Uint8Array(100_000) });
    expect(problemOf(() => readArchive(archive, host, 50_000))).toBe(
      'decompressed chart is larger than the maximum size 104857600',
    );
  });
});
