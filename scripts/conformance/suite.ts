import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { literally } from '../../src/base/index.ts';
import type { SpecResult } from './results.ts';

/** Upstream's e2e.test, and what it runs with. */
export interface Suite {
  readonly binary: string;
  readonly kubectl: string;
  /** The time limit of an ordinary spec. */
  readonly timeoutSeconds: number;
}

interface GinkgoSpecReport {
  readonly LeafNodeType: string;
  readonly State: string;
  readonly Failure?: { readonly Message: string };
}

/** These can take minutes. Most wait to see that nothing happens. */
const slowSpec =
  /\[Slow\]|\[Serial\]|Probing container|CronJob|resourcequota status|Garbage collector|Guestbook|PublishOpenAPI/;
const slowExtraSeconds = 300;
/** After its limit, a spec has this long to clean up. */
const graceSeconds = 30;

/** The names of the conformance specs, the slow ones first. */
export function listSpecs(binary: string): readonly string[] {
  const text = execFileSync(binary, ['--list-conformance-tests'], { encoding: 'utf8', maxBuffer: 2 ** 24 });
  const names = (parse(text) as readonly { readonly codename: string }[]).map(({ codename }) => codename);
  return names.toSorted((a, b) => Number(slowSpec.test(b)) - Number(slowSpec.test(a)));
}

/** Runs one spec in a process of its own. `folder` is replaced: it is the spec's home, and gets its log. */
export async function runSpec(suite: Suite, name: string, kubeconfig: string, folder: string): Promise<SpecResult> {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const report = path.join(folder, 'report.json');
  const limitSeconds = suite.timeoutSeconds + (slowSpec.test(name) ? slowExtraSeconds : 0);
  const args = [
    `--kubeconfig=${kubeconfig}`,
    `--kubectl-path=${suite.kubectl}`,
    `--e2e-output-dir=${folder}`,
    '--provider=skeleton',
    '--disable-log-dump',
    '--ginkgo.no-color',
    `--ginkgo.focus=${literally(name).replace(/ +/g, ' +')}`,
    `--ginkgo.timeout=${limitSeconds}s`,
    '--ginkgo.grace-period=5s',
    `--ginkgo.json-report=${report}`,
  ];
  const log = openSync(path.join(folder, 'log'), 'w');
  const startedMs = performance.now();
  const child = spawn(suite.binary, args, {
    cwd: folder,
    env: {
      PATH: process.env['PATH'],
      HOME: folder,
      TMPDIR: process.env['TMPDIR'],
      KUBECONFIG: kubeconfig,
      DRYDOCK_KUBECONFIG: kubeconfig,
    },
    stdio: ['ignore', log, log],
    timeout: (limitSeconds + graceSeconds) * 1000,
    killSignal: 'SIGKILL',
  });
  closeSync(log);
  await once(child, 'exit');
  const failure = failureOf(existsSync(report) ? readFileSync(report, 'utf8') : '');
  rmSync(report, { force: true });
  return { name, seconds: Math.round((performance.now() - startedMs) / 1000), ...(failure && { failure }) };
}

/** Why Ginkgo's JSON report is no pass. A spec that has skipped itself has not passed. */
export function failureOf(report: string): string | undefined {
  if (!report.trimEnd().endsWith('\n]')) return 'e2e.test ended without a complete report';
  const [{ SpecReports: specs }] = JSON.parse(report) as [{ readonly SpecReports: readonly GinkgoSpecReport[] }];
  const failed = specs.find(({ Failure }) => Failure !== undefined);
  if (failed !== undefined) return `${failed.State}: ${failed.Failure?.Message.replace(/\s+/g, ' ').slice(0, 300)}`;
  const count = specs.filter(({ LeafNodeType, State }) => LeafNodeType === 'It' && State === 'passed').length;
  return count === 1 ? undefined : `${count} specs have this name`;
}
