import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { TrialReport } from '../../../src/project/trial/command/report.ts';
import { buildProgram } from '../../../test/support/program.ts';
import { addRuntime } from '../../lesson/runtimes.ts';
import { costRow, middleOf, type Row } from '../row.ts';
import { type BenchApp, benchApps } from './apps.ts';
import { floorMsOf } from './floor.ts';

const rounds = Number(process.env['ROUNDS'] ?? 3);

/** `drydock trial` from its start to its exit. The peer is the floor. */
export async function measureTrial(folder: string): Promise<readonly Row[]> {
  const program = await buildProgram();
  await addRuntime(program, 'postgres');
  return Object.entries(benchApps).map(([name, app]) => {
    const home = path.join(folder, `trial-${name}`);
    const project = path.join(home, name);
    for (const [file, text] of Object.entries(app.files)) {
      mkdirSync(path.dirname(path.join(project, file)), { recursive: true });
      writeFileSync(path.join(project, file), text);
    }
    const seconds = Array.from({ length: rounds }, () => timeTrial(program.cliPath, home, project, app) / 1000);
    const floor = floorMsOf(app.workloads) / 1000;
    const id = `drydock trial of ${name}, ${(middleOf(seconds) / floor).toFixed(2)} times its floor`;
    return costRow(id, middleOf(seconds), 's', floor);
  });
}

/** Throws if the trial has done other work than the floor counts. */
function timeTrial(cliPath: string, home: string, cwd: string, app: BenchApp): number {
  const env = { PATH: process.env['PATH'], HOME: home, USERPROFILE: home, DRYDOCK_DOWNLOADS: 'off' };
  const startMs = performance.now();
  const { stdout } = spawnSync(process.execPath, [cliPath, 'trial', 'k8s', '--json'], { cwd, env, encoding: 'utf8' });
  const ms = performance.now() - startMs;

  const { verdict, problem, scenarios } = JSON.parse(stdout) as TrialReport;
  const tried = scenarios.filter((each) => each.verdict !== 'not-tried');
  if (verdict !== app.verdict || problem !== null || tried.length !== app.scenarioCount)
    throw new Error(`the trial has ended unexpectedly: ${stdout}`);
  console.log(
    `trial, ms: ${Math.round(ms)};`,
    scenarios.map(({ title, durationMs }) => `${title}: ${durationMs}`).join(', '),
  );
  return ms;
}
