// @module-tag fixed-ports
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { TerminalProcess } from '../../scripts/bench/terminal-process.ts';
import { root } from '../../scripts/root.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { sampleOf } from './sample.ts';

/** What a reader types when a command shows this text. */
const replies: readonly (readonly [command: RegExp, shown: string, keys: string])[] = [
  [/^docker login/, 'Password:', 'made-up\r'],
  [/ -it /, 'try pressing enter', 'exit\r'],
  [/^(?:drydock )?ssh \S+\s*(?:#|$)/, 'root@', 'exit\r'],
];
/** What the reader of a page has done before its first command. */
const preparations: Readonly<Record<string, readonly string[]>> = {
  'add-ons.md': ['kubectl create namespace metallb-system'],
  'asking-for-help.md': [
    'kubectl create deployment web --image=nginx',
    'kubectl set env deploy/web A=apple B=banana C=cherry D=grape E=lemon',
  ],
};
const neverEnds = /^etcdctl watch|^kubectl .*proxy$/;

/**
 * The commands of a page, with their heredocs.
 * Blocks for those who develop Drydock, or that need the reader's own project or server, are left out.
 */
function commandsOf(page: string): string[] {
  const blocks = [...fs.readFileSync(path.join(root, page), 'utf8').matchAll(/^```(?:sh|bash)\n([\s\S]*?)^```/gm)];
  return blocks
    .map(([, block = '']) => block)
    .filter((block) => !/^(?:\w+=\S+ )*(?:npm|npx|node|drydock run) | go test |\/\/\S*example\.com/m.test(block))
    .flatMap((block) => block.match(/^[^#\n].*<<'?(\w+)'?\n[\s\S]*?^\1$|^[^#\n](?:.*\\\n)*.*/gm) ?? []);
}

/** The files that the pages speak of. */
function fillWorkspace(folder: string) {
  fs.cpSync(path.join(root, 'test', 'examples'), folder, { recursive: true });
  fs.cpSync(path.join(root, 'lessons', 'docker-build', 'files'), folder, { recursive: true });
  const gitops = fs.readFileSync(path.join(root, 'docs', 'fidelity', 'gitops.md'), 'utf8');
  const [, application = ''] = /```yaml\n([\s\S]*?)```/.exec(gitops) ?? [];
  fs.writeFileSync(path.join(folder, 'application.yaml'), application.replace('~/shop', JSON.stringify(folder)));
  execFileSync('git', ['init', '-q', folder]);
}

describe("Every command of the docs runs in the lab's terminal as it is written", async () => {
  const program = await buildProgram();
  const pages = fs
    .globSync(['README*.md', 'docs/**/*.md'], { cwd: root })
    .filter((page) => commandsOf(page).length > 0);

  it('finds the pages', () => expect(pages).toEqual(expect.arrayContaining([path.join('docs', 'terminal.md')])));

  it.each(sampleOf('pages', pages, 3))('%s', { timeout: 300_000 }, async (page) => {
    const folder = temporaryFolder();
    const [labFolder, workspace] = [path.join(folder, 'lab'), path.join(folder, 'work')];
    fillWorkspace(workspace);
    const cluster = await spawnLab(program, folder, ['--data-dir', labFolder]);
    const settings = { labFolder, ownFolder: path.join(folder, 'own'), language: 'en' } as const;
    const place = { workspaceFolders: [workspace], kubeconfig: cluster.kubeconfig };
    const env = { PATH: process.env['PATH'], HOME: folder };
    const terminal = new TerminalProcess(program.cliPath, { settings, place, isTrusted: true }, env);
    terminal.on('edit', ({ id }) => terminal.send({ type: 'edited', id }));
    try {
      await terminal.next('prompt');
      for (const command of preparations[path.basename(page)] ?? []) await terminal.run(command);
      for (const command of commandsOf(page)) {
        if (command.startsWith('kubectl top'))
          await expect
            .poll(() => terminal.run(command), { timeout: 60_000, interval: 1000 })
            .not.toContain('not available yet');
        const result = terminal.run(command);
        await terminal.next('started');
        const [, shown, keys = ''] = replies.find(([pattern]) => pattern.test(command)) ?? [];
        if (shown !== undefined) void terminal.shows(shown).then(() => sleep(500).then(() => terminal.type(keys)));
        if (neverEnds.test(command)) await sleep(2000).then(() => terminal.type('\x03'));
        const failure = neverEnds.test(command) ? /^(?![\s\S]*\[130\]$)/ : /\[\d+\]$/;
        expect.soft(await result, command).not.toMatch(failure);
        await sleep(3000); // a reader's pace
      }
    } finally {
      await Promise.all([terminal.close(), cluster.stop()]);
    }
  });
});
