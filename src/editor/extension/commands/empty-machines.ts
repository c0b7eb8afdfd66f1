import * as vscode from 'vscode';
import { lessonReferenceOf } from '../../lessons/index.ts';
import type { Parts } from '../parts.ts';
import { agrees } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import { showInformation } from '../ui/notifications.ts';
import { withProgress } from '../ui/short-notices.ts';
import { freeMachinesId } from '../cluster/lab/lab-ids.ts';

/** Switches the window to three machines, as the user has left them. At first they have no cluster. */
export async function openEmptyMachines({
  cluster,
  chosen,
  lessonPanel,
}: Pick<Parts, 'cluster' | 'chosen' | 'lessonPanel'>): Promise<void> {
  await lessonPanel.close();
  chosen.chooseLab();
  cluster.use(freeMachinesId);
  await withProgress(t('Starting the machines'), cluster.start);
  await vscode.commands.executeCommand('drydock.openGraph');
  await vscode.commands.executeCommand('drydock.openTerminal');
  void showInformation(
    t(
      'These three machines are a lab of their own. Type “{0}” to begin. To start over or go back to your lab, click “{1}” in the status bar.',
      'ssh node-1',
      t('kubeadm lab'),
    ),
    t('Open Lesson'),
  ).then(
    (choice) => choice && vscode.commands.executeCommand('drydock.openLesson', lessonReferenceOf('build-cluster')),
  );
}

/** Makes the machines empty again if the user agrees. Resolves with their answer. */
export async function emptyAfterAsking(cluster: Parts['cluster']): Promise<boolean> {
  const detail = t(
    'This deletes the cluster that you built, and all files on its machines. Your own lab is untouched.',
  );
  if (!(await agrees({ message: t('Start over with empty machines?'), detail, yes: t('Start over') }))) return false;
  await withProgress(t('Starting the machines'), cluster.reset);
  return true;
}
