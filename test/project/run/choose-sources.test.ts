import { renameSync, rmSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { createWorkspace, deployment } from './choice-fixture.ts';

const notes = {
  'api/Dockerfile': 'FROM node\n',
  'k8s/base/kustomization.yaml': 'resources: [api.yaml]\n',
  'k8s/base/api.yaml': deployment('api'),
  'k8s/overlays/dev/kustomization.yaml': 'namespace: dev\nresources: [../../base]\n',
  'k8s/overlays/prod/kustomization.yaml': 'namespace: prod\nresources: [../../base]\n',
  'charts/redis/Chart.yaml': 'apiVersion: v2\nname: redis\nversion: 1.0.0\n',
  'charts/redis/values.yaml': '',
  'charts/redis/values-prod.yaml': 'big: true\n',
  'charts/redis/templates/redis.yaml': deployment('{{ .Release.Name }}', 'redis'),
};
const dev = '.: k8s/overlays/dev, redis=charts/redis -n dev';
const below = (folder: string, texts: Record<string, string>) =>
  Object.fromEntries(Object.entries(texts).map(([name, text]) => [`${folder}/${name}`, text]));
const checked = (lines: readonly string[]) =>
  lines.filter((line) => line.startsWith('[x]')).map((line) => line.slice(4));

describe('the first run', () => {
  it.each([
    'api/Dockerfile',
    '.',
    'k8s',
    'k8s/base/kustomization.yaml',
    'k8s/base/api.yaml',
    'charts/redis/Chart.yaml',
  ])('offers an overlay and a chart in its namespace at %s, and asks only once', async (start) => {
    const { click, type } = await createWorkspace(notes);
    expect(await click(start)).toEqual([
      '[x] k8s/overlays/dev',
      '[ ] k8s/overlays/prod',
      '[x] redis=charts/redis -n dev',
      '[ ] redis=charts/redis charts/redis/values-prod.yaml -n dev',
      dev,
    ]);
    for (const again of [click('api/Dockerfile'), click('k8s/overlays/dev'), type(''), type('.'), type('', 'api')])
      expect(await again).toEqual([dev]);
  });

  it('moves the chart along if the user takes another overlay, but not if the user has placed it', async () => {
    const { click, user } = await createWorkspace(notes);
    user.pick = (found) => found.slice(1);
    expect((await click('.')).at(-1)).toBe(
      '.: k8s/overlays/prod, redis=charts/redis charts/redis/values-prod.yaml -n prod',
    );
    user.pick = (found) => found.flatMap((each, at) => [[each], [], [{ ...each, namespace: 'db' }], []][at] ?? []);
    expect((await click('.', { choosesAgain: true })).at(-1)).toBe('.: k8s/overlays/dev, redis=charts/redis -n db');
  });

  it('repeats a run that has started at one overlay and taken another', async () => {
    const { click, user } = await createWorkspace(notes);
    user.pick = (found) => found.slice(0, 1);
    expect((await click('k8s/overlays/prod')).at(-1)).toBe('.: k8s/overlays/dev');
    expect(await click('k8s/overlays/prod', { isRepeat: true })).toEqual(['.: k8s/overlays/dev']);
    expect(await click('k8s/overlays/prod')).toContain('[x] k8s/overlays/prod');
  });

  it.each(['settings.yaml', 'config/settings.yaml'])('takes %s, if nothing has a workload', async (file) => {
    const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n';
    const { click, type, user } = await createWorkspace({
      [file]: configMap,
      'tests/a.yaml': configMap,
      'docs/a.md': '',
    });
    expect(await type('')).toEqual([`.: ${file}`]);
    user.pick = (found) => found;
    expect(await click('.')).toEqual([`[ ] ${file}`, `.: ${file}`]);
    for (const start of ['.', file, `${file}/..`]) expect(await click(start)).toEqual([`.: ${file}`]);
  });

  it('does not guess loose manifests beside the app’s own folder, but beside a mere chart', async () => {
    const { at, click, user } = await createWorkspace({ ...notes, 'try.yaml': deployment('try') });
    user.pick = () => undefined;
    const checked = async (start: string) => (await click(start)).filter((line) => line.startsWith('[x]'));
    expect(await checked('api/Dockerfile')).toEqual(['[x] k8s/overlays/dev', '[x] redis=charts/redis -n dev']);
    expect(await checked('try.yaml')).toContain('[x] try.yaml');
    rmSync(at('k8s'), { recursive: true });
    expect(await checked('charts/redis')).toContain('[x] try.yaml');
  });

  it('never preselects or takes production by itself', async () => {
    const { at, click, type } = await createWorkspace(notes);
    for (const name of ['k8s/overlays/dev', 'charts']) rmSync(at(name), { recursive: true });
    for (const lines of [await click('k8s/base/api.yaml'), await type(''), await type('k8s')])
      expect(lines).toEqual(['[ ] k8s/overlays/prod', 'cancelled']);
  });

  it('takes overlays/test for an environment, and not for a test', async () => {
    const { at, type } = await createWorkspace(notes);
    renameSync(at('k8s/overlays/prod'), at('k8s/overlays/test'));
    expect(await type('k8s')).toContain('[ ] k8s/overlays/test');
  });

  it('preselects a target, or else what runs in the lab, with its release name and namespace', async () => {
    const { at, click, live, user } = await createWorkspace(notes);
    user.pick = () => undefined;
    const stored = gzipSync(JSON.stringify({ chart: { metadata: { name: 'redis' } }, info: {} })).toString('base64');
    const labels = { owner: 'helm', name: 'cache', version: '1', status: 'deployed' };
    live['deployments'] = [{ metadata: { name: 'api', namespace: 'prod' } }];
    live['secrets'] = [
      {
        type: 'helm.sh/release.v1',
        metadata: { name: 'sh.helm.release.v1.cache.v1', namespace: 'db', labels },
        data: { release: btoa(stored) },
      },
    ];
    expect(checked(await click('.'))).toEqual(['k8s/overlays/prod', 'cache=charts/redis -n db']);
    const targets = [{ type: 'kustomization', folder: at('k8s/overlays/dev') }] as const;
    expect(checked(await click('.', { targets }))).toEqual(['k8s/overlays/dev', 'cache=charts/redis -n db']);
  });

  it('asks again at a source that the answer lacks, and if a source is gone', async () => {
    const { at, click, user } = await createWorkspace(notes);
    await click('.');
    user.pick = () => undefined;
    expect(checked(await click('k8s/overlays/prod/kustomization.yaml'))).toContain('k8s/overlays/prod');
    expect(await click('.')).toEqual([dev]);

    renameSync(at('k8s/overlays/dev'), at('k8s/overlays/local'));
    const lines = await click('.');
    expect(lines[0]).toBe('k8s/overlays/dev was a source of the last run, and is gone or has changed.');
    expect(checked(lines)).toEqual(['k8s/overlays/local', 'redis=charts/redis -n dev']);
  });

  it('follows the files of a remembered folder of manifests, until alternatives appear', async () => {
    const { at, click, write } = await createWorkspace({
      'k8s/a.yaml': deployment('a'),
      'k8s/b.yaml': deployment('b'),
    });
    await click('.');
    rmSync(at('k8s/a.yaml'));
    write({ 'k8s/db/c.yaml': deployment('c') });
    expect(await click('.')).toEqual(['.: k8s/b.yaml k8s/db/c.yaml']);
    write({ 'k8s/b-big.yaml': deployment('b') });
    expect(await click('.')).toContain('[ ] k8s/b-big.yaml');
  });

  it('keeps the apps of a workspace apart', async () => {
    const blog = { Dockerfile: 'FROM nginx\n', 'deploy/blog.yaml': deployment('blog') };
    const { click } = await createWorkspace({ ...below('notes', notes), ...below('blog', blog) });
    expect(await click('blog/Dockerfile')).toEqual(['[x] blog/deploy/blog.yaml', '.: blog/deploy/blog.yaml']);
    expect((await click('notes/api/Dockerfile')).at(-1)).toBe(
      '.: notes/k8s/overlays/dev, redis=notes/charts/redis -n dev',
    );
    expect(await click('blog/deploy/blog.yaml')).toEqual(['.: blog/deploy/blog.yaml']);
  });

  it('sorts out the alternatives, tests, examples and other YAML of a repository', async () => {
    const { click } = await createWorkspace({
      Dockerfile: 'FROM node\n',
      'skaffold.yaml': 'apiVersion: skaffold/v4beta6\nkind: Config\nmetadata: {name: shop}\n',
      'catalog-info.yaml': 'apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata: {name: shop}\n',
      'api/schema.json': '{"properties": {"apiVersion": {}, "kind": {}}}',
      'config/crd.yaml': 'apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\n',
      'deploy/kind.yaml': 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n',
      'deploy/db.yaml': deployment('db'),
      'deploy/local/shop.yaml': deployment('shop'),
      'deploy/production/shop.yaml': deployment('shop'),
      'manifests/install.yaml': deployment('all-in-one', 'ghcr.io/team/shop:1'),
      'mesh-manifests/gateway.yaml': 'apiVersion: networking.istio.io/v1\nkind: Gateway\n',
      'examples/basic/pod.yaml': deployment('demo'),
      'test/fixtures/pod.yaml': deployment('fixture'),
      'charts/common/Chart.yaml': 'apiVersion: v2\nname: common\ntype: library\nversion: 1.0.0\n',
    });
    expect((await click('Dockerfile')).slice(0, -1)).toEqual([
      '[x] deploy/db.yaml',
      '[x] deploy/local/shop.yaml',
      '[ ] deploy/production/shop.yaml',
      '[ ] manifests/install.yaml',
      '[ ] mesh-manifests/gateway.yaml',
      '[ ] examples/basic/pod.yaml',
    ]);
  });
});

describe('the command line', () => {
  it.each([
    ['k8s/overlays/dev charts/redis', '.', dev],
    ['overlays/dev ../charts/redis/Chart.yaml', 'k8s', dev],
    ['work/k8s/overlays/dev/kustomization.yaml work/charts', '..', dev],
    ['.', 'k8s/overlays/prod', '.: k8s/overlays/prod'],
    ['k8s/base -n x', '.', '.: k8s/base -n x'],
    ['a=charts/redis b=charts/redis', '.', '.: a=charts/redis, b=charts/redis'],
    ['charts/redis --values charts/redis/values-prod.yaml', '.', '.: redis=charts/redis charts/redis/values-prod.yaml'],
  ])('needs no question for %s in %s', async (line, folder, result) => {
    expect(await (await createWorkspace(notes)).type(line, folder)).toEqual([result]);
  });

  it('takes the repository as the root, and outside of one the folder around k8s', async () => {
    const { type, write } = await createWorkspace(below('apps/notes', notes));
    expect(await type('apps/notes/k8s/base')).toEqual(['apps/notes: apps/notes/k8s/base']);
    write({ '.git/HEAD': '' });
    expect(await type('base', 'apps/notes/k8s')).toEqual(['.: apps/notes/k8s/base']);
  });

  it('asks among the candidates below a path, whatever ran before', async () => {
    const { type, click } = await createWorkspace(notes);
    await click('.');
    await type('k8s/overlays/prod');
    expect(await type('k8s')).toEqual(['[x] k8s/overlays/dev', '[ ] k8s/overlays/prod', '.: k8s/overlays/dev']);
    expect(await type('k8s')).toEqual(['.: k8s/overlays/dev']);
    expect(await type('k8s --choose')).toHaveLength(3);
    expect(await type('')).toEqual([dev]);
  });

  it('takes the only source of a folder, and a file with a mistake is a part of it', async () => {
    const broken = 'apiVersion: v1\nkind: Service\nmetadata:\n\tname: a\n';
    const { type } = await createWorkspace({
      'k8s/a.yaml': deployment('a'),
      'k8s/a=b.yaml': broken,
      'examples/b.yaml': deployment('b'),
    });
    expect(await type('')).toEqual(['.: k8s/a.yaml k8s/a=b.yaml']);
    expect(await type('a=b.yaml', 'k8s')).toEqual(['.: k8s/a=b.yaml']);
  });

  it.each([
    ['k9s', 'k9s does not exist.'],
    ['x=k8s/base', 'Only a chart has a release name, and k8s/base is not one.'],
    ['My_Cache=charts/redis', '“My_Cache” is no valid release name'],
    ['k8s/base -n A', '“A” is no valid namespace'],
    ['k8s/base --values charts/redis/values.yaml', '--values is for a chart'],
    ['charts/redis --values no.yaml', 'no.yaml does not exist.'],
  ])('refuses %s', async (line, error) => {
    await expect((await createWorkspace(notes)).type(line)).rejects.toThrow(error);
  });
});
