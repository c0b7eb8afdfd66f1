import { execFileSync, spawnSync } from 'node:child_process';
import { buildProgram } from './built-cluster.ts';
import { middleOf, type Row } from './row.ts';

const rounds = 11;

/** Measures `helm template` of a new chart. Compares this with the real Helm, if HELM names one or the PATH has one. */
export async function measureHelm(folder: string): Promise<Row[]> {
  const options = { cwd: folder, env: { ...process.env, HOME: folder, DRYDOCK_HELM: undefined } };
  const ours = [process.execPath, await buildProgram(folder, ['cli', 'helm', 'yaml']), 'helm'];
  const real = process.env.HELM ?? 'helm';
  const run = ([program = '', ...first]: readonly string[], ...args: string[]) => {
    const started = performance.now();
    execFileSync(program, [...first, ...args], options);
    return performance.now() - started;
  };
  const time = (helm: readonly string[]) =>
    middleOf(Array.from({ length: rounds }, () => run(helm, 'template', 'web', './web')));
  run(ours, 'create', 'web');
  const ourMs = time(ours);
  const realMs = spawnSync(real, ['version'], options).status === 0 ? time([real]) : null;
  return [
    {
      id: 'helm template of a new chart, from start to end, beside the real Helm',
      ours: ourMs,
      peer: realMs,
      unit: 'ms',
      ratio: realMs === null ? null : realMs / ourMs,
    },
  ];
}
