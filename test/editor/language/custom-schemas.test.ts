import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { inEnglish } from '../../../src/base/index.ts';
import { createLanguageWorkspace, kindsOfDefinition } from '../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { mutantsOf } from '../../wrong-values.ts';

const definition = (kind: string, properties: object = { size: { type: 'integer' } }, version = 'v1') => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${kind.toLowerCase()}s.shop.example.com` },
  spec: {
    group: 'shop.example.com',
    scope: 'Namespaced',
    names: { kind, plural: `${kind.toLowerCase()}s` },
    versions: [
      {
        name: version,
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } } },
      },
    ],
  },
});
const crd = (...args: Parameters<typeof definition>) => `${stringify(definition(...args))}---\n`;
const object = (kind: string, spec: string, version = 'v1') =>
  `apiVersion: shop.example.com/${version}\nkind: ${kind}\nmetadata: {name: a}\nspec:\n  ${spec}\n`;
const brim = { brim: { type: 'integer' } };
const schema = loadApiSchema();

/** The cluster has the kind Hat, with the field size. */
function open(text: string, others: Record<string, string> = {}) {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setInstalledKinds(kindsOfDefinition(definition('Hat')));
  workspace.setNeighbours(new Map(Object.entries(others)));
  workspace.setText('a.yaml', text);
  const found = (isNotice: boolean) =>
    workspace.problems('a.yaml').filter(({ code }) => (code === 'other-definition') === isNotice);
  const marked = () => found(false).map(({ range }) => text.slice(range.start, range.end));
  const notices = () =>
    found(true).map(({ range, severity, message }) => `${severity} <${text.slice(range.start, range.end)}> ${message}`);
  return { workspace, marked, notices };
}

describe.each([
  ['the same file', (defining: string, text: string) => [defining + text, {}] as const],
  ['another file', (defining: string, text: string) => [text, { 'crd.yaml': defining }] as const],
])('a CustomResourceDefinition in %s', (_, place) => {
  it('checks its objects', () => {
    expect(open(...place(crd('Cat'), object('Cat', 'size: 1'))).marked()).toEqual([]);
    expect(open(...place(crd('Cat'), object('Cat', 'sise: 1'))).marked()).toEqual(['sise']);
  });

  it('completes their fields', () => {
    const [text, others] = place(crd('Cat', brim), object('Cat', ''));
    expect(
      open(text, others)
        .workspace.complete('a.yaml', text.length - 1)
        .map(({ label }) => label),
    ).toEqual(['brim']);
  });

  it('guides Fix all, which keeps the new kind', () => {
    const [text, others] = place(crd('Cat'), object('Cat', 'sise: 1'));
    expect(open(text, others).workspace.fixAll('a.yaml', text)).toBe(text.replace('sise', 'size'));
  });

  it('wins over the installed one', () => {
    expect(open(...place(crd('Hat', brim), object('Hat', '{brim: 1, size: 1}'))).marked()).toEqual(['size']);
    expect(open(...place(crd('Hat', brim, 'v2'), object('Hat', 'brim: 1', 'v2'))).marked()).toEqual([]);
  });

  it('hides what a dry run says until the cluster has it too', () => {
    const { workspace, marked } = open(...place(crd('Hat', brim), object('Hat', 'brim: 1')));
    for (const { body, answer } of workspace.toDryRun('a.yaml'))
      if (body['kind'] === 'Hat') answer([{ field: 'spec.brim', message: 'no' }]);
    expect(marked()).toEqual([]);
    workspace.setInstalledKinds(kindsOfDefinition(definition('Hat', brim)));
    expect(marked()).toHaveLength(1);
  });
});

describe('a CustomResourceDefinition in a file, of a kind that is installed', () => {
  const beside = (defining: string, spec = 'size: 1') => open(object('Hat', spec), { 'k8s/my%20crd.yaml': defining });
  const notice =
    '<Hat> Hat is checked against the CustomResourceDefinition in my crd.yaml, which differs from the cluster’s.';

  it('is named at its objects, with what it lacks', () => {
    expect(beside(crd('Hat', brim)).notices()).toEqual([
      `warning ${notice} Only the cluster’s definition has spec.size.`,
    ]);
    expect(beside(crd('Hat', undefined, 'v1beta1')).notices()).toEqual([
      `warning ${notice} Only the cluster’s definition has shop.example.com/v1.`,
    ]);
    expect(beside(crd('Hat', { size: { type: 'integer' }, ...brim })).notices()).toEqual([`information ${notice}`]);
  });

  it('is not named if the cluster would store the same', () => {
    expect(beside(crd('Hat')).notices()).toEqual([]);
    expect(beside(crd('Hat', { size: { type: 'integer', nullable: false, description: '' } })).notices()).toEqual([]);
  });

  it('does not count without a schema', () => {
    const whole = definition('Hat');
    const { marked, notices } = beside(
      stringify({ ...whole, spec: { ...whole.spec, versions: [{ name: 'v1' }] } }),
      'sise: 1',
    );
    expect([marked(), notices()]).toEqual([['sise'], []]);
  });
});

describe('CustomResourceDefinitions in files', () => {
  it('count for their own file first', () => {
    const { workspace, marked } = open(crd('Cat', brim) + object('Cat', 'brim: 1'));
    workspace.setText('b.yaml', crd('Cat') + object('Cat', 'size: 1'));
    expect([marked(), workspace.problems('b.yaml')]).toEqual([[], []]);
  });

  it('count as they are typed, and until their file is closed', () => {
    const { workspace, marked } = open(object('Hat', 'brim: 1'));
    const text = crd('Hat');
    workspace.setText('b.yaml', text);
    expect(marked()).toEqual(['brim']);
    const start = text.indexOf('size');
    workspace.edit('b.yaml', { range: { start, end: start + 4 }, newText: 'brim' }, () => crd('Hat', brim));
    expect(marked()).toEqual([]);
    workspace.close('b.yaml');
    expect(marked()).toEqual(['brim']);
  });

  it('do not take the place of a built-in kind with the same name', () => {
    const text = 'kind: Secret\nmetadata: {name: a}\n';
    expect(open(text, { 'crd.yaml': crd('Secret') }).workspace.fixAll('a.yaml', text)).toBe(`apiVersion: v1\n${text}`);
  });

  it('count in a List', () => {
    const list = stringify({ apiVersion: 'v1', kind: 'List', items: [null, definition('Cat')] });
    expect(open(object('Cat', 'sise: 1'), { 'list.yaml': list }).marked()).toEqual(['sise']);
  });

  it('may have any wrong value', async () => {
    const size = { type: 'array', required: ['a'], description: 'd', items: { type: 'string', enum: ['a'] } };
    const text = object('Cat', 'size: [a]');
    const { workspace } = open(text);
    for (const { document } of mutantsOf(definition('Cat', { size }))) {
      workspace.setNeighbours(new Map([['crd.yaml', JSON.stringify(document)]]));
      expect(workspace.fixAll('a.yaml', text)).toContain('apiVersion: shop.example.com/v1\nkind: Cat\n');
      await workspace.hover('a.yaml', text.indexOf('size') + 1);
    }
  });
});

it.each([object('Cat', 'size: 1'), object('Service', 'size: 1'), object('Hat', 'size: 1', 'v2')])(
  'Fix all does not guess a custom kind or version, whose definition may be elsewhere (%#)',
  (text) => {
    const { workspace, marked } = open(text);
    expect([marked().length, workspace.fixAll('a.yaml', text)]).toEqual([1, text]);
  },
);
