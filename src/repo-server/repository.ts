import { existsSync } from 'node:fs';
import path from 'node:path';
import { type Disposable, sharedRepositorySetting } from '../base/index.ts';
import { CommitFiles } from './commit-files.ts';
import { git, GitObjects } from './git.ts';

/** One commit of a repository. */
export interface Commit extends Disposable {
  readonly revision: string;
  readonly subject: string;
  readonly files: CommitFiles;
}

/** Is told of files before they are read. If one of them changes later, the commit may be another. */
type DependOn = (...files: readonly string[]) => Promise<void>;

const subjectLettersMax = 100;
/** A branch, a tag or a hash, and steps back from it. git's other ways to name a commit search or read more. */
const revisionPattern = /^(?![-/])(?!.*\.\.)[\p{L}\p{N}_./+@-]+(?:[~^]\d*)*$/u;

/** Opens a commit of a repository that the user shares with the lab. Throws a sentence that says what to do. */
export async function openCommit(folder: string, target: string, dependOn: DependOn): Promise<Commit> {
  if (!revisionPattern.test(target))
    throw new Error(`targetRevision ${JSON.stringify(target)} is not a branch, a tag or the hash of a commit.`);
  const { own, common } = await findShared(folder, dependOn);
  await dependOn(path.join(own, 'HEAD'), ...['packed-refs', 'reftable'].map((name) => path.join(common, name)));
  const name = target.replace(/[~^].*/, '');
  const current = name === 'HEAD' ? await git(folder, 'symbolic-ref', 'HEAD') : undefined;
  const refs = current && 'out' in current ? [current.out] : refsCalled(name);
  await dependOn(...refs.map((ref) => path.join(common, ref)));
  const found = await git(folder, 'rev-parse', '--verify', '--quiet', `${target}^{commit}`);
  if ('failure' in found)
    throw new Error(
      target === 'HEAD' || (await isEmpty(folder))
        ? 'The repository has no commit yet. Only what is committed counts: run git add . and then git commit.'
        : `Unable to resolve '${target}' to a commit SHA. git branch and git tag list the names; HEAD is the current branch.`,
    );
  const listed = await git(folder, 'ls-tree', '-r', '-z', '--long', '--full-tree', found.out);
  if ('failure' in listed) throw new Error(`The commit ${found.out} can't be read: ${listed.failure}`);
  const objects = new GitObjects(folder);
  const [, message = ''] = String(await objects.read(found.out)).split('\n\n');
  return {
    revision: found.out,
    subject: (message.split('\n')[0] ?? '').slice(0, subjectLettersMax),
    files: new CommitFiles(listed.out, (hash) => objects.read(hash)),
    dispose: () => objects.dispose(),
  };
}

async function isEmpty(folder: string): Promise<boolean> {
  const commits = await git(folder, 'rev-parse', '--all');
  return 'out' in commits && commits.out === '';
}

const refsCalled = (name: string): readonly string[] =>
  name.startsWith('refs/') ? [name] : ['heads', 'tags', 'remotes'].map((kind) => `refs/${kind}/${name}`);

/**
 * Finds git's own folders. The repository must have the setting that shares it. No request to the cluster can write
 * that setting, and no clone brings it along. So only the person at this computer decides what the lab may read.
 */
async function findShared(folder: string, dependOn: DependOn): Promise<{ own: string; common: string }> {
  const guess = existsSync(path.join(folder, 'objects')) ? folder : path.join(folder, '.git');
  await dependOn(path.join(guess, 'config'));
  const found = await git(folder, 'rev-parse', '--absolute-git-dir', '--git-common-dir', '--show-prefix');
  if ('failure' in found)
    throw new Error(
      /^(?:not a git repository|cannot change to)/.test(found.failure)
        ? `repository not found: ${folder}. Check the path. git init makes a folder a repository.`
        : found.failure,
    );
  const [own = '', relative = '', prefix = ''] = found.out.split(/\r?\n/);
  const common = path.resolve(folder, relative);
  if (prefix !== '')
    throw new Error(
      `${folder} is a folder inside a repository. End repoURL before ${prefix.slice(0, -1)}, and begin path with it.`,
    );
  await dependOn(path.join(common, 'config'));
  const shared = await git(folder, 'config', '--local', '--type=bool', '--get', sharedRepositorySetting);
  if (!('out' in shared) || shared.out !== 'true')
    throw new Error(
      `The lab may not read ${folder} yet. To allow it, run this in that folder: git config ${sharedRepositorySetting} true`,
    );
  return { own, common };
}
