import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { type ContainerConfig, RuntimeError } from '../../../src/nodes/containers/index.ts';
import { Harness } from './harness.ts';

const text = 'Your own programs run once you trust this folder';
const came = (from: string) => ({ annotations: { 'lab.drydock.dev/folders': from } });

/** A kubelet whose runtime holds back every container that is not trusted and does not run its image as it is. */
async function start(): Promise<Harness> {
  const harness = new Harness();
  const { runtime } = harness;
  const create = runtime.createContainer.bind(runtime);
  runtime.createContainer = async (sandboxId: string, config: ContainerConfig) => {
    if (config.trust?.isGiven() === false && !config.trust.runsImageAsIs) throw new RuntimeError('Untrusted', text);
    return create(sandboxId, config);
  };
  return harness.start();
}

const setTrust = async ({ api }: Harness, name: string, trusted: boolean) => {
  api.put('folders', {
    apiVersion: 'lab.drydock.dev/v1alpha1',
    kind: 'Folder',
    metadata: { name },
    spec: { trusted, path: `/home/kim/${name}` },
  } as unknown as KubernetesObject);
};

const own = (more: object = {}) => ({
  containers: [{ name: 'c', image: 'nginx', command: ['node', 'a.js'], ...more }],
});

describe('A pod of a folder that is not trusted', () => {
  it('waits with its own programs, without a restart, and runs by itself once the folder is trusted', async () => {
    const harness = await start();
    await setTrust(harness, 'shop', false);
    await harness.bind('mine', own(), came('shop'));
    await harness.advance(600_000);
    expect(harness.states('mine')).toEqual({ c: `waiting WaitingForTrust: ${text}: /home/kim/shop` });
    expect(harness.pod('mine').status?.phase).toBe('Pending');
    expect(harness.events('mine').slice(-1)).toEqual([`WaitingForTrust ${text}: /home/kim/shop`]);
    await setTrust(harness, 'shop', true);
    await harness.settle();
    expect(harness.states('mine')).toEqual({ c: 'running' });
  });

  it('runs what came with the image: variables, files, a command, arguments and input are its own', async () => {
    const harness = await start();
    const token = { name: 'token', mountPath: '/var/run/secrets/kubernetes.io/serviceaccount' };
    const specs = {
      plain: { volumeMounts: [token], readinessProbe: { httpGet: { port: 80 } } },
      command: { command: ['a'] },
      args: { args: ['a'] },
      variables: { env: [{ name: 'NODE_OPTIONS', value: '--require /tmp/a.js' }] },
      more: { envFrom: [{ configMapRef: { name: 'none', optional: true } }] },
      files: { volumeMounts: [{ name: 'token', mountPath: '/app.js', subPath: 'a' }] },
      folder: { workingDir: '/tmp' },
      input: { stdin: true },
    };
    const volumes = [{ name: 'token', emptyDir: {} }];
    for (const [name, more] of Object.entries(specs))
      await harness.bind(name, { containers: [{ name: 'c', image: 'nginx', ...more }], volumes }, came('shop'));
    await harness.settle();
    const running = Object.keys(specs).filter((name) => harness.states(name)['c'] === 'running');
    expect(running).toEqual(['plain']);
  });

  it('is also one whose files came from there', async () => {
    const harness = await start();
    await setTrust(harness, 'shop', false);
    const files = { apiVersion: 'v1', kind: 'ConfigMap', data: { 'a.js': '1' } };
    harness.api.put('configmaps', {
      ...files,
      metadata: { name: 'files', namespace: 'default', ...came('shop') },
    } as unknown as KubernetesObject);
    const volumes = [{ name: 'files', configMap: { name: 'files' } }];
    await harness.bind('ours', { ...own({ volumeMounts: [{ name: 'files', mountPath: '/app' }] }), volumes });
    await harness.settle();
    expect(harness.states('ours')).toEqual({ c: `waiting WaitingForTrust: ${text}: /home/kim/shop` });
    harness.api.put('configmaps', {
      ...files,
      metadata: { name: 'files', namespace: 'default' },
    } as unknown as KubernetesObject);
    await harness.settle();
    expect(harness.states('ours')).toEqual({ c: 'running' });
  });

  it('waits for every folder that had a part in it', async () => {
    const harness = await start();
    await setTrust(harness, 'shop', false);
    await harness.bind('both', own(), came('shop,bank'));
    await harness.settle();
    expect(harness.states('both')).toEqual({ c: `waiting WaitingForTrust: ${text}: /home/kim/shop, bank` });
    await setTrust(harness, 'shop', true);
    await harness.settle();
    expect(harness.states('both')).toEqual({ c: `waiting WaitingForTrust: ${text}: bank` });
    await setTrust(harness, 'bank', true);
    await harness.settle();
    expect(harness.states('both')).toEqual({ c: 'running' });
  });
});
