import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { build } from 'esbuild';
import { deployments, type KubernetesObject, pods } from '../../src/kubernetes/api/index.ts';
import { GraphFeed } from '../../src/editor/extension/graph/graph-feed.ts';
import { resourcesInGraph } from '../../src/editor/extension/graph/graph-objects.ts';
import { apiVersionOf } from '../../src/kubernetes/api/index.ts';
import { type ClusterSession, connectSession } from '../../src/editor/extension/connection/session.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { bundles } from '../build.ts';
import { root } from '../root.ts';
import { isPodRunning } from './conditions.ts';
import { pauseDeployment } from './sample.ts';

const nodes = 10;
const podCount = 1_000;
const resolutionMs = 1;
const nanosecondsPerMs = 1e6;
/** The pods of a first Deployment that is not measured. A learner's extension host has also run for a while already. */
const warmUpPods = 50;
/** The wait after the last pod runs, because the last events are written after that. */
const settleMs = 1_000;

/**
 * Measures the event-loop delay of this process at p99.9, in milliseconds, while it does the work of the extension with
 * an open graph: it watches every kind that is drawn and makes the graph's messages. The cluster runs in another
 * process, from the bundled program. The result includes the timer's own interval of 1 ms, as perf_hooks reports it.
 */
export async function measureEventLoopDelay(folder: string): Promise<number> {
  const host = await startHost(folder);
  try {
    const session = await connectSession(path.join(folder, 'kubeconfig'), 30_000, console.error);
    const feed = await drawGraph(session);
    await deploy(session, 'warm-up', warmUpPods);
    await sleep(settleMs);
    const histogram = monitorEventLoopDelay({ resolution: resolutionMs });
    histogram.enable();
    await deploy(session, 'web', podCount);
    await sleep(settleMs);
    histogram.disable();
    feed.dispose();
    session.dispose();
    return histogram.percentile(99.9) / nanosecondsPerMs;
  } finally {
    host.kill('SIGKILL');
  }
}

/**
 * Bundles the product into the folder and starts the cluster as the extension does. Resolves when all nodes are Ready.
 */
async function startHost(folder: string): Promise<ChildProcess> {
  const program = bundles.filter(({ entryPoints }) =>
    ['drydock', 'yaml', 're2js', 'pod-preload'].some((name) => name in (entryPoints as object)),
  );
  await Promise.all(program.map((options) => build({ ...options, absWorkingDir: root, outdir: folder })));
  const args = ['up', '--memory', '--nodes', String(nodes), '--kubeconfig', path.join(folder, 'kubeconfig')];
  const host = spawn(process.execPath, [path.join(folder, 'drydock.js'), ...args], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  await Promise.race([
    once(host.stdout, 'data'),
    once(host, 'exit').then(() => Promise.reject(new Error('the cluster host ended'))),
  ]);
  return host;
}

/** Watches every kind that the graph draws, and makes the messages for the panel. Here there is no panel. */
async function drawGraph(session: ClusterSession): Promise<{ dispose(): void }> {
  const feed = new GraphFeed(realClock, (message) => void JSON.stringify(JSON.stringify(message))); // ours, and VS Code's
  const resources = resourcesInGraph(session.discovery);
  for (const resource of resources) {
    const apiVersion = apiVersionOf(resource);
    const add = (object: KubernetesObject) => feed.upsert(object, apiVersion, resource.kind);
    session.objects.informer(resource).addEventHandler({
      onAdd: add,
      onUpdate: (_, object) => add(object),
      onDelete: (object) => feed.delete(object.metadata.uid ?? ''),
    });
  }
  await Promise.all(resources.map((resource) => session.objects.informer(resource).waitForSync()));
  feed.endList();
  return feed;
}

/** Creates a Deployment. Resolves when all its pods run, as seen through the watch. */
async function deploy(session: ClusterSession, name: string, count: number): Promise<void> {
  const deployment = pauseDeployment(count, 'registry.k8s.io/pause:3.10');
  const informer = session.objects.informer(pods);
  const running = new Set<string>();
  await new Promise<void>((resolve, reject) => {
    const look = (pod: { readonly metadata: { readonly name: string } }) => {
      if (pod.metadata.name.startsWith(`${name}-`) && isPodRunning(pod)) running.add(pod.metadata.name);
      if (running.size === count) resolve();
    };
    informer.addEventHandler({ onAdd: look, onUpdate: (_, pod) => look(pod) });
    session.client
      .resource(deployments)
      .create({
        ...deployment,
        metadata: { name, namespace: 'default' },
        spec: {
          ...deployment.spec,
          selector: { matchLabels: { app: 'web', name } },
          template: { ...deployment.spec.template, metadata: { labels: { app: 'web', name } } },
        },
      } as never)
      .catch(reject);
  });
}
