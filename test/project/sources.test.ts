import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { ProjectSource } from '../../src/formats/messages/index.ts';
import { listProjectFiles, renderSource, sourcesIn, sourcesOfFile, withTexts } from '../../src/project/index.ts';
import { createNodeFiles } from '../../src/tools/shared/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const map = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const shop = {
  'base/kustomization.yaml': 'resources: [app.yaml]\n',
  'base/app.yaml': map('app'),
  'base/unused.yaml': map('unused'),
  'dev/kustomization.yaml':
    'namespace: dev\nresources:\n- ../base\ncomponents: [../debug]\nconfigMapGenerator:\n- name: x\n  files: [a=site.conf]\n',
  'dev/site.conf': 'listen 80;',
  'prod/kustomization.yaml': 'resources:\n- ../base\npatches:\n- path: big.yaml\n',
  'prod/big.yaml': `${map('app')}data: {size: big}\n`,
  'debug/kustomization.yaml':
    'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nresources: [debug.yaml]\n',
  'debug/debug.yaml': map('debug'),
  'cache/Chart.yaml': 'apiVersion: v2\nname: My_Cache\nversion: 1.0.0\n',
  'cache/values.yaml': 'size: small\n',
  'cache/values-prod.yaml': 'size: big\n',
  'cache/templates/map.yaml': `${map('{{ .Release.Name }}')}data:\n  size: {{ .Values.size }}\n`,
  'cache/charts/inner/Chart.yaml': 'apiVersion: v2\nname: inner\nversion: 1.0.0\n',
  'laptop.values.yaml': 'size: tiny\n',
  'plain/one.yaml': map('one'),
  'node_modules/x/kustomization.yaml': 'resources: [../../plain/one.yaml]\n',
};

async function open(changes: Record<string, string> = {}) {
  const root = temporaryFolder();
  for (const [name, text] of Object.entries({ ...shop, ...changes })) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  const files = createNodeFiles(root);
  const short = (file: string) => path.relative(root, file).replaceAll('\\', '/');
  const nameOf = (source: ProjectSource) =>
    [source.folder, ...(source.type === 'chart' ? source.valuesFiles : source.type === 'manifests' ? source.files : [])]
      .map(short)
      .join('+');
  return { files, short, nameOf, at: files.resolve, listed: await listProjectFiles(files, root) };
}

describe('the sources of a project', () => {
  it('keep the files of an earlier listing, except those with another text', async () => {
    const { files, listed, at, short } = await open();
    writeFileSync(at('plain/one.yaml'), map('two'));
    const again = await listProjectFiles(files, listed.root, { earlier: listed.files });
    expect(again.files).toEqual((await listProjectFiles(files, listed.root)).files);
    expect(again.files.filter((each) => !listed.files.includes(each)).map(({ file }) => short(file))).toEqual([
      'plain/one.yaml',
    ]);
  });

  it.each([
    ['base/app.yaml', ['dev', 'prod', 'base']],
    ['base/kustomization.yaml', ['dev', 'prod', 'base']],
    ['base/unused.yaml', []],
    ['dev/site.conf', ['dev']],
    ['prod/big.yaml', ['prod']],
    ['debug/debug.yaml', ['dev']],
    ['cache/templates/map.yaml', ['cache', 'cache+cache/values-prod.yaml']],
    ['cache/charts/inner/Chart.yaml', ['cache', 'cache+cache/values-prod.yaml']],
    ['cache/values-prod.yaml', ['cache+cache/values-prod.yaml']],
    ['laptop.values.yaml', ['cache+laptop.values.yaml']],
    ['plain/one.yaml', []],
  ])('of %s are %j', async (file, wanted) => {
    const { listed, at, nameOf } = await open();
    expect(sourcesOfFile(listed, at(file)).map(nameOf)).toEqual(wanted);
  });

  it.each([
    ['.', ['+plain/one.yaml', 'dev', 'prod', 'base', 'cache', 'cache+cache/values-prod.yaml']],
    ['dev', ['dev']],
    ['cache/templates', ['cache', 'cache+cache/values-prod.yaml']],
  ])('in %s are %j', async (folder, wanted) => {
    const { listed, at, nameOf } = await open();
    expect(sourcesIn(listed, at(folder)).map(nameOf)).toEqual(wanted);
  });

  it('include a kustomization that is no YAML', async () => {
    const { listed, at, nameOf } = await open({ 'prod/kustomization.yaml': 'patches:\n\t- path: big.yaml\n' });
    expect(sourcesOfFile(listed, at('prod/big.yaml')).map(nameOf)).toEqual(['prod']);
  });
});

describe('a rendering', () => {
  it('takes unsaved texts, values files and given values, and lists what it has read', async () => {
    const { files, listed, at, short } = await open();
    const [source] = sourcesOfFile(listed, at('laptop.values.yaml'));
    const edited = withTexts(files, new Map([[at('laptop.values.yaml'), 'size: huge']]));
    const rendering = await renderSource({ files: edited }, source!);
    expect(rendering).toMatchObject({ objects: [{ metadata: { name: 'my-cache' }, data: { size: 'huge' } }] });
    expect(rendering.inputs.map(short)).toContain('laptop.values.yaml');
    const given = { ...source, values: { size: 'set' } } as ProjectSource;
    expect(await renderSource({ files }, given)).toMatchObject({ objects: [{ data: { size: 'set' } }] });
  });

  it.each([
    ['prod', 'base/app.yaml', `${map('app')}data: [\n\t}`, 6],
    ['prod', 'base/kustomization.yaml', 'resources:\n- app.yaml\n- gone.yaml\n', 3],
    ['prod', 'prod/kustomization.yaml', 'resources:\n- ../base\n- ../gone\n', 3],
    ['prod', 'prod/big.yaml', `${map('app')}data: a: b\n`, 5],
    ['cache', 'cache/templates/map.yaml', 'a: 1\nb: {{ .Values.no.such }}\n', 2],
    ['cache', 'cache/values.yaml', 'a: 1\nb: c: d\n', 2],
    ['plain', 'plain/one.yaml', `${map('one')}---\ndata: {}\n`, 6],
  ])('of %s fails in %s at its line', async (folder, file, text, line) => {
    const { files, listed, at } = await open({ [file]: text });
    const rendering = await renderSource({ files }, sourcesIn(listed, at(folder))[0]!);
    expect(rendering).toMatchObject({ failure: { place: { file: at(file), line } } });
  });

  it('of plain manifests has their lines as origins, also in a List', async () => {
    const list = 'apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: Secret\n  metadata: {name: two}\n';
    const { files, listed, at } = await open({ 'plain/one.yaml': `${map('one')}---\n${list}` });
    const rendering = await renderSource({ files }, sourcesIn(listed, at('plain'))[0]!);
    const { objects } = await ('trace' in rendering ? rendering.trace() : expect.unreachable());
    expect(objects.map(({ originOf }) => originOf(['metadata', 'name'])?.line)).toEqual([4, 11]);
  });
});
