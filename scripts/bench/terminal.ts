import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { buildProgram, startBuiltCluster } from './built-cluster.ts';
import { costRow, middleOf, type Row } from './row.ts';
import { TerminalProcess } from './terminal-process.ts';

const rounds = 21;
const keyCount = 200;
/** No other text on the screen has Korean letters. */
const firstKey = '가'.charCodeAt(0);

/** Measures the lab's terminal at its channel to the window. What VS Code needs to draw is not included. */
export async function measureTerminal(folder: string): Promise<Row[]> {
  const { cli, environment, cluster } = await startBuiltCluster(folder);
  await buildProgram(folder, ['shell']);
  const settings = { labFolder: folder, ownFolder: path.join(folder, 'own'), language: 'en' } as const;
  const place = { workspaceFolders: [], kubeconfig: environment.KUBECONFIG };
  const open = async () => {
    const opened = new TerminalProcess(cli, { settings, place, isTrusted: true }, environment);
    await opened.next('prompt');
    return opened;
  };
  const startMs: number[] = [];
  for (let round = 0; round < 5; round++) await (await timed(open, startMs)).close();
  const terminal = await open();
  try {
    const [ours, real] = await getPods(terminal, environment);
    const idle = await echoes(terminal);
    await terminal.run('kubectl run flood --image=busybox -- yes; kubectl wait pod/flood --for=condition=Ready');
    await terminal.run('kubectl logs -f flood &');
    await terminal.shows('y\ny\n');
    const flooded = await echoes(terminal);
    return [
      costRow('lab terminal: from its start to the prompt', middleOf(startMs), 'ms'),
      costRow(
        'lab terminal: kubectl get pods, from Enter to the last byte; peer: the real kubectl in bash',
        ours,
        'ms',
        real,
      ),
      ...[50, 99].map((percent) =>
        costRow(
          `lab terminal: echo of a key while a pod floods its log there, p${percent}; floor: without the flood`,
          percentile(flooded, percent),
          'ms',
          percentile(idle, percent),
        ),
      ),
    ];
  } finally {
    await terminal.close();
    cluster.kill('SIGTERM');
    await once(cluster, 'exit');
  }
}

/** The two take turns. Both shells are running before the time starts. */
async function getPods(terminal: TerminalProcess, env: NodeJS.ProcessEnv): Promise<[number, number | null]> {
  const hasReal = spawnSync('bash', ['-c', 'command -v kubectl'], { env }).status === 0;
  const bash = spawn('bash', [], { env, stdio: ['pipe', 'pipe', 'inherit'] });
  const [ours, real]: [number[], number[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    terminal.type('kubectl get pods -A');
    await sleep(100);
    await timed(async () => {
      terminal.type('\r');
      await terminal.next('ended');
    }, ours);
    if (!terminal.output().includes('coredns')) throw new Error(`kubectl has printed: ${terminal.output()}`);
    if (!hasReal) continue;
    await sleep(100); // the same pause, so that what our command leaves to do does not slow the real one
    await timed(async () => {
      bash.stdin.write('kubectl get pods -A\n');
      await once(bash.stdout, 'data');
    }, real);
  }
  bash.stdin.end();
  return [middleOf(ours), hasReal ? middleOf(real) : null];
}

async function echoes(terminal: TerminalProcess): Promise<number[]> {
  const samples: number[] = [];
  for (let count = 0; count < keyCount; count++) {
    // Each key is another letter, so an earlier echo can't be taken for this one.
    const key = String.fromCharCode(firstKey + count);
    await timed(async () => {
      const echoed = new Promise<void>((resolve) =>
        terminal.on('output', ({ text }) => text.includes(key) && resolve()),
      );
      terminal.type(key);
      await echoed;
    }, samples);
    terminal.removeAllListeners('output');
    terminal.type('\x7f');
    await sleep(20);
  }
  return samples;
}

const percentile = (samples: readonly number[], percent: number): number =>
  samples.toSorted((a, b) => a - b)[Math.ceil((samples.length * percent) / 100) - 1] as number;

async function timed<T>(work: () => Promise<T>, samples: number[]): Promise<T> {
  const startedMs = performance.now();
  const result = await work();
  samples.push(performance.now() - startedMs);
  return result;
}
