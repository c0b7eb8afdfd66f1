// Command lines in the style of tutorials, in the lab's terminal and in bash with the real kubectl, jq and GNU's commands.
// It needs Linux with kubectl 1.34 or later, jq, envsubst and column on the PATH.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { needs } from '../support/needs.ts';
import { buildParts } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { findRecentKubectl } from '../tools/kubectl/kubectl.ts';
import { type LongLab, startLab } from './lab.ts';

const kubectl = findRecentKubectl();
const hasRealTools =
  process.platform === 'linux' &&
  kubectl !== undefined &&
  spawnSync('bash', ['-c', 'type jq envsubst column']).status === 0;
const bin = temporaryFolder();
if (hasRealTools) symlinkSync(kubectl.path, path.join(bin, 'kubectl'));

/** Empty lines separate the scripts. The first one sets the lab up; each other one leaves it as it was. */
const [setUp = '', ...scripts] = readFileSync(
  path.join(import.meta.dirname, 'testdata', 'tutorial-lines.sh'),
  'utf8',
).split('\n\n');

const needsRealTools = needs(hasRealTools, 'Linux, kubectl 1.34 or later, jq, envsubst and column');

describe("the lab's terminal answers as bash with the real tools", needsRealTools, () => {
  let lab: LongLab;

  function run(command: readonly string[], script: string) {
    const { kubeconfig, folder } = lab;
    const [program = '', ...args] = command;
    const { stdout, stderr, status } = spawnSync(program, [...args, '-c', `shopt -s expand_aliases\n${script}`], {
      cwd: mkdtempSync(path.join(folder, 'run-')),
      env: {
        PATH: `${bin}:${process.env['PATH']}`,
        HOME: folder,
        LC_ALL: 'C.UTF-8',
        KUBECONFIG: kubeconfig,
        DRYDOCK_KUBECONFIG: kubeconfig,
        DRYDOCK_LAB: path.join(folder, 'data'),
      },
      stdio: ['ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
      timeout: 120_000,
    });
    return { stdout, stderr, status };
  }

  beforeAll(async () => {
    lab = await startLab();
    await buildParts(['shell', 'jq'], path.dirname(lab.program.cliPath));
    expect(run(['bash', '-e'], setUp)).toMatchObject({ stderr: '', status: 0 });
  });

  it.each(scripts)('%s', (script) => {
    const real = run(['bash'], script);
    expect(real.stdout + real.stderr).not.toBe('');
    expect(run([process.execPath, lab.program.cliPath, 'shell'], script)).toEqual(real);
  });
});
