import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { deployments, nodes } from '../../../src/kubernetes/api/index.ts';
import { eventually, extension } from './support.ts';
import { monitorCpuDelay } from '../../cpu-time.ts';

const pods = 300;
/** The last changes are still drawn when the last pod is ready. */
const settleMs = 2000;
/** In CPU time. The goal is 4 ms; the rest is room for garbage collections on a slow machine. */
const delayP999MsMax = 250;

describe('the extension host', () => {
  it(`stays free while ${pods} pods start under an open graph`, async () => {
    const api = await extension.activate();
    const { client } = await api.start();
    await vscode.commands.executeCommand('drydock.openGraph');
    const { items } = await client.resource(nodes).list();
    assert.equal(items.length, 3);
    const stopMonitor = monitorCpuDelay();
    await client.resource(deployments).create({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'many', namespace: 'default' },
      spec: {
        replicas: pods,
        selector: { matchLabels: { app: 'many' } },
        template: {
          metadata: { labels: { app: 'many' } },
          spec: { terminationGracePeriodSeconds: 0, containers: [{ name: 'c', image: 'registry.k8s.io/pause:3.10' }] },
        },
      },
    } as never);
    await eventually('all that the nodes hold are ready', async () => {
      const { status } = await client.resource(deployments).get({ namespace: 'default', name: 'many' });
      return (status?.readyReplicas ?? 0) >= pods;
    });
    await new Promise((resolve) => setTimeout(resolve, settleMs));
    const histogram = stopMonitor();
    const [median, p999, max] = [histogram.percentile(50), histogram.percentile(99.9), histogram.max].map(
      (value) => value / 1000,
    ) as [number, number, number];
    console.log(
      `      event-loop delay: median ${median.toFixed(1)} ms, p99.9 ${p999.toFixed(1)} ms, longest ${max.toFixed(1)} ms`,
    );
    assert.ok(p999 <= delayP999MsMax, `p99.9 is ${p999.toFixed(1)} ms`);
    await client
      .resource(deployments)
      .delete({ namespace: 'default', name: 'many' }, { propagationPolicy: 'Background' });
  });
});
