import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';
import type { TrialReport } from '../../../src/project/trial/command/report.ts';
import { type Program, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { filesOfApp, type Variation, weakApps } from './sample-apps.ts';

/** The signal is the test's, so that its timeout ends the trial. */
interface Setting {
  readonly program: Program;
  readonly signal: AbortSignal;
}

/** Writes a project into a new folder. */
export function writeProject(files: Readonly<Record<string, string>>): string {
  const root = temporaryFolder();
  for (const [file, content] of Object.entries({ '.git/HEAD': '', ...files })) {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), content);
  }
  return root;
}

/** Runs `drydock trial k8s --json` as a process, with a home that has no lab. */
export async function tryApp({ program, signal }: Setting, app: Variation, ...flags: readonly string[]) {
  const home = temporaryFolder();
  const own = { HOME: home, USERPROFILE: home, XDG_CACHE_HOME: sharedCacheFolder, DRYDOCK_DOWNLOADS: 'off' };
  const child = spawn(process.execPath, ['--', program.cliPath, 'trial', 'k8s', '--json', ...flags], {
    cwd: writeProject(filesOfApp(app)),
    env: { ...process.env, ...own, DRYDOCK_LAB: undefined, DRYDOCK_KUBECONFIG: undefined },
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
  });
  const [output, progress, [exitCode]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'exit'),
  ]);
  return { exitCode, report: JSON.parse(output) as TrialReport, progress, output };
}

/** Each scenario has run and passed. */
export async function expectToPass(setting: Setting, app: Variation, ...flags: readonly string[]) {
  const tried = await tryApp(setting, app, ...flags);
  const { exitCode, report, output } = tried;
  const verdicts = new Set(report.scenarios.map(({ verdict }) => verdict));
  expect([exitCode, report.verdict, ...verdicts], output).toEqual([0, 'passed', 'passed']);
  return tried;
}

/** The app's scenario has measured its weakness, and names its cause, a line and a lesson. */
export async function expectToFail(setting: Setting, name: keyof typeof weakApps, ...flags: readonly string[]) {
  const { scenario, type, names, ...app } = weakApps[name];
  const { exitCode, report, output } = await tryApp(setting, app, ...flags);
  const { findings = [] } = report.scenarios.find(({ id }) => id === scenario) ?? {};
  expect([exitCode, report.verdict], output).toEqual([1, 'failed']);
  expect(
    findings.map((each) => ({
      ...each.cause,
      type: each.type,
      words: `${each.cause?.sentence} ${each.cause?.advice}`,
    })),
    output,
  ).toMatchObject([
    { type, words: expect.stringMatching(names), place: { file: 'k8s/app.yaml' }, lesson: expect.any(String) },
  ]);
}
