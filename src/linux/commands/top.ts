import type { Process } from '../kernel/process/process.ts';
import { accountNames } from '../lib/account-names.ts';
import { clearScreen, keysOf, screenSize } from '../lib/full-screen.ts';
import { printText } from '../lib/output.ts';
import { exitOnStopSignals } from '../lib/procps-signals.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { delayMsOf } from '../lib/units.ts';

/** As in procps, 100% is one processor. */
export const top = defineCommand({
  summary: 'Show which processes use the processors and memory. The key q ends it',
  helpFlags: '-h',
  flags: {
    wantsBatch: flag.boolean('-b', 'Print one list after another, without clearing the screen'),
    rounds: flag.text('-n N', 'Stop after N lists'),
    delay: flag.text('-d SECONDS', 'The time between lists (default: 3)'),
    commands: flag.noEffect('-c', 'whole command lines are always shown'),
    threads: flag.noEffect('-H', 'a process has one thread'),
  },
  async run(process, { wantsBatch, rounds, delay }) {
    exitOnStopSignals(process);
    const isBatch = wantsBatch || process.file(1)?.terminal === undefined;
    if (!isBatch) void quitOnKey(process).catch(() => undefined); // the process has ended
    const samples = new Map<number, Sample>();
    for (let count = 1; ; count++) {
      const lines = topLines(process, samples);
      const { columns, rows } = screenSize(process);
      const shown = isBatch ? lines : lines.slice(0, rows - 1).map((line) => line.slice(0, columns - 1));
      await printText(process, `${isBatch ? '' : clearScreen}${shown.join('\n')}\n`);
      if (count >= Number(rounds)) return 0;
      await process.sleep(delayMsOf(delay ?? '3'));
    }
  },
});

interface Sample {
  readonly cpuMs: number;
  readonly atMs: number;
}

/** Shows the use since the last samples, or since a process started, and takes new samples. */
function topLines(process: Process, samples: Map<number, Sample>): readonly string[] {
  const nowMs = process.system.nowMs();
  const names = accountNames(process);
  const before = new Map(samples);
  samples.clear();
  const rows = process.system.listProcesses().map((other) => {
    const { system, pid } = other;
    const { cpuMs, atMs } = before.get(pid) ?? { cpuMs: 0, atMs: other.startedAtMs };
    samples.set(pid, { cpuMs: other.cpuMs, atMs: nowMs });
    const steady = system.steadyUse(pid);
    // A shorter time would make a few steps look like much work.
    const cores = Math.min(steady.cores + (other.cpuMs - cpuMs) / Math.max(1000, nowMs - atMs), system.spec.coresMax);
    return { other, cores, kibibytes: Math.ceil(steady.memoryBytes / 1024) };
  });
  const sum = (part: 'cores' | 'kibibytes') => rows.reduce((total, row) => total + row[part], 0);
  const percent = (cores: number) => `${Math.round(cores * 100)}%`;
  return [
    `Tasks: ${rows.length} total   CPU: ${percent(sum('cores'))}   Mem: ${sum('kibibytes')}K used   (simulated, except for Node.js)`,
    '  PID  PPID USER     STAT      RES  %CPU COMMAND',
    ...rows
      .sort((a, b) => b.cores - a.cores)
      .map(({ other: { pid, parent, system, shownArgs }, cores, kibibytes }) =>
        [
          String(pid).padStart(5),
          String(parent?.pid ?? 0).padStart(5),
          (names.user(system.spec.user.uid) ?? String(system.spec.user.uid)).padEnd(8),
          cores >= 0.005 ? 'R   ' : 'S   ',
          `${kibibytes}K`.padStart(8),
          percent(cores).padStart(5),
          shownArgs.join(' ').slice(0, 200).replace(/\s/g, ' '),
        ].join(' '),
      ),
  ];
}

async function quitOnKey(process: Process): Promise<void> {
  for await (const key of keysOf(process)) if (key === 'q' || key === '\x03') break;
  process.finish(0);
}
