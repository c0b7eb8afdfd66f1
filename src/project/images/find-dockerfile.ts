import type { ProjectSource } from '../../formats/messages/index.ts';
import { type ImageDockerfile, type MissingImage, nameToBuild } from '../../why/index.ts';
import { containerImagesOf } from '../apply/send/index.ts';
import { relativePath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import { placeOfSource } from '../sources/source-identity.ts';
import type { RecipeMachine } from './find-recipes.ts';
import { guessPairs } from './guess-pairs.ts';
import { scoreOf } from './match-names.ts';

/** Where the Dockerfile of a missing image is searched. */
export interface DockerfileSearch {
  readonly project: ProjectFiles;
  /** The paths of the commands start here. */
  readonly workingFolder: string;
  /** The source of the workload with all its objects, if the lab knows it. */
  readonly applied?: { readonly source: ProjectSource; readonly objects: readonly unknown[] } | undefined;
}

/** The Dockerfile from which a run would build an image without a question. */
export async function findDockerfile(
  machine: RecipeMachine,
  { project, workingFolder, applied }: DockerfileSearch,
  missing: MissingImage,
): Promise<ImageDockerfile | undefined> {
  const image = nameToBuild(missing.image);
  const images = [image, ...(applied?.objects ?? []).flatMap(containerImagesOf).map(nameToBuild)];
  const { pairs } = await guessPairs(machine, { project, images, near: applied && [applied.source.folder] });
  const recipe = pairs.find((pair) => pair.image === image)?.recipe;
  // A project's only Dockerfile builds its only own image, whatever that is called. That says nothing about these.
  const needsName = applied === undefined || missing.state === 'misspelled';
  if (recipe === undefined || (needsName && scoreOf(recipe, image) === 0)) return undefined;

  const { dockerfile, context, target } = recipe;
  const typed = (path: string): string => relativePath(project.paths, workingFolder, path);
  return {
    path: typed(dockerfile),
    buildArguments: [
      ...(dockerfile === project.paths.join(context, 'Dockerfile') ? [] : ['-f', typed(dockerfile)]),
      ...(target === undefined ? [] : ['--target', target]),
      typed(context),
    ],
    start: applied === undefined ? dockerfile : placeOfSource(applied.source),
  };
}
