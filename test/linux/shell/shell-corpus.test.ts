// @module-tag core
// Scripts with what real shells made of them. To add one, write it into testdata/shell-corpus.txt, and record on a Linux
// with dash, bash and busybox: RECORD=1 npx vitest run test/linux/shell/shell-corpus.test.ts
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createSimulatedLab } from '../../nodes/containers/lab.ts';
import {
  type Exchange,
  isRecording,
  play,
  readTranscript,
  transcriptText,
  writeTranscript,
} from '../../nodes/containers/transcript.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const shells = ['dash', 'bash', 'ash'];

/** A script that ends with a comment such as `# bash ash` is only for these shells. */
const shellsOf = (script: string) => / # ((?:[db]?ash ?)+)$/.exec(script)?.[1]?.split(' ') ?? shells;

/** The words of errors change between versions, so only scripts with 2>&1 compare them. */
const outcome = (stdout: string, stderr: string, code: number | null) =>
  `${JSON.stringify(stdout)}${code === 0 ? '' : ` exit ${code}`}${stderr === '' ? '' : ' complains'}`;

const asLines = (outcomes: readonly (readonly [shell: string, text: string])[]) =>
  [...new Set(outcomes.map(([, text]) => text))]
    .map((text) => `${outcomes.flatMap(([shell, own]) => (own === text ? [shell] : [])).join(' ')}: ${text}\n`)
    .join('');

async function record(): Promise<void> {
  const applets = temporaryFolder();
  execFileSync('/bin/busybox', ['--install', '-s', applets]);
  const run = (shell: string, script: string) => {
    const env = { PATH: shell === 'ash' ? applets : '/usr/bin:/bin', HOME: '/root', LC_ALL: 'C.UTF-8', TZ: 'UTC' };
    const options = { cwd: mkdtempSync(join(applets, 'run-')), env, encoding: 'utf8', timeout: 5000 } as const;
    // With a socket as its input, bash would read .bashrc.
    const { stdout, stderr, status } = spawnSync(shell, ['-c', script, 'sh'], {
      ...options,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    return [shell, outcome(stdout, stderr, status)] as const;
  };
  writeTranscript(
    'linux/shell/testdata/shell-corpus.txt',
    await play('linux/shell/testdata/shell-corpus.txt', (script) =>
      asLines(shellsOf(script).map((shell) => run(shell, script))),
    ),
  );
}

it('runs scripts as dash, bash and busybox do, except for the known differences', { timeout: 120_000 }, async () => {
  if (isRecording) await record();
  const lab = createSimulatedLab();
  const run = async (shell: string, script: string) => {
    const { id, sandbox } = await lab.run({
      image: shell === 'ash' ? 'busybox' : script.startsWith('ps ') ? 'ubuntu' : 'debian', // debian has no procps
      stdin: true,
      workingDir: '/srv',
    });
    let text: string | undefined;
    void lab.exec(id, [shell === 'bash' ? 'bash' : 'sh', '-c', script, 'sh']).then(({ stdout, stderr, code }) => {
      text = outcome(stdout, stderr, code);
    });
    while (text === undefined) await lab.clock.advance(10);
    await lab.runtime.removePodSandbox(sandbox.id);
    return text;
  };
  const corpus = readTranscript('linux/shell/testdata/shell-corpus.txt');
  const differences: Exchange[] = [];
  for (const { script, answer } of corpus) {
    const others: [string, string][] = [];
    for (const shell of shellsOf(script)) {
      const real = new RegExp(`^[a-z ]*\\b${shell}\\b[a-z ]*: (.*)`, 'm').exec(answer)?.[1];
      const ours = await run(shell, script);
      if (ours !== real) others.push([shell, `${real}\n  but the lab: ${ours}`]);
    }
    if (others.length > 0) differences.push({ script, answer: asLines(others) });
  }
  if (process.env.UPDATE === '1') writeTranscript('linux/shell/testdata/shell-differences.txt', differences);
  expect(corpus.length).toBeGreaterThanOrEqual(300);
  expect(transcriptText(differences)).toBe(
    transcriptText(readTranscript('linux/shell/testdata/shell-differences.txt')),
  );
});
