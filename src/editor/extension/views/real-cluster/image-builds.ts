import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { say } from '../../../../base/index.ts';
import { builtImageName } from '../../../../formats/index.ts';
import { type PairedImage, pairImages, type PickRecipe } from '../../../../project/images/index.ts';
import { createNodeFiles } from '../../../../tools/shared/index.ts';
import { t } from '../../ui/l10n.ts';
import type { Source } from './find-source.ts';
import { pathArgument } from './project-files.ts';

/** An image that the user's Docker builds. */
export interface ImageBuild extends PairedImage {
  /** With a tag of this run. Only that Docker knows whether a base image has changed, so each run replaces the pods. */
  readonly builtImage: string;
  /** The open folder, where the build runs. */
  readonly root: string;
}

/**
 * Pairs images with the project's Dockerfiles, and asks about the unclear ones. userImages: those that the user has
 * built in the lab. Rejects if the user cancels.
 */
export async function planBuilds(
  { workspace, project }: Source,
  images: readonly string[],
  userImages: readonly string[],
  nowMs: number,
): Promise<{ readonly builds: readonly ImageBuild[]; readonly notes: readonly string[] }> {
  if (workspace === undefined) return { builds: [], notes: [] };
  const { root } = workspace;
  const pick: PickRecipe = async (image, recipes) => {
    const choices = recipes.map(({ dockerfile, services }) => ({
      label: pathArgument(root, dockerfile),
      description: [t('Build it with your Docker'), ...services].join(' · '),
    }));
    const items = [...choices, { label: t('Pull it from its registry') }].map((item, index) => ({ ...item, index }));
    const title = t('Where does the image {0} come from?', image);
    return (await vscode.window.showQuickPick(items, { title, ignoreFocusOut: true }))?.index;
  };
  const machine = { files: createNodeFiles(root), environment: process.env, homeFolder: homedir() };
  const request = { project: workspace, images, userImages, near: [project?.folder ?? root], isForRealCluster: true };
  const pairing = await pairImages(machine, request, pick);
  if (pairing === undefined) throw new vscode.CancellationError();
  return {
    builds: pairing.pairs.map((pair) => ({ ...pair, root, builtImage: builtImageName(pair.image, { nowMs }) })),
    notes: pairing.notes.map((note) => say(note, t)),
  };
}
