import path from 'node:path';
import { type Git, textIfAny, textOf } from './git-program.ts';
import type { Repository } from './repository.ts';

/** One branch or tag that a step pushes. */
export interface Update {
  /** The name of an object in the step's clone. */
  readonly object: string;
  /** Such as refs/heads/main. */
  readonly ref: string;
}

/** Files that make git, VS Code or GitHub run something later. */
const startsPrograms = /^(\.github\/workflows|\.vscode|\.githooks|\.husky)(\/|$)|(^|\/)\.git(attributes|modules)$/i;

/**
 * Takes a push from a step's clone into the user's repository. A branch only moves forward. If it is checked out, the
 * files follow, and git refuses if that would touch work that is not committed. Resolves with the object that the ref
 * had before. Rejects with git's short reason in the first line, and a way out in the others.
 */
export async function receivePush(
  repository: Repository,
  clone: { readonly git: Git; readonly gitFolder: string },
  { object, ref }: Update,
): Promise<string | undefined> {
  const { git } = repository;
  const old = await textIfAny(git('rev-parse', '--verify', ref));
  if (old === object) return old;
  if (old !== undefined && ref.startsWith('refs/tags/')) throw new Error('already exists');
  // The clone shares the repository's objects, so it also knows commits that the user has made since.
  if (old !== undefined && (await clone.git('merge-base', '--is-ancestor', old, object)).exitCode !== 0)
    throw new Error(
      "fetch first\nThe branch has commits that this job does not have. Run the workflow again, or use 'git pull --rebase' in the step.",
    );
  const changed = await textOf(
    clone.git('diff', '--name-only', '-z', '--no-renames', old ?? repository.commit, object),
  );
  const guarded = await guardedPaths(repository);
  const refused = changed
    .split('\0')
    .find((file) => startsPrograms.test(file) || guarded.some((start) => `${file.toLowerCase()}/`.startsWith(start)));
  if (refused !== undefined)
    throw new Error(
      `refusing to let a workflow change ${refused}\nSuch a file can start programs on your computer. Change it yourself.`,
    );
  await textOf(clone.git('update-ref', 'refs/pushed', object));
  const fetch = (to: string) => git('fetch', '--quiet', '--no-tags', clone.gitFolder, `refs/pushed${to}`);
  if ((await textIfAny(git('symbolic-ref', 'HEAD'))) !== ref) return textOf(fetch(`:${ref}`)).then(() => old);
  await textOf(fetch(''));
  const plain = ['--no-squash', '--no-autostash', '--no-verify-signatures', '--no-overwrite-ignore'];
  const { exitCode, errors } = await git('merge', '--ff-only', ...plain, object);
  if (exitCode === 0) return old;
  const files = errors.match(/(?<=^\t).+/gm)?.join(', ');
  throw new Error(
    files === undefined
      ? `your folder can't follow\n${errors.trim()}`
      : `your folder has work that is not committed\nThe push would overwrite ${files}. Commit or undo your change, and run the workflow again.`,
  );
}

/** The hooks, included settings and filter programs that the user's git finds among the repository's files. */
async function guardedPaths({ git, folder }: Repository): Promise<readonly string[]> {
  const names = '^(core\\.(hookspath|fsmonitor)|include(if\\..*)?\\.path|filter\\..*\\.(clean|smudge|process))$';
  const settings = (await textIfAny(git('config', '-z', '--get-regexp', names))) ?? '';
  return settings
    .split('\0')
    .flatMap((setting) => {
      const [name = '', value = ''] = setting.split('\n');
      const base = name.startsWith('include') ? path.join(folder, '.git') : folder;
      return [value, ...value.split(/[\s"']+/)].filter(Boolean).map((word) => path.resolve(base, word));
    })
    .map((file) => `${path.relative(folder, file).replaceAll('\\', '/').toLowerCase()}/`);
}
