import os from 'node:os';
import manifest from '../../../../package.json' with { type: 'json' };
import {
  createTranslate,
  type Language,
  loadStrings,
  message,
  type Message,
  messageOf,
  say,
  type Translate,
} from '../../../base/index.ts';
import { platform } from '../../../platform/real/systems/index.ts';
import type { Check, CheckContext, Finding } from './finding.ts';
import { redact } from './redact.ts';

/** The doctor's result. */
export interface Report {
  /** For a bug report: it has no secrets, no paths, and not the names of the user or the computer. */
  readonly text: string;
  readonly hasFailed: boolean;
}

const statusWords: Readonly<Record<Finding['status'], Message>> = {
  ok: message('ok'),
  note: message('note'),
  failed: message('FAILED'),
};

/** Runs checks at the same time, each for at most `checkMsMax`. Never rejects. */
export async function runChecks(
  checks: readonly Check[],
  context: Omit<CheckContext, 'signal'>,
  language: Language,
  checkMsMax = 30_000,
): Promise<Report> {
  const results = await Promise.all(
    checks.map(async (check) => ({ title: check.title, ...(await runCheck(check, context, checkMsMax)) })),
  );
  const t = createTranslate(await loadStrings(language));
  const lines = results.flatMap(({ title, status, detail, more = [] }) => [
    `[${say(statusWords[status], t)}] ${say(title, t)}: ${say(detail, t)}`,
    ...more.map((line) => `  ${say(line, t)}`),
  ]);
  const failedCount = results.filter(({ status }) => status === 'failed').length;
  const summary =
    failedCount === 0
      ? message('No check has failed.')
      : message('{0} of {1} checks failed. Paste this text into your bug report.', failedCount, checks.length);
  const text = [...describeComputer(t), '', ...lines, '', say(summary, t), ''].join('\n');
  return { text, hasFailed: failedCount > 0 };
}

async function runCheck(check: Check, context: Omit<CheckContext, 'signal'>, checkMsMax: number): Promise<Finding> {
  const controller = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const timedOut = new Promise<Finding>((resolve) => {
    timer = setTimeout(() => {
      const seconds = checkMsMax / 1000;
      resolve({
        status: 'failed',
        detail: message('no result in {0} s', seconds),
      });
      controller.abort();
    }, checkMsMax);
  });
  try {
    return await Promise.race([check.run({ ...context, signal: controller.signal }), timedOut]);
  } catch (error) {
    return { status: 'failed', detail: redact(messageOf(error), privateNames()) };
  } finally {
    clearTimeout(timer);
  }
}

function privateNames(): readonly string[] {
  const { USER = '', USERNAME = '', LOGNAME = '' } = process.env;
  return [os.hostname(), os.homedir().split(/[\\/]/).at(-1) ?? '', USER, USERNAME, LOGNAME];
}

function describeComputer(t: Translate): readonly string[] {
  const { node, electron, openssl } = process.versions;
  const cores = os.availableParallelism();
  const memory = `${(os.totalmem() / 1024 ** 3).toFixed(1)} GiB`;
  // Only their names: a proxy's address may have a password.
  const proxies = ['HTTP_PROXY', 'HTTPS_PROXY', 'ALL_PROXY', 'NO_PROXY']
    .filter((name) => process.env[name] || process.env[name.toLowerCase()])
    .join(', ');
  const size = message('{0} cores, {1}', cores, memory);
  const proxyLine = proxies ? message('Proxy variables: {0}', proxies) : message('Proxy variables: none');
  return [
    `Drydock ${manifest.version}`,
    `${platform} ${os.release()} ${process.arch}, ${say(size, t)}`,
    `Node.js ${node}, ${electron === undefined ? `OpenSSL ${openssl}` : `Electron ${electron}`}`,
    say(proxyLine, t),
  ];
}
