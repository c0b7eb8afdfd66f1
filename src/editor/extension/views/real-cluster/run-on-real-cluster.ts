import * as vscode from 'vscode';
import { isOfLabKind, toPortable } from '../../../../project/apply/send/index.ts';
import { findLocalClusters, type LocalCluster } from '../../../../project/clusters/computer/index.ts';
import { userPlaces } from '../../cluster/other-cluster/chosen-cluster.ts';
import { refOfEntry } from '../../editing/manifests/command-target.ts';
import type { ManifestInFile } from '../../editing/manifests/manifest-in-file.ts';
import { t } from '../../ui/l10n.ts';
import { requireTrust } from '../../ui/require-trust.ts';
import { findComposeProject } from './find-compose.ts';
import { findStart, type Subject } from './find-start.ts';
import type { RealClusterTools } from './real-cluster-tools.ts';
import { runCompose } from './run-compose.ts';
import { closeSetupPage, showSetupPage } from './setup-page.ts';

/**
 * Runs the project around a file, a folder or an object of the lab on a local cluster that the user picks. Without an
 * argument it takes the active editor's file, or else the open folder. Nothing changes until the user has agreed.
 */
export async function runOnRealCluster(tools: RealClusterTools, argument: unknown): Promise<void> {
  requireTrust();
  const subject = subjectOf(argument);
  const start = await findStart(tools, subject);
  const compose = start.type === 'project' ? await findComposeProject(start.root, start.uri.fsPath) : undefined;
  if (compose !== undefined) return runCompose(tools, compose);
  if (start.type === 'manifests' && start.manifests.length === 0) return; // findStart has said why

  const search = await findLocalClusters(userPlaces(), tools.cluster.session?.credentials.server);
  if (search.clusters.length === 0) return showSetupPage(search, subject);
  const context = (await pickCluster(search.clusters))?.name;
  if (context === undefined) return;
  closeSetupPage();
  if (start.type === 'manifests') await applyTo(tools, context, start.manifests);
  else await tools.run(start.uri, { context, targets: start.target && [start.target] });
}

function subjectOf(argument: unknown): Subject {
  if (typeof argument === 'string' || argument instanceof vscode.Uri) return argument.toString();
  const open = vscode.window.activeTextEditor?.document ?? vscode.workspace.workspaceFolders?.[0];
  const subject = refOfEntry(argument) ?? open?.uri.toString();
  if (subject === undefined) throw new Error(t('Open the manifest that you want to run first.'));
  return subject;
}

async function pickCluster(clusters: readonly LocalCluster[]): Promise<LocalCluster | undefined> {
  const picked = await vscode.window.showQuickPick(
    clusters.map((cluster) => ({ label: cluster.name, description: `${cluster.tool} · ${cluster.server}`, cluster })),
    {
      title: t('Run on a real cluster'),
      placeHolder: t('Pick a cluster on this computer. A project’s first run there asks before anything changes.'),
    },
  );
  return picked?.cluster;
}

/** As *Choose Cluster* and *Apply* would, which asks. Nothing is built. */
async function applyTo(tools: RealClusterTools, context: string, files: readonly ManifestInFile[]): Promise<void> {
  const { chosen, manifests, graph } = tools;
  const portable = files
    .map(({ manifest, ...file }) => ({ ...file, manifest: { ...manifest, body: toPortable(manifest.body ?? {}) } }))
    .filter(({ manifest }) => !isOfLabKind(manifest.body));
  if (portable.length === 0) throw new Error(t('This file has only kinds that belong to the lab.'));

  const wasInLab = chosen.other === undefined;
  try {
    await manifests.apply(await chosen.choose({ context }), portable, {});
  } catch (error) {
    if (wasInLab) chosen.chooseLab();
    throw error;
  }
  graph.show();
}
