import { describe, expect, it } from 'vitest';
import {
  fromJson,
  type GoFunction,
  GoObject,
  type GoValue,
  goFunction,
  goInt,
  Templates,
} from '../../../src/formats/template/index.ts';

/** What a template writes, or what is wrong with it. */
function run(templates: Templates, text: string, data?: GoValue): string {
  try {
    templates.parse('output', text);
    return templates.execute('output', data);
  } catch (error) {
    return (error as Error).message;
  }
}

describe('functions of one’s own', () => {
  const templates: Templates = new Templates({
    functions: {
      upper: goFunction(['string'], (text) => text.toUpperCase()),
      indent: goFunction(['int', 'string'], (spaces, text) => text.replace(/^/gm, ' '.repeat(Number(spaces)))),
      join: goFunction(['string', '...any'], (separator, ...values) => values.join(separator)),
      twice: goFunction(['float64'], (value) => value * 2),
      first: goFunction(['list'], (list) => list[0]),
      keys: goFunction(['map'], (map) => Object.keys(map)),
      size: goFunction(['any'], (value) => goInt(String(value).length)),
      fail: goFunction(['string'], (text) => {
        throw new Error(text);
      }),
      include: goFunction(['string', 'any'], (name, data) => templates.execute(name, data)),
      tpl: goFunction(['string', 'any'], (text, data) => {
        templates.parse('tpl', text);
        return templates.execute('tpl', data);
      }),
      len: goFunction(['any'], () => 'replaced'),
    },
  });
  const data = { name: 'web', list: ['a', 'b'], map: { x: 1 }, number: 1.5 };

  it.each([
    ['{{upper .name}}{{.name | upper}}', 'WEBWEB'],
    ['{{"a\\nb" | indent 2}}', '  a\n  b'],
    ['{{join "-" 1.5 .name}}', '1.5-web'],
    ['{{join "-"}}', ''],
    ['{{twice .number}} {{twice 2}}', '3 4'],
    ['{{first .list}} {{keys .map}} {{size .name}}', 'a [x] 3'],
    ['{{len 1}}', 'replaced'],
    ['{{define "n"}}<{{.name}}>{{end}}{{include "n" . | upper}}', '<WEB>'],
    ['{{tpl "{{.name}}{{define \\"late\\"}}late{{end}}" .}} {{include "late" .}}', 'web late'],
  ])('%s gives %s', (text, expected) => {
    expect(run(templates, text, data)).toBe(expected);
  });

  it.each([
    ['{{fail "no"}}', '1:2: executing "output" at <fail "no">: error calling fail: no'],
    ['{{upper 1}}', '1:8: executing "output" at <1>: expected string; found 1'],
    ['{{upper .number}}', '1:8: executing "output" at <.number>: wrong type for value; expected string; got float64'],
    ['{{upper nil}}', '1:8: executing "output" at <nil>: cannot assign nil to string'],
    ['{{upper .missing}}', '1:8: executing "output" at <.missing>: invalid value; expected string'],
    ['{{upper}}', '1:2: executing "output" at <upper>: wrong number of args for upper: want 1 got 0'],
    ['{{join}}', '1:2: executing "output" at <join>: wrong number of args for join: want at least 1 got 0'],
    ['{{indent 1.5 "a"}}', '1:9: executing "output" at <1.5>: expected integer; found 1.5'],
    [
      '{{first .map}}',
      '1:8: executing "output" at <.map>: wrong type for value; expected []interface {}; got map[string]interface {}',
    ],
    [
      '{{include "none" .}}',
      '1:2: executing "output" at <include "none" .>: error calling include: ' +
        'template: no template "none" associated with template "none"',
    ],
  ])('%s is refused as Go refuses it', (text, expected) => {
    expect(run(templates, text, data)).toBe(`template: output:${expected}`);
  });
});

