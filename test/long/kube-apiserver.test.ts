// @module-tag mocks-vscode
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { Emitter } from '../../src/base/index.ts';
import type { ClusterChange } from '../../src/editor/extension/cluster/lab/cluster-lifecycle.ts';
import { createChosenCluster } from '../../src/editor/extension/cluster/other-cluster/chosen-cluster.ts';
import { createReasons } from '../../src/editor/extension/views/why/reasons.ts';
import { describeObject } from '../../src/tools/kubectl/index.ts';
import {
  apply,
  configMap,
  describeAnyServer,
  open,
  treeOf,
} from '../editor/extension/cluster/other-cluster/any-server.ts';
import { createHome } from '../editor/extension/cluster/other-cluster/home.ts';
import { hasKubernetes, needsKubernetes, startKubernetes } from './kube-apiserver.ts';

vi.mock('vscode', () => import('../support/fake-vscode.ts'));

const kubernetes = hasKubernetes ? await startKubernetes() : undefined;
const patient = { timeout: 120_000 };

describe('Kubernetes’ own API server', needsKubernetes, () => {
  if (kubernetes === undefined) return it.skip('is not installed');
  const home = createHome();
  const server = { home, admin: kubernetes.admin };
  afterAll(() => kubernetes.stop());
  async function choose() {
    vi.stubEnv('KUBECONFIG', path.join(home.folder, '.kube', 'config'));
    const warnings: string[] = [];
    const lab = { onDidChange: new Emitter<ClusterChange>().event };
    const chosen = createChosenCluster(lab as never, { warn: (line: string) => warnings.push(line) } as never);
    onTestFinished(() => chosen.dispose());
    return { chosen, warnings, session: await chosen.choose({ context: 'admin' }) };
  }

  describeAnyServer(server);

  it('says why a pod waits and a Service is empty, and describes them', async () => {
    const { session: writer } = await open(server, 'admin');
    const labels = { app: 'shop' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'shop', image: 'nginx' }] } };
    const shop = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'shop' };
    const metadata = { name: 'shop' };
    await apply(writer, {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: labels }, template },
    });
    await apply(writer, {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: { app: 'shpo' }, ports: [{ port: 80 }] },
    });
    const { chosen, session, warnings } = await choose();
    const nothing = { reasons: [], clear: () => undefined, onDidChange: new Emitter<void>().event } as never;
    const reasons = createReasons(chosen, nothing, nothing, nothing, async () => undefined);
    onTestFinished(() => reasons.dispose());
    await expect
      .poll(() => reasons.current.map(({ object, id }) => `${object.kind} ${id.split('-')[0]}`).sort(), patient)
      .toEqual(['Pod pending', 'Service service']);
    const context = { transport: session.transport, nowMs: Date.now, showEvents: true, chunkSize: 500 };
    expect(await describeObject(await session.get(shop), await session.resourceOf(shop), context)).toMatch(
      /Scaled up replica set shop-/,
    );
    expect(warnings).toEqual([]);
  });

  it('reads 5,000 objects in pages, and keeps little of them', async () => {
    const { session: writer } = await open(server, 'admin');
    await apply(writer, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'large' } });
    const data = { key: 'x'.repeat(2000) };
    const configMaps = writer.client.resource(resourceRefs.ConfigMap);
    for (let start = 0; start < 5000; start += 50)
      await Promise.all(
        Array.from({ length: 50 }, (_, at) => configMaps.create({ ...configMap(`c${start + at}`, 'large'), data })),
      );
    const { session, troubles } = await open(server, 'admin', { namespace: 'large' });
    const startMs = performance.now();
    const informer = session.objects.informer(resourceRefs.ConfigMap);
    await informer.waitForSync();
    const { length } = JSON.stringify(informer.lister.list());
    console.log(`5,000 ConfigMaps: ${Math.round(performance.now() - startMs)} ms, ${length} characters kept`);
    expect([informer.lister.size, session.other?.gapOf(resourceRefs.ConfigMap), troubles]).toEqual([
      5000,
      undefined,
      [],
    ]);
    expect(length).toBeLessThan(2_000_000);
    expect(treeOf(session)).toContain('    ConfigMaps 5000');
  });

  it('ends all watches when the server is gone, and comes back by itself', async () => {
    const { chosen, session, warnings } = await choose();
    treeOf(session);
    await session.objects.informers.waitForSync();
    await kubernetes.stopApiServer();
    await expect.poll(() => chosen.state, patient).toBe('lost');
    const warningCount = warnings.length;
    await kubernetes.startApiServer();
    await expect.poll(() => chosen.state, patient).toBe('running');
    expect(warnings.length).toBe(warningCount);
  });
});
