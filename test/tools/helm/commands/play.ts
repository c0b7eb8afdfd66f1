import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { toDisposable } from '../../../../src/base/index.ts';
import { runHelm } from '../../../../src/tools/helm/commands/run-helm.ts';
import type { Machine } from '../../../../src/tools/shared/machine.ts';
import { createNodeFiles } from '../../../../src/tools/shared/node/files.ts';
import { startSimulatedLab } from '../../../support/simulated-lab.ts';
import { openScriptShell, type ScriptShell } from '../../../control-plane/controllers/script-shell.ts';
import { type Exchange, formatTranscript, parseTranscript } from '../../kubectl/transcript.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

export const testdata = path.join(import.meta.dirname, 'testdata');

/** A copy of the test's charts, in a temporary folder. */
export function copyCharts(): string {
  const folder = temporaryFolder();
  cpSync(path.join(import.meta.dirname, 'charts'), folder, { recursive: true });
  return folder;
}

/** Our helm and kubectl on a new cluster in virtual time, until the test ends. */
export async function openHelmShell(folder: string): Promise<ScriptShell> {
  const cluster = await startSimulatedLab({ nodes: 1 });
  const helm = (machine: Machine, args: readonly string[], more: Partial<Machine> = {}) => {
    const disk = createNodeFiles(folder);
    const files = { ...disk, read: (file: string) => (file === '/none' ? machine.files : disk).read(file) };
    return runHelm({ ...machine, files, environment: { ...machine.environment, TZ: 'UTC' }, ...more }, args);
  };
  const shell = await openScriptShell(cluster, undefined, {
    helm,
    interrupted: (machine, args) => helm(machine, args, { onInterrupt: (run) => machine.clock.schedule(5000, run) }),
    killed: (machine, args) =>
      new Promise((resolve) => {
        const clock = Object.assign(Object.create(machine.clock), { sleep: () => new Promise(() => resolve(137)) });
        void helm(machine, args, { clock, onInterrupt: () => toDisposable(() => undefined) });
      }),
  });
  onTestFinished(async () => {
    await shell.close();
    await cluster.stop();
  });
  return shell;
}

/** Plays a script, and returns it with what was printed. `cat FILE` shows a file of the folder. */
export async function play(script: string, folder: string, run: (line: string) => Promise<string>): Promise<string> {
  const { comment, exchanges } = parseTranscript(script);
  const played: Exchange[] = [];
  for (const exchange of exchanges) {
    const file = /^cat (.+)/.exec(exchange.command)?.[1];
    const output = file ? readFileSync(path.join(folder, file), 'utf8') : await run(exchange.command);
    played.push({ ...exchange, output: withoutChance(output.replaceAll(folder, '<folder>')) });
  }
  return formatTranscript(comment, played);
}

/** Without our hints and warning of unknown images, and without the real one's log lines. */
export const withoutExtras = (output: string) =>
  output
    .replace(/^Hint: [^]*(?=^\[exit)|^WARNING: This lab can't run [^]*?Ctrl-C stops it\.\n|^level=.*\n/gm, '')
    .replace(/^I\d{4} .*watch stream: context canceled.*\n/gm, ''); // it sometimes logs that it ended its own watch

const withoutChance = (output: string) =>
  output
    .replace(/\w{3} \w{3} [ \d]\d [\d:]{8} \d{4}|\d{4}-\d\d-\d\d[T ][\d:.]+(Z| \+0000 UTC)/g, '<time>')
    .replace(/UPDATED +/, 'UPDATED')
    .replace(/(?<=<time>) +\t/g, '\t')
    .replace(/(?<=modifiedAt=)\d+/, '<time>')
    .replace(/(?<= {3})(\d+m)?\d+s$/gm, '<age>')
    .replace(/[ \t]+$/gm, '')
    .replace(/\n+$/, '\n');
