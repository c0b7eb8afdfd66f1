import path from 'node:path';
import { workflowText } from '../../../base/index.ts';
import { findGit, type Git, type GitProgram, gitText, gitTextIfAny } from '../../../platform/real/index.ts';

/** The user's repository, as it was when the run began. It plays the part of the one on GitHub. */
export interface Repository {
  readonly program: GitProgram;
  /** Git there, with the user's own settings. */
  readonly git: Git;
  readonly folder: string;
  /** `owner/name`, if its origin is on GitHub. */
  readonly nameOnGitHub: string | undefined;
  /** Undefined if no branch is checked out. */
  readonly branch: string | undefined;
  readonly commit: string;
  readonly message: string;
  /** The files whose state is not committed. */
  readonly uncommitted: readonly string[];
}

const outputBytesMax = 32 * 1024 * 1024;

/** Reads the repository whose top is this folder. Rejects with what the user has to do first. */
export async function openRepository(
  folder: string,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<Repository> {
  // Only these two of the user's variables for git count: they say where the settings and git's own parts are.
  const variables = {
    GIT_CONFIG_GLOBAL: environment['GIT_CONFIG_GLOBAL'],
    GIT_EXEC_PATH: environment['GIT_EXEC_PATH'],
  };
  const program = await findGit({ environment, variables, outputBytesMax });
  if (program === undefined)
    throw new Error(
      workflowText(
        'Git is not installed, or not on the PATH. Install it from https://git-scm.com/downloads, and restart VS Code.',
      ),
    );
  // A repository further up is not this project's. It may be the user's whole home.
  const git = program.at(folder, { GIT_CEILING_DIRECTORIES: path.dirname(folder) });
  const top = await git('rev-parse', '--show-toplevel');
  if (top.exitCode !== 0 && !top.errors.includes('not a git repository')) throw new Error(top.errors.trim());
  const commit = await gitTextIfAny(git('rev-parse', '--verify', 'HEAD'));
  if (commit === undefined)
    throw new Error(
      top.exitCode === 0
        ? workflowText('{0} has no commit yet. Run: git add . and git commit -m "First version"', folder)
        : workflowText(
            '{0} is not a git repository. Run: git init, then git add . and git commit -m "First version"',
            folder,
          ),
    );
  const [origin, branch, message, status] = await Promise.all([
    gitTextIfAny(git('config', 'remote.origin.url')),
    gitTextIfAny(git('symbolic-ref', 'HEAD')),
    gitText(git('log', '-1', '--no-show-signature', '--format=%B')),
    gitText(git('status', '--porcelain', '-z', '--no-renames')),
  ]);
  return {
    program,
    git,
    folder,
    nameOnGitHub: /github\.com[:/]([\w-]+\/\w[\w.-]*?)(\.git)?\/?$/.exec(origin ?? '')?.[1],
    branch: branch?.replace('refs/heads/', ''),
    commit,
    message: message.trim(),
    uncommitted: status.split('\0').flatMap((line) => line.slice(3) || []),
  };
}
