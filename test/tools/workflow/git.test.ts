import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { JobContainer } from '../../../src/tools/workflow/container/job-container.ts';
import { Clone } from '../../../src/tools/workflow/git/clone.ts';
import { openRepository } from '../../../src/tools/workflow/git/repository.ts';
import { stepPush } from '../../../src/tools/workflow/git/step-push.ts';
import { RunLog } from '../../../src/tools/workflow/run/run-log.ts';
import { createRepository } from '../../add-ons/argo-cd/repo-server/repository.ts';

/** A job's clone of a folder, which is also the user's home. */
async function startJob(folder: string, meanwhile?: () => void) {
  const repository = await openRepository(folder, { PATH: process.env['PATH'], HOME: folder });
  meanwhile?.();
  const clone = await Clone.create(repository, {} as JobContainer, '/work');
  onTestFinished(() => clone.dispose());
  const git = (...words: string[]) => clone.git('-c', 'user.name=Bot', '-c', 'user.email=bot@example.com', ...words);
  const reset = () => git('reset', '--hard', repository.commit);
  const commit = async (name: string) => {
    const file = path.join(clone.gitFolder, '..', 'files', name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, 'theirs');
    await git('add', '--all');
    await git('commit', '--message', name);
  };
  /** The reason of the refusal, or `pushed`. */
  const push = async (spec = 'HEAD') => {
    const { lines, isRejected } = await stepPush(clone, { name: 'push', options: [], operands: ['origin', spec] });
    return isRejected ? /\((.*)\)/.exec(lines.join('\n'))?.[1] : 'pushed';
  };
  expect((await reset()).errors).toBe('');
  return { git, reset, commit, push };
}

const refusal = (file: string) => `refusing to let a workflow change ${file}`;

describe("a step's git", { timeout: 60_000 }, () => {
  it('pushes no file that git or VS Code would start, by whatever name they find it', async () => {
    const user = createRepository();
    const link = (name: string, target: string) => symlinkSync(target, path.join(user.folder, name));
    mkdirSync(path.join(user.folder, '.git/hooks'));
    link('.git/hooks/pre-commit', '../../between');
    link('between', 'scripts/pre-commit');
    link('.vscode', 'editor');
    user.commit('One', { 'fixture/HEAD': 'x', 'settings/git': '[include]\npath = more' });
    user.write('mirror.git/HEAD', 'x');
    user.git('config', 'core.hooksPath', '~/myhooks');
    user.git('config', 'include.path', '../settings/git');
    const job = await startJob(user.folder);
    const embedded = ['docs/HEAD', 'fixture/config', 'mirror.git/hooks/update'];
    const named = ['scripts/pre-commit', 'between', 'myhooks/pre-push', 'settings/more', 'editor/tasks.json'];
    for (const file of [...embedded, ...named, 'a/.v\u017fcode/tasks.json', 'VSCODE~1/tasks.json']) {
      await job.commit(file);
      expect.soft(await job.push()).toBe(refusal(file));
      await job.reset();
    }
    await job.commit('scripts/other');
    expect(await job.push()).toBe('pushed');
  });

  it("answers for each of its commits, but not for the user's that it merges", async () => {
    const user = createRepository();
    user.commit('One', { a: '' });
    const job = await startJob(user.folder);
    await job.commit('.VSCode/tasks.json');
    await job.git('revert', '--no-edit', 'HEAD');
    for (const spec of ['HEAD', 'HEAD:refs/tags/v1']) expect(await job.push(spec)).toBe(refusal('.VSCode/tasks.json'));
    await job.reset();
    await job.commit('b');
    user.commit('Two', { '.vscode/tasks.json': '' });
    expect(await job.push()).toBe('fetch first');
    await job.git('pull', '--no-rebase');
    expect(await job.push()).toBe('pushed');
  });

  it('gives no name a second meaning', async () => {
    const user = createRepository();
    user.commit('One', { a: '' });
    user.git('tag', 'v1');
    const job = await startJob(user.folder);
    await job.commit('b');
    for (const ref of ['tags/main', 'heads/v1', 'tags/HEAD', `tags/${user.git('rev-parse', '--short', 'HEAD')}`])
      expect(await job.push(`HEAD:refs/${ref}`)).toBe('the name is taken');
    expect(await job.push(`HEAD~:refs/tags/${user.git('rev-parse', '--short', 'HEAD')}`)).toBe('pushed');
  });

  it("reads only branches, tags and the run's commit", async () => {
    const user = createRepository();
    user.commit('One', { a: '' });
    user.write('a', 'private');
    const stash = user.git('stash', 'create');
    user.git('update-ref', 'refs/stash', stash);
    rmSync(path.join(user.folder, 'a'));
    const job = await startJob(user.folder, () => user.git('commit', '--amend', '--message', 'Other'));
    for (const spec of ['refs/stash', 'stash', '+refs/*:refs/all/*', stash]) await job.git('fetch', 'origin', spec);
    expect((await job.git('show', stash)).errors).toMatch(/bad object/);
    expect(await job.git('fetch', '--quiet', 'origin', 'main')).toMatchObject({ exitCode: 0, errors: '' });
  });
});

it('masks a secret in base64, wherever it begins', () => {
  const log = new RunLog(() => undefined);
  const masked = (text: string) => log.mask(Buffer.from(text).toString('base64').replace(/.{76}/g, '$&\n'));
  const long = 'a long secret, '.repeat(5).trim();
  for (const secret of ['비밀-password', long, 'x']) log.hide(secret);
  expect(['비밀-password', '비밀-password\n', `${long}\n`].map(masked)).toEqual(['***', '***', '***\n***']);
  for (const user of ['a:', 'ab:', 'abc:']) expect(masked(`${user}비밀-password!`)).toMatch(/^.{3,6}\*\*\*.{1,5}$/);
  expect(log.mask('Deploy')).toBe('Deploy');
});
