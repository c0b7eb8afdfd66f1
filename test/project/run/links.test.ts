import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { configMap, deployment, image, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

describe.concurrent('a symbolic link', () => {
  it('to a manifest is applied with its folder, and a broken one is passed over', async () => {
    const { run, root, tool } = createProject('file', { 'k8s/a.yaml': configMap('own'), 'b.txt': configMap('linked') });
    symlinkSync('../b.txt', path.join(root, 'k8s/b.yaml'));
    symlinkSync('../missing', path.join(root, 'k8s/c.yaml'));
    expect((await run(['k8s'])).end).toBe('ready');
    expect(await tool('kubectl get configmap own linked -o name')).toBe('configmap/own\nconfigmap/linked');
  });

  it('to a folder is followed if a path names it, also one in a circle', async () => {
    const outside = createProject('outside', { 'infra/b.yaml': configMap('linked') });
    const { run, root, tool } = createProject('folder', { 'first/a.yaml': configMap('own') });
    symlinkSync(path.join(outside.root, 'infra'), path.join(root, 'k8s'), 'junction');
    symlinkSync(root, path.join(outside.root, 'infra/back'), 'junction');
    expect((await run(['first', 'k8s'])).end).toBe('ready');
    expect(await tool('kubectl get configmap own linked -o name')).toBe('configmap/own\nconfigmap/linked');
  });

  it('to a Dockerfile is built', async () => {
    const { run, root } = createProject('dockerfile', {
      'api/page': image['api/page'],
      'docker/common.tpl': image['api/Dockerfile'],
      'k8s/all.yaml': deployment('api', 'shop-api:1'),
    });
    symlinkSync('../docker/common.tpl', path.join(root, 'api/Dockerfile'));
    const { end, steps } = await run(['k8s']);
    expect({ end, first: steps[0] }).toEqual({
      end: 'ready',
      first: expect.stringMatching(/^docker build .* \.\/api$/),
    });
  });
});
