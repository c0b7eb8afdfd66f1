import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { startBuiltCluster } from './built-cluster.ts';
import type { Row } from './row.ts';

const rounds = 21;

/** Measures how long kubectl needs for its first byte, and for `get pods`. Compares this with the real kubectl. */
export async function measureKubectl(folder: string): Promise<Row[]> {
  const { cli, environment, cluster } = await startBuiltCluster(folder);

  /** Runs a command line in a shell. Resolves with the milliseconds until its first and its last byte. */
  const time = async (line: string) => {
    const started = performance.now();
    const shell = spawn('sh', ['-c', line], { env: environment, stdio: ['ignore', 'pipe', 'inherit'] });
    let firstMs: number | undefined;
    let lastMs = 0;
    shell.stdout.on('data', () => {
      lastMs = performance.now() - started;
      firstMs ??= lastMs;
    });
    await once(shell, 'close');
    return { firstMs: firstMs ?? Number.NaN, lastMs };
  };
  const node = `'${process.execPath}'`;
  const ours = `exec ${node} '${cli}' kubectl`;
  const real = spawnSync('sh', ['-c', 'command -v kubectl'], { encoding: 'utf8' }).stdout.trim();
  const samples = { bare: [] as number[], start: [] as number[], pods: [] as number[], realPods: [] as number[] };
  try {
    for (let round = -2; round < rounds; round++) {
      const bare = await time(`exec ${node} -e 'process.stdout.write("x")'`);
      const start = await time(`${ours} version --client`);
      const pods = await time(`${ours} get pods -A`);
      const realPods = existsSync(real) ? await time(`exec '${real}' get pods -A`) : undefined;
      if (round < 0) continue; // the first rounds only fill the cache of compiled code
      samples.bare.push(bare.firstMs);
      samples.start.push(start.firstMs);
      samples.pods.push(pods.lastMs);
      if (realPods !== undefined) samples.realPods.push(realPods.lastMs);
    }
  } finally {
    cluster.kill('SIGTERM');
    await once(cluster, 'exit');
  }
  const overBare = median(samples.start) - median(samples.bare);
  const realMs = samples.realPods.length === 0 ? null : median(samples.realPods);
  return [
    {
      id: 'kubectl, start to the first byte, over the bare runtime’s start',
      ours: overBare,
      peer: median(samples.bare),
      unit: 'ms',
      ratio: null,
    },
    {
      id: 'kubectl get pods, from Enter to the last byte, beside the real kubectl',
      ours: median(samples.pods),
      peer: realMs,
      unit: 'ms',
      ratio: realMs === null ? null : realMs / median(samples.pods),
    },
  ];
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1] as number;
}
