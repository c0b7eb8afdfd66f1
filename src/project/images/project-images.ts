import { containerImagesOf } from '../apply/send/index.ts';
import type { ChosenSources } from '../find/choose-sources.ts';
import type { ProjectObject } from '../render/project-objects.ts';
import { type Run, RunEnd } from '../run/run.ts';
import { buildImages, type BuiltImages, removeOldBuilds } from './build-images.ts';
import { findOwnImages, type OwnImages } from './find-own-images.ts';
import type { Recipe } from './find-recipes.ts';
import { planImages } from './plan-images.ts';

/** The project's own images. Names lead from an image as the manifests have it to its build. */
export interface ProjectImages {
  /** As they are planned. */
  readonly names: ReadonlyMap<string, string>;
  /** The images that are not built. */
  readonly others: readonly string[];
  /** True if the user has said that this image comes from its registry. */
  isPulled(image: string): boolean;
  /** Builds what the nodes lack, and resolves with the final names. */
  build(): Promise<ReadonlyMap<string, string>>;
  /** What a build was made from, by its final name. Undefined for a pulled image. */
  recipeOf(builtImage: string): Recipe | undefined;
  /** Call it after the writes. */
  removeOld(): Promise<unknown>;
}

const imagesOf = (objects: readonly ProjectObject[]): readonly string[] => [
  ...new Set(objects.flatMap(({ body }) => containerImagesOf(body))),
];

/** Finds out which images of these objects have a Dockerfile. It may ask, and changes nothing. */
export async function findProjectImages(
  run: Run,
  { project, sources }: ChosenSources,
  objects: readonly ProjectObject[],
): Promise<OwnImages> {
  const { host, request, cluster } = run;
  const own = await findOwnImages(
    host.machine,
    {
      project,
      images: imagesOf(objects),
      near: sources.map(({ folder }) => folder),
      memory: cluster.memory,
      builder: cluster.builder,
      isForRealCluster: !cluster.isSimulated,
      given: request.images,
      contexts: request.contexts,
      choosesAgain: request.choosesAgain,
      command: run.verb.command,
    },
    run.ask,
  );
  if (own.type !== 'found') throw new RunEnd(own);
  for (const input of own.inputs) run.inputs.add(input);
  return own;
}

/** Finds out what has to be built for these objects. It changes nothing. */
export async function planProjectImages(
  run: Run,
  own: OwnImages,
  objects: readonly ProjectObject[],
): Promise<ProjectImages> {
  const { host, request } = run;
  const images = imagesOf(objects);
  const plan = await planImages(host.images, {
    ...own,
    pairs: own.pairs.filter(({ image }) => images.includes(image)),
  });
  if (plan.type !== 'planned') throw new RunEnd(plan);

  let built: BuiltImages | undefined;
  return {
    names: new Map(plan.images.map(({ image, builtImage }) => [image, builtImage])),
    others: images.filter((image) => !plan.images.some((each) => each.image === image)),
    isPulled: (image) => plan.pulled.includes(image),
    async build() {
      const commandFolder = request.workingFolder ?? request.root;
      const result = await buildImages(host.images, plan, { ...run, commandFolder });
      if (result.type !== 'built') throw new RunEnd(result);
      built = result;
      return built.names;
    },
    recipeOf: (name) => plan.images.find(({ image }) => built?.names.get(image) === name)?.recipe,
    removeOld: async () => built && removeOldBuilds(plan, built),
  };
}
