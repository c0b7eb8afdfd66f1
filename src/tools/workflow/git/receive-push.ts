import { serverText } from '../../../base/index.ts';
import { type Git, gitText, gitTextIfAny } from '../../../platform/real/index.ts';
import { findGuarded } from './guarded-files.ts';
import type { Repository } from './repository.ts';

/** One branch or tag that a step pushes. */
export interface Update {
  /** The name of an object in the step's clone. */
  readonly object: string;
  /** Such as refs/heads/main. */
  readonly ref: string;
}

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
  const old = await gitTextIfAny(git('show-ref', '--verify', '--hash', ref));
  if (old === object) return old;
  if (old !== undefined && ref.startsWith('refs/tags/')) throw new Error('already exists');
  const commit = await gitText(clone.git('rev-parse', '--verify', `${object}^{commit}`));
  if (old === undefined) await checkNewName(git, ref.replace(/^refs\/\w+\//, ''), commit);
  if (old !== undefined && (await clone.git('merge-base', '--is-ancestor', old, object)).exitCode !== 0)
    throw new Error(
      serverText(
        "fetch first\nThe branch has commits that this job does not have. Run the workflow again, or use 'git pull --rebase' in the step.",
      ),
    );
  const changed = await changedFiles(clone.git, old ?? repository.commit, commit);
  const existing = await gitText(clone.git('ls-tree', '-r', '--name-only', '-z', commit));
  const refused = await findGuarded(repository, changed, existing.split('\0'));
  if (refused !== undefined)
    throw new Error(
      serverText(
        'refusing to let a workflow change {0}\nSuch a file can start programs on your computer. Change it yourself.',
        refused,
      ),
    );
  await gitText(clone.git('update-ref', 'refs/pushed', object));
  const fetch = (to: string) => git('fetch', '--quiet', '--no-tags', clone.gitFolder, `refs/pushed${to}`);
  if ((await gitTextIfAny(git('symbolic-ref', 'HEAD'))) !== ref) return gitText(fetch(`:${ref}`)).then(() => old);
  await gitText(fetch(''));
  const plain = ['--no-squash', '--no-autostash', '--no-verify-signatures', '--no-overwrite-ignore'];
  const { exitCode, errors } = await git('merge', '--ff-only', ...plain, object);
  if (exitCode === 0) return old;
  const files = errors.match(/(?<=^\t).+/gm)?.join(', ');
  throw new Error(
    files === undefined
      ? `your folder can't follow\n${errors.trim()}`
      : serverText(
          'your folder has work that is not committed\nThe push would overwrite {0}. Commit or undo your change, and run the workflow again.',
          files,
        ),
  );
}

/** A tag `main` would hide the branch, and a tag `abc1234` that commit. Only the commit itself may be called so. */
async function checkNewName(git: Git, name: string, commit: string): Promise<void> {
  const meant = await gitTextIfAny(git('rev-parse', '--verify', '--end-of-options', `${name}^{commit}`));
  if (meant !== undefined && !(meant === commit && commit.startsWith(name)))
    throw new Error(
      serverText('the name is taken\nIn your repository, {0} already means something else. Choose another name.', name),
    );
}

/** What differs between the two ends, and what each commit between them changes: the user may check out any of them. */
async function changedFiles(git: Git, from: string, to: string): Promise<readonly string[]> {
  const names = ['--name-only', '-z', '--no-renames'];
  const atEnds = await gitText(git('diff', ...names, from, to, '--'));
  // With -c, a merge counts for the files that it has from none of its parents.
  const between = await gitText(git('log', '--format=', '-c', '--root', ...names, `${from}..${to}`, '--'));
  return [...new Set(`${atEnds}\0${between}`.split('\0'))].filter(Boolean);
}
