import { nodes } from '../../src/kubernetes/api/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { readScenario, report, startStopwatch } from './sample.ts';
import { inBatches, runPod, startBareServer } from './workloads/bare-server.ts';

// The floor of drydock.ts: the API server alone gets the writes that the scenario needs, and nobody watches.
void run();

async function run(): Promise<void> {
  const scenario = readScenario();
  let stop = startStopwatch();
  const { client } = await startBareServer(createRealWorld('/nonexistent'));
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  await inBatches(scenario.nodes, (index) =>
    client.resource(nodes).create({ metadata: { name: `node-${index + 1}` }, status } as never),
  );
  if (scenario.pods > 0) {
    stop = startStopwatch();
    await inBatches(scenario.pods, (index) => runPod(client, `web-${index}`));
  }
  report(stop());
}