describe('a copy of a set', () => {
  /** As Helm does it: what a text defines can be included in that text alone. */
  const functionsOf = (own: () => Templates): Readonly<Record<string, GoFunction>> => ({
    include: goFunction(['string', 'any'], (name, data) => own().execute(name, data)),
    tpl: goFunction(['string', 'any'], (text, data) => {
      const copy: Templates = own().copy(functionsOf(() => copy));
      copy.parse('tpl', text);
      return copy.execute('tpl', data);
    }),
  });

  it('keeps to itself what is parsed there', () => {
    const templates: Templates = new Templates({ functions: functionsOf(() => templates) });
    templates.parse('helper', '{{define "name"}}{{.name}}{{end}}');
    const text = '{{define "late"}}<{{include "name" .}}>{{end}}{{include "late" .}}';
    expect(run(templates, '{{tpl .text .}}', { name: 'web', text })).toBe('<web>');
    expect(templates.has('late')).toBe(false);
  });

  it('counts into the limits of the template that runs', () => {
    const templates: Templates = new Templates({ functions: functionsOf(() => templates) });
    expect(run(templates, '{{tpl .text .}}', { text: '{{tpl .text .}}' })).toContain('exceeded maximum template depth');
  });
});

describe('objects with methods', () => {
  const files = new GoObject(
    'engine.files',
    'map',
    { 'a.txt': 'A' },
    { Get: goFunction(['string'], (name) => `<${name}>`) },
  );
  const chart = new GoObject('chart.Metadata', 'struct', { Name: 'web', Version: '1.0' });

  it.each([
    ['{{.Files.Get "a.txt"}}', '<a.txt>'],
    ['{{"a.txt" | .Files.Get}}', '<a.txt>'],
    ['{{range $name, $text := .Files}}{{$name}}={{$text}}{{end}}', 'a.txt=A'],
    ['{{.Chart.Name}} {{.Chart}} {{printf "%+v" .Chart}}', 'web {web 1.0} {Name:web Version:1.0}'],
    [
      '{{.Chart.Other}}',
      'template: output:1:8: executing "output" at <.Chart.Other>: can\'t evaluate field Other in type interface {}',
    ],
    [
      '{{.Files.Get}}',
      'template: output:1:8: executing "output" at <.Files.Get>: wrong number of args for Get: want 1 got 0',
    ],
  ])('%s gives %s', (text, expected) => {
    expect(run(new Templates(), text, { Files: files, Chart: chart })).toBe(expected);
  });
});

describe('limits', () => {
  it.each([
    ['a template that calls itself', '{{define "r"}}{{template "r"}}{{end}}{{template "r"}}', 'template depth (500)'],
    ['a loop without an end', '{{range 1000000000000}}{{end}}', 'number of steps (2000000)'],
    ['a text that doubles', '{{$x := "aa"}}{{range 100}}{{$x = print $x $x}}{{end}}', 'length of output (67108864)'],
  ])('stop %s', (_, text, expected) => {
    expect(run(new Templates(), text).split(': ').at(-1)).toBe(`exceeded maximum ${expected}`);
  });

  it('stop blocks and parentheses without an end', () => {
    const message = 'template: output:1: max expression depth exceeded';
    expect(run(new Templates(), `{{${'('.repeat(100_000)}`)).toBe(message);
    expect(run(new Templates(), '{{if true}}'.repeat(100_000))).toBe(message);
  });

  it('count for all templates that a function executes', () => {
    const templates: Templates = new Templates({
      limits: { steps: 1000 },
      functions: { include: goFunction(['string', 'any'], (name, data) => templates.execute(name, data)) },
    });
    templates.parse('loop', '{{range 90}}{{end}}');
    expect(run(templates, '{{range 5}}{{include "loop" .}}{{end}}')).toBe('');
    expect(run(templates, '{{range 20}}{{include "loop" .}}{{end}}')).toContain(
      'exceeded maximum number of steps (1000)',
    );
  });
});

describe('data', () => {
  it('has whole numbers as int64 when it is read as kubectl reads JSON', () => {
    const data = { replicas: 1_000_000 };
    expect(run(new Templates(), '{{.replicas}}', fromJson(data))).toBe('1000000');
    expect(run(new Templates(), '{{.replicas}}', data)).toBe('1e+06');
  });

  it('has only its own fields', () => {
    expect(run(new Templates(), '{{.constructor}} {{.toString}}', {})).toBe('<no value> <no value>');
    expect(run(new Templates(), '{{.__proto__}}', fromJson(JSON.parse('{"__proto__": {"a": 1}}')))).toBe('map[a:1]');
  });
});
