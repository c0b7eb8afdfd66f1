import { describe, expect, it, onTestFinished } from 'vitest';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { createLab, logHas } from './lab.ts';

async function start(config: Partial<ContainerConfig> & { readonly image: string }) {
  const lab = createLab();
  const { id, sandbox } = await lab.run({ stdin: true, strictInit: true, ...config });
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  await logHas(lab, id, 'up');
  // An exec gives the script time to reach the command that waits.
  await lab.exec(id, ['sh', '-c', 'sleep 0.01']);
  return { lab, id };
}

// The logs and codes are those of bash 5.2, dash and procps as PID 1 of a PID namespace.
describe('SIGTERM to PID 1', () => {
  it.each([
    ['bash', 'trap "echo cleanup" EXIT; echo up; while true; do sleep 1; done', 'cleanup\n', 143],
    ['bash', 'trap "echo cleanup" EXIT; echo up; while :; do :; done', 'cleanup\n', 143],
    ['bash', 'trap "echo cleanup $?" EXIT; echo up; sleep 99; echo never', 'cleanup 0\n', 143],
    ['bash', 'trap "echo cleanup; exit 3" EXIT; echo up; x=$(sleep 99)', 'cleanup\n', 143],
    ['bash', 'trap "echo cleanup" EXIT; echo up; read x', 'cleanup\n', 143],
    ['bash', 'trap "exit 0" TERM; echo up; read x', '', 0],
    ['dash', 'trap "echo got" TERM; echo up; read x; echo read $?', 'got\nread 1\n', 0],
    ['bash', 'trap "trap - TERM; kill 0; wait; exit 0" TERM; sleep 99 & echo up; wait', '', 0],
    ['bash', 'trap "echo end" EXIT; trap "trap - TERM; kill 0; exit 0" TERM; sleep 99 & echo up; wait', 'end\n', 143],
    ['bash', 'echo up; exec top -b > /dev/null', '', 0],
    ['bash', 'echo up; exec watch true > /dev/null', '', 0],
  ])("ends %s -c '%s'", async (shell, script, log, code) => {
    const { lab, id } = await start({ image: 'ubuntu', command: [shell, '-c', script] });
    await lab.runtime.stopContainer(id, 2000);
    expect([await lab.log(id), await lab.exit(id)]).toEqual([`up\n${log}`, code]);
  });

  it.each([
    ['ubuntu', 'dash', 'trap "echo cleanup" EXIT; echo up; sleep 99', ''],
    ['ubuntu', 'bash', 'trap "echo cleanup" EXIT; trap - EXIT; echo up; read x', ''],
    ['ubuntu', 'bash', 'trap "echo cleanup" EXIT; echo up; exec sleep 99', ''],
    ['ubuntu', 'bash', 'trap "echo got" TERM; echo up; read x; echo never', 'got\n'],
    ['alpine', 'sh', 'echo up; exec top -b > /dev/null', ''],
  ])("in %s, does not end %s -c '%s'", async (image, shell, script, log) => {
    const { lab, id } = await start({ image, command: [shell, '-c', script] });
    await lab.runtime.stopContainer(id, 50);
    expect([await lab.log(id), await lab.exit(id)]).toEqual([`up\n${log}`, 137]);
  });
});

describe('SIGINT to PID 1, as after Ctrl-C', () => {
  it.each([
    ['alpine', 'sh', 'echo up; while :; do :; done', 130],
    ['ubuntu', 'dash', 'echo up; read x; sleep 99', 130],
    ['ubuntu', 'dash', 'trap "" INT; trap - INT; echo up; while true; do sleep 1; done', 130],
    ['ubuntu', 'bash', 'echo up; while true; do sleep 1; done', 130],
    ['ubuntu', 'dash', 'echo up; exec sleep 99', 137],
  ])("in %s, %s -c '%s' ends with %d", async (image, shell, script, code) => {
    const { lab, id } = await start({ image, command: [shell, '-c', script] });
    await lab.exec(id, ['kill', '-INT', '1']);
    await lab.runtime.stopContainer(id, code === 137 ? 50 : 2000);
    expect(await lab.exit(id)).toBe(code);
  });
});
