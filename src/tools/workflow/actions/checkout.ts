import { workflowText } from '../../../base/index.ts';
import { gitText, gitTextIfAny } from '../../../platform/real/index.ts';
import { resolveIn } from '../container/paths.ts';
import { Clone } from '../git/clone.ts';
import type { Action } from './action.ts';

const shownFilesMax = 5;

/** actions/checkout: what is committed in the user's repository, with all its history. */
export const checkout: Action = {
  inputs: 'repository ref path token ssh-key persist-credentials fetch-depth fetch-tags clean show-progress',
  async run({ run, container, git, log }, input) {
    const { repository } = run;
    const { github } = run.contexts;
    if (![github.repository, ''].includes(input('repository')))
      throw new Error(
        workflowText(
          "The lab can't check out {0}: it knows only your own folder. Keep those files in this repository.",
          input('repository'),
        ),
      );
    if (repository instanceof Error) throw repository;
    const clone = await Clone.create(repository, container, resolveIn(github.workspace, input('path')));
    git.clones.push(clone);
    const ref = input('ref').replace(/^refs\/heads\//, '');
    const commitOf = (name: string) =>
      gitTextIfAny(clone.git('rev-parse', '--verify', '--end-of-options', `${name}^{commit}`));
    const ofBranch = ref === '' ? undefined : await commitOf(`refs/remotes/origin/${ref}`);
    const commit = ref === '' ? repository.commit : (ofBranch ?? (await commitOf(ref)));
    if (commit === undefined) throw new Error(`A branch or tag with the name '${ref}' could not be found`);
    const branch = ref === '' ? repository.branch : ofBranch && ref;
    await gitText(clone.git('checkout', '--quiet', '--force', ...(branch ? ['-B', branch] : ['--detach']), commit));
    if (branch) await clone.git('branch', `--set-upstream-to=origin/${branch}`);
    await clone.writeContainer(run.machine.clock.nowMs());
    log.say(`Checked out ${await gitText(clone.git('log', '-1', '--format=%h (%s)'))}${branch ? ` of ${branch}` : ''}`);
    log.outputs.set('commit', commit).set('ref', input('ref'));
    const { uncommitted } = repository;
    const shown = uncommitted.slice(0, shownFilesMax).join(', ') + (uncommitted.length > shownFilesMax ? ', …' : '');
    if (uncommitted.length > 0)
      log.annotate(
        'warning',
        workflowText('A job gets only what is committed. Your changes in these files are not: {0}', shown),
      );
  },
};
