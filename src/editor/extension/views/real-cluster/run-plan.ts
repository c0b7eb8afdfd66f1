import * as vscode from 'vscode';
import { parseImageReference } from '../../../../formats/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { WriteProgress } from '../../editing/manifests/apply-tools.ts';
import { refOfFile } from '../../editing/documents/manifest-ref.ts';
import { pickWebApp, webAppsAmong } from '../objects/forward-to-browser.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { RunPlan } from './apply-plan.ts';
import { checkLoadedImages } from './loaded-images.ts';
import type { LocalCluster } from './local-clusters.ts';
import { buildCommand, loadCommand } from './real-programs.ts';
import type { RealRun } from './real-run.ts';
import type { RealClusterTools } from './real-cluster-tools.ts';

/** Builds all images before it loads one, so that a failed build leaves the cluster as it was. */
export async function provideImages(
  { builds }: RunPlan,
  root: string | undefined,
  cluster: LocalCluster,
  terminal: RealRun,
): Promise<void> {
  if (root === undefined || builds.length === 0) return;
  const loader = loadCommand(cluster, 'IMAGE')?.[0];
  const docker = await terminal.findDocker(root, loader === undefined ? [] : [loader]);
  if (docker.isPodman && loader === undefined)
    throw new Error(
      t('Your docker is {0}, whose images {1} cannot see. Use the docker of {1}.', 'Podman', cluster.tool),
    );

  // Podman puts localhost/ before a short name, but a node looks for it under docker.io/.
  const named = docker.isPodman
    ? builds.map((build) => ({ ...build, builtImage: parseImageReference(build.builtImage).name }))
    : builds;
  for (const build of named) await docker.run(buildCommand(build));

  const images = named.map(({ builtImage }) => builtImage);
  for (const image of images) {
    const load = loadCommand(cluster, image);
    if (load !== undefined) await docker.run(load);
  }
  await checkLoadedImages(images, cluster, docker);
}

/** Prints a line for each write, and stops at the first failure, which the editor shows on its line. */
export async function writeInTerminal(
  write: (progress: WriteProgress) => Promise<void>,
  { print, signal }: RealRun,
): Promise<void> {
  let hasFailed = false;
  await write({
    signal,
    stopsAtFailure: true,
    onNamespaceCreated: (name) => print(`namespace/${name} created`),
    onOutcome(outcome) {
      const isFailure = outcome.result === 'failed';
      print(`${outcome.name} ${outcome.result}${isFailure && outcome.message ? `: ${outcome.message}` : ''}`);
      hasFailed ||= isFailure;
    },
  });
  if (hasFailed) throw new vscode.CancellationError(); // the apply reports it
}

/** Offers to open the app, if it has a port that may serve pages. */
export async function offerBrowser(
  { chosen, objects }: Pick<RealClusterTools, 'chosen' | 'objects'>,
  { manifests }: RunPlan,
  target: ClusterSession,
  context: string,
): Promise<void> {
  const apps = webAppsAmong(manifests.map((file) => ({ ref: refOfFile(file, target), body: file.manifest.body })));
  if (apps.length === 0) return;
  const message = t('Applied to {0}. The graph shows how the pods start.', context);
  if ((await showInformation(message, t('Open in Browser'))) === undefined) return;
  const app = await pickWebApp(apps);
  if (app === undefined) return;
  // The user may have gone back to the lab meanwhile.
  const session = await (chosen.other?.choice.context === context ? chosen.start() : chosen.choose({ context }));
  await objects.openInBrowser(session, app);
}
