import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { startBuiltCluster } from './built-cluster.ts';
import { costRow, middleOf, type Row } from './row.ts';

/** After this time a cluster has saved its compiled code. */
const savedAfterMs = 22_000;
const rounds = 9;
/** The least that an API server does at its start: it listens with TLS, and waits once for the disk. */
const bareServer = `const fs = require('node:fs');
const read = (name) => fs.readFileSync(process.env.HOME + '/.drydock/lab/pki/apiserver.' + name);
require('node:http2').createSecureServer({ key: read('key'), cert: read('crt') }).listen(0, '127.0.0.1', () => {
  fs.writeFileSync(process.env.HOME + '/floor', 'x', { flush: true });
  console.log('ready');
});`;

/** From the start of `drydock up` until 3 nodes are Ready, with the lab's folder and compiled code of an earlier run. */
export async function measureProcessStart(folder: string): Promise<Row[]> {
  const { cli, environment, cluster } = await startBuiltCluster(`${folder}/start`);
  await sleep(savedAfterMs);
  cluster.kill();
  await once(cluster, 'exit');
  const untilOutput = async (...args: string[]) => {
    const startMs = performance.now();
    const child = spawn(process.execPath, args, { env: environment, stdio: ['ignore', 'pipe', 'pipe'] });
    const ended = once(child, 'exit');
    await once(args.includes('help') ? child.stderr : child.stdout, 'data');
    const ms = performance.now() - startMs;
    child.kill();
    await ended;
    return ms;
  };
  await untilOutput(cli, 'up'); // makes the folder
  const ours: number[] = [];
  const bare: number[] = [];
  const floor: number[] = [];
  const loading: number[] = [];
  for (let round = 0; round < rounds; round++) {
    ours.push(await untilOutput(cli, 'up'));
    bare.push(await untilOutput('-p', '1'));
    floor.push(await untilOutput('-e', bareServer));
    loading.push(await untilOutput(cli, 'help'));
  }
  return [
    costRow('process start to 3 nodes Ready, warm; peer: bare Node.js', middleOf(ours), 'ms', middleOf(bare)),
    costRow('its floor: a bare HTTP/2 server that writes one file', middleOf(floor), 'ms', middleOf(bare)),
    costRow('loading the code alone (drydock help)', middleOf(loading), 'ms', middleOf(bare)),
  ];
}
