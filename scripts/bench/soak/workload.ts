import { get } from 'node:http';
import { configMaps, type LoadClient, mergePatch, podsPath } from '../../../test/support/load-client.ts';
import { untilAccepted } from '../control-plane/contender.ts';

/** A script that floods its container's log. */
export const echoLoop = 'i=0; while true; do echo "line $i of a log that never ends"; i=$((i+1)); done';

const shellPod = (script: string, restartPolicy = 'Always'): object => ({
  restartPolicy,
  terminationGracePeriodSeconds: 0,
  containers: [{ name: 'main', image: 'busybox', command: ['sh', '-c', script] }],
});

/** Creates a pod that runs a shell script. */
export async function runScript(client: LoadClient, name: string, script: string): Promise<void> {
  await untilAccepted(() => client.send('POST', podsPath, { metadata: { name }, spec: shellPod(script) }));
}

/**
 * Starts a CronJob, a crash loop, a log flood, and nginx behind a Service. Returns a function that sends one request
 * to nginx, on a new connection, and one to the API. Every fifth request to the API is a write.
 */
export async function startWorkload(client: LoadClient): Promise<(round: number) => Promise<unknown>> {
  await runScript(client, 'flood', echoLoop);
  await runScript(client, 'crash', 'echo starting; sleep 1; exit 1');
  await client.send('POST', '/apis/batch/v1/namespaces/default/cronjobs', {
    metadata: { name: 'tick' },
    spec: { schedule: '* * * * *', jobTemplate: { spec: { template: { spec: shellPod('date', 'Never') } } } },
  });
  await client.send('POST', configMaps, { metadata: { name: 'counter' } });
  const port = await startWeb(client);
  const reads = [podsPath, '/api/v1/nodes', `${podsPath}/flood/log?tailLines=10`, `${configMaps}/counter`];
  return (round) => {
    const read = reads[round % (reads.length + 1)];
    return Promise.all([
      fetchPage(port),
      read === undefined
        ? client.text('PATCH', `${configMaps}/counter`, { data: { round: String(round) } }, mergePatch)
        : client.text('GET', read),
    ]);
  };
}

/** Resolves with the Service's node port when it answers. */
async function startWeb(client: LoadClient): Promise<number> {
  const labels = { app: 'web' };
  const container = { name: 'web', image: 'nginx', readinessProbe: { httpGet: { port: 80 } } };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  await client.send('POST', '/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'web' },
    spec: { replicas: 3, selector: { matchLabels: labels }, template },
  });
  const service = (await client.send('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { type: 'NodePort', selector: labels, ports: [{ port: 80 }] },
  })) as { spec: { ports: [{ nodePort: number }] } };
  const [{ nodePort }] = service.spec.ports;
  await untilAccepted(() => fetchPage(nodePort));
  return nodePort;
}

function fetchPage(port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port, agent: false, signal: AbortSignal.timeout(60_000) }, (response) => {
      if (response.statusCode !== 200) reject(new Error(`nginx answered ${response.statusCode}`));
      response.resume().once('end', resolve).once('error', reject);
    }).once('error', reject);
  });
}
