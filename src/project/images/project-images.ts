import { containerImagesOf } from '../apply/send/index.ts';
import type { Recipe } from './find-recipes.ts';
import { buildImages, type BuiltImages, planImages, removeOldBuilds } from './index.ts';
import type { ChosenSources } from '../find/choose-sources.ts';
import type { Part } from '../render/part.ts';
import { type OtherImages, type Run, RunEnd } from '../run/run.ts';
import type { RunMemory } from '../clusters/run-memory.ts';

/** The project's own images. Names lead from an image as the manifests have it to its build. */
export interface ProjectImages extends OtherImages {
  /** As they are planned. */
  readonly names: ReadonlyMap<string, string>;
  /** Builds what the nodes lack, and resolves with the final names. */
  build(): Promise<ReadonlyMap<string, string>>;
  /** What a build was made from, by its final name. Undefined for a pulled image. */
  recipeOf(builtImage: string): Recipe | undefined;
  /** Call it after the writes. */
  removeOld(): Promise<unknown>;
}

/** Finds out what has to be built. It may ask where an image comes from, and changes nothing. */
export async function planProjectImages(
  run: Run,
  { project, sources }: ChosenSources,
  parts: readonly Part[],
  memory: RunMemory,
): Promise<ProjectImages> {
  const { host, request } = run;
  const images = [...new Set(parts.flatMap(({ workloads }) => workloads.flatMap(containerImagesOf)))];
  const near = sources.map(({ folder }) => folder);
  const plan = await planImages(
    host.images,
    {
      project,
      images,
      near,
      memory,
      given: request.images,
      contexts: request.contexts,
      choosesAgain: request.choosesAgain,
      command: run.trial && 'drydock trial',
    },
    run.ask,
  );
  for (const input of plan.inputs) run.inputs.add(input);
  if (plan.type !== 'planned') {
    const { inputs: _, ...outcome } = plan;
    throw new RunEnd(outcome);
  }

  let built: BuiltImages | undefined;
  return {
    names: new Map(plan.images.map(({ image, builtImage }) => [image, builtImage])),
    others: images.filter((image) => !plan.images.some((own) => own.image === image)),
    isPulled: (image) => plan.pulled.includes(image),
    async build() {
      const commandFolder = request.workingFolder ?? request.root;
      const result = await buildImages(host.images, plan, { ...run, commandFolder });
      if (result.type !== 'built') throw new RunEnd(result);
      built = result;
      return built.names;
    },
    recipeOf: (name) => plan.images.find(({ image }) => built?.names.get(image) === name)?.recipe,
    removeOld: async () => built && removeOldBuilds(host.images, plan, built),
  };
}
