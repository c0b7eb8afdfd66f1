import { homedir, hostname } from 'node:os';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { readLessons } from '../../../scripts/lesson/course.ts';
import { portsOf } from '../../../src/editor/lessons/index.ts';
import { usualPorts } from '../../../src/lab/cli/doctor/network-checks.ts';
import { message } from '../../../src/base/index.ts';
import type { Check } from '../../../src/lab/cli/doctor/finding.ts';
import { redact } from '../../../src/lab/cli/doctor/redact.ts';
import { runChecks } from '../../../src/lab/cli/doctor/report.ts';
import { parseDoctorOptions } from '../../../src/lab/cli/options.ts';

describe('the report of drydock doctor', () => {
  const context = { dataFolder: '', scratchFolder: '', cliPath: '' };
  const check = (name: string, run: Check['run']): Check => ({ title: name, run });
  let isAborted = false;
  const checks = [
    check('A', async () => ({ status: 'note', detail: message('port not available'), more: [message('ok')] })),
    check('B', () => Promise.reject(new Error(`EACCES on ${hostname()}: mkdir '${homedir()}/lab'`))),
    check('C', ({ signal }) => new Promise(() => signal.addEventListener('abort', () => (isAborted = true)))),
  ];

  it.each([
    [
      'en',
      '[note] A: port not available\n  ok\n[FAILED] B: EACCES on <name>: mkdir <path>\n[FAILED] C: no result in 0.01 s',
    ],
    [
      'ko',
      '[참고] A: 포트 사용 불가\n  정상\n[실패] B: EACCES on <name>: mkdir <path>\n[실패] C: 0.01초 안에 끝나지 않았습니다',
    ],
  ] as const)('has a line for each check, also for one that throws or hangs: %s', async (language, lines) => {
    const { text, hasFailed } = await runChecks(checks, context, language, 10);
    expect([text.split('\n\n')[1], hasFailed, isAborted]).toEqual([lines, true, true]);
  });

  it.each([
    ["EPERM: rename 'C:\\Users\\Kim Chul Soo\\lab\\a' -> 'b'", 'EPERM: rename <path>'],
    ['no answer from http://kim:secret@proxy.test:3128 today', 'no answer from <path>'],
    ['김철수 (KIM.C) may not skim\n    at main.js', '<name> (<name>) may not skim'],
  ])('hides paths, URLs and names in %j', (message, shown) => {
    expect(redact(message, ['김철수', 'kim.c', 'kim', ''])).toBe(shown);
  });

  it.each(['en', 'ko'])('follows DRYDOCK_LANGUAGE=%s', (language) => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('DRYDOCK_LANGUAGE', language);
    expect(parseDoctorOptions([]).language).toBe(language);
  });

  it('refuses a language that it does not speak', () => {
    expect(() => parseDoctorOptions(['--language', 'de'])).toThrow('--language takes en or ko, not "de"');
  });
});

it('drydock doctor tries each port of the computer that a lesson of the course needs or offers', async () => {
  const steps = (await readLessons('en')).flatMap((lesson) => lesson.steps);
  const ports = steps.flatMap((step) => [...portsOf(step), ...(step.hostPorts ?? []).map((port) => port.defaultPort)]);
  expect(ports).toContain(4100);
  expect(ports.filter((port) => !usualPorts.includes(port))).toEqual([]);
});
