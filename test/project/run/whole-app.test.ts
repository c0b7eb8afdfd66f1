import { describe, expect, it } from 'vitest';
import { createWorkspace, deployment } from './choice-fixture.ts';

const service = 'apiVersion: v1\nkind: Service\nmetadata: {name: site}\n';
const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: env}\n';
const needing = (optional = false) =>
  `${deployment('portal')}        envFrom: [{ secretRef: { name: env, optional: ${optional} } }]\n`;
const chart = (name: string) => ({
  [`charts/${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 0.1.0\n`,
  [`charts/${name}/templates/all.yaml`]: deployment(name),
});
const checked = (lines: readonly string[]) => lines.filter((line) => line.startsWith('[x]'));

describe('the question about the sources has no default', () => {
  it.each([
    [
      'without a workload',
      { 'k8s/a.yaml': deployment('site'), 'k8s/b.yaml': deployment('site'), 'k8s/service.yaml': service },
    ],
    [
      'while a part of the app has two forms',
      { 'k8s/shop.yaml': deployment('shop'), ...chart('shop'), ...chart('tools') },
    ],
    [
      'if it would be an overlay that does not render, and others do',
      {
        'k8s/base/kustomization.yaml': 'resources: [shop.yaml]',
        'k8s/base/shop.yaml': deployment('shop'),
        'k8s/red/kustomization.yaml': 'resources: [../base]',
        'k8s/blue/kustomization.yaml': 'resources: [../base]',
        'k8s/old/kustomization.yaml': 'resources: [../base]\npatches: [patch.yaml]',
      },
    ],
    ['while its pods lack a Secret', { 'k8s/portal.yaml': needing(), ...chart('tools') }],
  ])('%s', async (_, files) => {
    const lines = await (await createWorkspace(files)).type('');
    expect(lines.length).toBeGreaterThan(2);
    expect([checked(lines), lines.at(-1)]).toEqual([[], 'cancelled']);
  });
});

describe('a folder without a workload', () => {
  it('is offered first if pods need it, and is remembered', async () => {
    const { type } = await createWorkspace({ 'workloads/portal.yaml': needing(), 'configs/secret.yaml': secret });
    const both = '.: configs/secret.yaml, workloads/portal.yaml';
    expect(await type('')).toEqual(['[x] configs/secret.yaml', '[x] workloads/portal.yaml', both]);
    expect(await type('')).toEqual([both]);
  });

  it('is not offered if they can do without it', async () => {
    const { type } = await createWorkspace({ 'workloads/portal.yaml': needing(true), 'configs/secret.yaml': secret });
    expect(await type('')).toEqual(['.: workloads/portal.yaml']);
  });
});
