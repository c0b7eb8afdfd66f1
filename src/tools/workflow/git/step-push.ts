import { messageOf, serverText } from '../../../base/index.ts';
import { gitText, gitTextIfAny } from '../../../platform/real/index.ts';
import type { GitCommand } from './allowed-commands.ts';
import type { Clone } from './clone.ts';
import { receivePush, type Update } from './receive-push.ts';

/** Plays `git push` to the user's repository. It never forces. Returns the lines that git would print. */
export async function stepPush(
  clone: Clone,
  { options, operands: [, ...specs] }: GitCommand,
): Promise<{ readonly lines: readonly string[]; readonly isRejected: boolean }> {
  const { git, repository } = clone;
  const all = [
    ...(specs.length > 0 || options.includes('--tags') ? specs : ['HEAD']),
    ...(await tagsOf(clone, options)),
  ];
  const lines: string[] = [];
  let isRejected = false;
  for (const spec of all) {
    const { object, ref } = await readRefspec(clone, spec.replace(/^\+/, ''));
    const name = ref.replace(/^refs\/\w+\//, '');
    const isTag = ref.startsWith('refs/tags/');
    try {
      const old = await receivePush(repository, clone, { object, ref });
      if (!isTag) await git('update-ref', `refs/remotes/origin/${name}`, object);
      const change = old ? `  ${old.slice(0, 7)}..${object.slice(0, 7)}` : `* [new ${isTag ? 'tag' : 'branch'}]`;
      if (old !== object) lines.push(` ${change.padEnd(19)} ${name} -> ${name}`);
    } catch (error) {
      const [reason, ...hints] = messageOf(error).split('\n');
      lines.push(` ! [rejected]        ${name} -> ${name} (${reason})`, ...hints.map((hint) => `hint: ${hint}`));
      if (spec.startsWith('+') || options.some((option) => /^(-f|--force)/.test(option)))
        lines.push(serverText('hint: The lab never forces a push, so that you lose no commit.'));
      isRejected = true;
    }
  }
  if (isRejected) lines.push(`error: failed to push some refs to '${repository.folder}'`);
  return { lines: lines.length === 0 ? ['Everything up-to-date'] : [`To ${repository.folder}`, ...lines], isRejected };
}

/** The tags that --tags or --follow-tags add to a push. */
async function tagsOf({ git }: Clone, options: readonly string[]): Promise<readonly string[]> {
  if (!options.includes('--tags') && !options.includes('--follow-tags')) return [];
  const filter = options.includes('--tags') ? [] : ['--merged', 'HEAD'];
  return (await gitText(git('tag', '--format=%(refname)', ...filter))).split('\n').filter(Boolean);
}

async function readRefspec({ git }: Clone, spec: string): Promise<Update> {
  const [source = '', target] = spec.split(':');
  if (source === '') throw new Error(serverText("a step in the lab can't delete a branch or a tag"));
  const object = source.startsWith('-') ? undefined : await gitTextIfAny(git('rev-parse', '--verify', source));
  if (object === undefined) throw new Error(`src refspec ${source} does not match any`);
  const own = await gitText(git('rev-parse', '--symbolic-full-name', source));
  const kind = own.startsWith('refs/tags/') ? 'refs/tags/' : 'refs/heads/';
  const ref = target === undefined ? own : target.startsWith('refs/') ? target : kind + target;
  if (ref === 'HEAD') throw new Error('You are not currently on a branch. Use: git push origin HEAD:<name-of-branch>');
  if (!/^refs\/(heads|tags)\//.test(ref) || (await git('check-ref-format', ref)).exitCode !== 0)
    throw new Error(`invalid refspec '${spec}'`);
  return { object, ref };
}
