import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import * as vscode from 'vscode';
import type { Application } from '../../../kubernetes/api/index.ts';
import { sharedRepositorySetting } from '../../../base/index.ts';
import { unsharedFolderOf } from '../../../why/index.ts';
import type { Commands } from '../command-ids.ts';
import type { ClusterSession } from '../cluster/connection/session.ts';
import type { Parts } from '../parts.ts';
import { agrees, ask } from '../ui/ask.ts';
import { firstTextColumn } from '../ui/editor-column.ts';
import { t } from '../ui/l10n.ts';
import type { Texts } from '../ui/read-only-texts.ts';
import { diffTexts } from '../views/argo-cd/application-diff.ts';
import { patchApplication, startSync } from '../views/argo-cd/start-sync.ts';
import { showInformation } from '../ui/notifications.ts';
import { requireTrust } from '../ui/require-trust.ts';

/** The commands for Argo CD's Applications. They write what Argo CD's own page writes, so they work with it, too. */
export function applicationCommands({ context, texts, withObject }: Parts) {
  const command =
    (run: (session: ClusterSession, application: Application) => Promise<unknown>) => (args: readonly unknown[]) =>
      withObject(
        args,
        async (session, ref) => void (await run(session, (await session.get(ref)) as Application)),
        'Application',
      );
  return {
    'drydock.syncApplication': command(sync),
    'drydock.diffApplication': command((session, application) => showDiff(texts, session, application)),
    'drydock.shareRepository': command((_, application) => share(application, context.extensionPath)),
  } satisfies Partial<Commands>;
}

async function sync(session: ClusterSession, application: Application): Promise<void> {
  const { operation, status } = application;
  const leftOver = (status?.resources ?? []).filter((each) => each.requiresPruning);
  if (operation !== undefined) {
    const question = { message: t('A sync is under way.'), detail: status?.operationState?.message ?? '' };
    if (await agrees({ ...question, yes: t('Terminate it') }))
      await patchApplication(session, application, { operation: null });
    return;
  }
  const [prune, keep] = [t('Sync and delete them'), t('Sync and keep them')];
  const detail = leftOver.map(({ kind, name }) => `${kind} ${name}`).join('\n');
  const question = { message: t('Some objects are no longer in Git.'), detail, choices: [prune, keep] };
  const answer = leftOver.length === 0 ? keep : await ask(question);
  if (answer !== undefined) await startSync(session, application, answer === prune ? { prune: true } : {});
}

async function showDiff(texts: Texts, session: ClusterSession, application: Application): Promise<unknown> {
  const { name } = application.metadata;
  const { live, desired } = diffTexts(application, t);
  if (application.status?.sync?.status !== 'OutOfSync')
    return void showInformation(t('{0} has no differences to show.', name));
  const sides = [
    texts.show(`${name} (${t('in the cluster')}).yaml`, live, session),
    texts.show(`${name} (Git).yaml`, desired, session),
  ];
  const title = t('{0}: in the cluster ↔ in Git', name);
  return vscode.commands.executeCommand('vscode.diff', ...sides, title, {
    preview: true,
    viewColumn: firstTextColumn(),
  });
}

/** The folder's name comes from the cluster, so the user sees it first. Windows looks for git in ownFolder, too. */
async function share(application: Application, ownFolder: string): Promise<void> {
  const folder = unsharedFolderOf(application);
  if (folder === undefined || !/^(?:[a-z]:\\|\/(?![\\/]))/i.test(folder)) return;
  requireTrust();
  const words = ['config', '--local', sharedRepositorySetting, 'true'];
  const isAllowed = await agrees({
    message: t('May the lab read the repository {0}?', folder),
    detail: t('Applications can then read all its commits, and apply them. This runs: {0}', `git ${words.join(' ')}`),
    yes: t('Share'),
  });
  if (isAllowed) await promisify(execFile)('git', ['-C', folder, ...words], { cwd: ownFolder, windowsHide: true });
}
