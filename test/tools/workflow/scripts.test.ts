// @module-tag also-long
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { addRuntime } from '../../../scripts/lesson/runtimes.ts';
import { root } from '../../../scripts/root.ts';
import { writeTerminalFiles } from '../../../src/editor/extension/views/terminal/terminal-files.ts';
import { needsGnuTools } from '../docker/play-docker.ts';
import { type LabProcess, spawnLab } from '../../support/spawned-lab.ts';
import { formatTranscript, parseTranscript, runCommand } from '../kubectl/transcript.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const here = path.join(root, 'test', 'tools', 'workflow');

/** The user of these scripts has no settings for git, and so no name. */
const start = `commit() { git add . && git -c user.name=Me -c user.email=me@example.com commit -qm "$1"; }\n`;

/** It appears unless the tests run on the Node.js of node:lts. */
const otherNode = /^.*Node\.js \S+ runs instead of .*\n/gm;

// Each script begins in a new copy of the example, in a terminal of Drydock. UPDATE=1 rewrites the scripts.
describe('drydock workflow run', needsGnuTools, () => {
  const home = temporaryFolder();
  let program: Program;
  let cluster: LabProcess;
  beforeAll(async () => {
    program = await buildProgram();
    if (process.env['LONG'] === '1') await addRuntime(program, 'python');
    cluster = await spawnLab(program, home, ['--nodes', '1']);
    await writeTerminalFiles(path.join(root, 'media', 'terminal'), path.join(home, 'bin'));
  });
  afterAll(() => cluster.stop());

  for (const name of readdirSync(path.join(here, 'testdata'))) {
    it(name, { timeout: 180_000 }, async ({ skip }) => {
      skip(name.startsWith('slow-') && process.env['LONG'] !== '1', 'it is slow, so npm run test:long plays it');
      const file = path.join(here, 'testdata', name);
      const { comment, exchanges } = parseTranscript(readFileSync(file, 'utf8'));
      const own = path.join(home, path.basename(name, '.txt'));
      const cwd = path.join(own, 'shop');
      cpSync(path.join(here, 'example'), cwd, { recursive: true });
      mkdirSync(path.join(own, 'tmp'));
      const env = {
        PATH: `${home}/bin:${process.env['PATH']}`,
        HOME: home,
        TMPDIR: path.join(own, 'tmp'),
        GIT_CONFIG_NOSYSTEM: '1',
        DRYDOCK_KUBECONFIG: cluster.kubeconfig,
        DRYDOCK_NODE: process.execPath,
        DRYDOCK_PROGRAMS: path.dirname(program.cliPath),
      };
      const played = [];
      for (const exchange of exchanges) {
        const output = await runCommand(start + exchange.command, { cwd, env });
        played.push({ ...exchange, output: withoutChance(output.replaceAll(own, '~').replace(otherNode, '')) });
      }
      if (process.env['UPDATE'] === '1') writeFileSync(file, formatTranscript(comment, played));
      else expect(formatTranscript('', played)).toBe(formatTranscript('', exchanges));
      expect(readdirSync(env.TMPDIR)).toEqual([]);
    });
  }
});

/** Leaves out times and hashes, and the lines that depend on which images the lab has already. */
function withoutChance(text: string): string {
  return text
    .replace(/ \(\d+\.\ds\)$/gm, '')
    .replace(/^ +(Pulling |Sending build|--->|[0-9a-f]{12}: |Digest: |Status: |\S+: Pulling from ).*\n/gm, '')
    .replace(/\b([0-9a-f]{7}|[0-9a-f]{12}|[0-9a-f]{40}|[0-9a-f]{64})\b/g, '<hash>')
    .replace(/ size: \d+| +$/gm, '');
}
