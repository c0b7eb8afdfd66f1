import os from 'node:os';
import manifest from '../../../../package.json' with { type: 'json' };
import { messageOf } from '../../../base/index.ts';
import { platform } from '../../../platform/real/systems/index.ts';
import type { Check, CheckContext, Finding, Language, Phrase } from './finding.ts';
import { redact } from './redact.ts';

/** The doctor's result. */
export interface Report {
  /** For a bug report: it has no secrets, no paths, and not the names of the user or the computer. */
  readonly text: string;
  readonly hasFailed: boolean;
}

const statusWords: Readonly<Record<Finding['status'], Phrase>> = {
  ok: { en: 'ok', ko: '정상' },
  note: { en: 'note', ko: '참고' },
  failed: { en: 'FAILED', ko: '실패' },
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
  const lines = results.map(
    ({ title, status, detail }) => `[${statusWords[status][language]}] ${title[language]}: ${detail[language]}`,
  );
  const failedCount = results.filter(({ status }) => status === 'failed').length;
  const summary: Phrase =
    failedCount === 0
      ? { en: 'No check has failed.', ko: '실패한 검사가 없습니다.' }
      : {
          en: `${failedCount} of ${checks.length} checks failed. Paste this text into your bug report.`,
          ko: `검사 ${checks.length}개 중 ${failedCount}개가 실패했습니다. 이 내용을 버그 리포트에 붙여 넣으세요.`,
        };
  const text = [...describeComputer(language), '', ...lines, '', summary[language], ''].join('\n');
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
        detail: { en: `no result in ${seconds} s`, ko: `${seconds}초 안에 끝나지 않았습니다` },
      });
      controller.abort();
    }, checkMsMax);
  });
  try {
    return await Promise.race([check.run({ ...context, signal: controller.signal }), timedOut]);
  } catch (error) {
    const message = redact(messageOf(error), privateNames());
    return { status: 'failed', detail: { en: message, ko: message } };
  } finally {
    clearTimeout(timer);
  }
}

function privateNames(): readonly string[] {
  const { USER = '', USERNAME = '', LOGNAME = '' } = process.env;
  return [os.hostname(), os.homedir().split(/[\\/]/).at(-1) ?? '', USER, USERNAME, LOGNAME];
}

function describeComputer(language: Language): readonly string[] {
  const { node, electron, openssl } = process.versions;
  const cores = os.availableParallelism();
  const memory = `${(os.totalmem() / 1024 ** 3).toFixed(1)} GiB`;
  // Only their names: a proxy's address may have a password.
  const proxies = ['HTTP_PROXY', 'HTTPS_PROXY', 'ALL_PROXY', 'NO_PROXY']
    .filter((name) => process.env[name] || process.env[name.toLowerCase()])
    .join(', ');
  const size: Phrase = { en: `${cores} cores, ${memory}`, ko: `코어 ${cores}개, ${memory}` };
  const proxyLine: Phrase = { en: `Proxy variables: ${proxies || 'none'}`, ko: `프록시 변수: ${proxies || '없음'}` };
  return [
    `Drydock ${manifest.version}`,
    `${platform} ${os.release()} ${process.arch}, ${size[language]}`,
    `Node.js ${node}, ${electron === undefined ? `OpenSSL ${openssl}` : `Electron ${electron}`}`,
    proxyLine[language],
  ];
}
