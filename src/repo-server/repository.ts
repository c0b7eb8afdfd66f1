import { existsSync, realpathSync } from 'node:fs';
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
  const revision = await findCommit(folder, name, target.slice(name.length));
  if (revision === undefined)
    throw new Error(
      target === 'HEAD' || (await isEmpty(folder))
        ? 'The repository has no commit yet. Only what is committed counts: run git add . and then git commit.'
        : `Unable to resolve '${target}' to a commit SHA. git branch and git tag list the names; HEAD is the current branch.`,
    );
  const listed = await git(folder, 'ls-tree', '-r', '-z', '--long', '--full-tree', revision);
  if ('failure' in listed) throw new Error(`The commit ${revision} can't be read: ${listed.failure}`);
  const objects = new GitObjects(folder);
  const [, message = ''] = String(await objects.read(revision)).split('\n\n');
  return {
    revision,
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
  /^refs\/(?:heads|tags|remotes)\//.test(name)
    ? [name]
    : ['heads', 'tags', 'remotes'].map((kind) => `refs/${kind}/${name}`);

/** Left to itself, git would take a tag before a branch of the same name, and would also find the stash. */
async function findCommit(folder: string, name: string, stepsBack: string): Promise<string | undefined> {
  const refs = /^(?:HEAD|[\da-f]{40})$/.test(name) ? [] : refsCalled(name);
  for (const each of [...refs, ...(/^(?:HEAD|@|[\da-fA-F]+)$/.test(name) ? [name] : [])]) {
    const found = await git(folder, 'rev-parse', '--verify', '--quiet', `${each}${stepsBack}^{commit}`);
    if ('out' in found) return found.out;
  }
  return undefined;
}

/** The working tree that has this folder among its files. No commit can write into a folder called `.git`. */
function treeAround(folder: string): string | undefined {
  const parent = path.dirname(folder);
  if (parent === folder || path.basename(folder) === '.git') return undefined;
  return existsSync(path.join(parent, '.git')) ? parent : treeAround(parent);
}

/**
 * Finds git's own folders. The repository must have the setting that shares it. No request to the cluster can write
 * that setting, and it does not count in a folder that a clone could have brought along.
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
  const tree = treeAround(realpathSync.native(own)) ?? treeAround(realpathSync.native(common));
  if (tree !== undefined)
    throw new Error(
      `${folder} is among the files of the repository ${tree}, so a clone could have brought it along. If it is yours, move it out of that folder.`,
    );
  await dependOn(path.join(common, 'config'));
  const shared = await git(folder, 'config', '--local', '--type=bool', '--get', sharedRepositorySetting);
  if (!('out' in shared) || shared.out !== 'true')
    throw new Error(
      `The lab may not read ${folder} yet. To allow it, run this in that folder: git config ${sharedRepositorySetting} true`,
    );
  return { own, common };
}
