import { createMutexByKey, isSecretName, mapConcurrently, message } from '../../base/index.ts';
import { type BuildEnd, dockerNameOf } from '../../formats/index.ts';
import { buildArguments } from './build-arguments.ts';
import type { BuildProgress } from './builder.ts';
import type { ImageFailure } from './find-own-images.ts';
import { fingerprintOf } from './fingerprint.ts';
import type { ImageHost } from './image-host.ts';
import { orderEvents } from './order-events.ts';
import { buildFailure, type ImagePlan, listContextOf, type PlannedImage } from './plan-images.ts';

/** Each build holds its context in the lab's memory. */
const parallelBuildsMax = 3;

/** The nodes have all of a project's images. */
export interface BuiltImages {
  readonly type: 'built';
  /** For each own image as the manifests name it, the name of its build. Pass it to `withBuiltImages`. */
  readonly names: ReadonlyMap<string, string>;
}

interface Progress extends BuildProgress {
  /** Printed commands are relative to it. Default: the project's folder. */
  readonly commandFolder?: string | undefined;
}

/**
 * Builds what the cluster lacks, and then gives it to the nodes. After a failure the nodes are as they were. Use the names
 * of the result and not of the plan: a build that gives an earlier image keeps that name.
 */
export async function buildImages(
  host: ImageHost,
  plan: ImagePlan,
  { onEvent, signal, commandFolder }: Progress,
): Promise<BuiltImages | ImageFailure> {
  const notes = new Map(plan.notes.map((note) => [JSON.stringify(note), note]));
  for (const [key, text] of notes) if (!host.lastNotes.has(key)) onEvent({ type: 'note', text });
  host.lastNotes = new Set(notes.keys());

  // `api` and `api:latest` are one image.
  const images = [...new Map(plan.images.map((each) => [dockerNameOf(each.image), each])).values()];
  const missing = images.filter(({ place }) => place === 'nowhere');
  const built = await buildAll(host, plan, missing, { onEvent, signal, commandFolder });
  if (signal.aborted) return { type: 'cancelled' };
  if (!(built instanceof Map)) return built;

  const nameOf = ({ image, builtImage }: PlannedImage) => built.get(dockerNameOf(image)) ?? builtImage;
  const unloaded = images.filter(({ place }) => place !== 'nodes').map(nameOf);
  if (unloaded.length > 0) await plan.request.builder.load(unloaded, { onEvent, signal });
  return { type: 'built', names: new Map(plan.images.map((each) => [each.image, nameOf(each)])) };
}

/** Resolves with the name of each image's build, or with the first failure, which stops the other builds. */
async function buildAll(
  host: ImageHost,
  plan: ImagePlan,
  images: readonly PlannedImage[],
  { onEvent, signal, commandFolder }: Progress,
): Promise<Map<string, string> | ImageFailure> {
  const stop = new AbortController();
  const stopped = AbortSignal.any([stop.signal, signal]);
  const events = orderEvents(onEvent);
  const mutex = createMutexByKey(); // builds of one Dockerfile share their steps
  const names = new Map<string, string>();
  let failure: ImageFailure | undefined;
  await mapConcurrently(images, parallelBuildsMax, (planned) =>
    mutex(planned.recipe.dockerfile, async () => {
      if (stopped.aborted) return;
      const channel = events.open();
      const end = await buildOne(host, plan, planned, { onEvent: channel.tell, signal: stopped, commandFolder }).catch(
        (error: unknown) => ({ error, line: undefined }),
      );
      if (stopped.aborted) return;
      if ('builtImage' in end) {
        names.set(dockerNameOf(planned.image), end.builtImage);
        return channel.close();
      }
      failure = buildFailure(plan.request, planned, end.error, end.line);
      channel.closeAsLast();
      stop.abort();
    }),
  );
  return failure ?? names;
}

async function buildOne(
  { machine, digests }: ImageHost,
  { request: { project, builder }, known }: ImagePlan,
  planned: PlannedImage,
  progress: Progress,
): Promise<BuildEnd> {
  const { image, recipe } = planned;
  const { onEvent, commandFolder = project.root } = progress;
  const shown = Object.entries(recipe.args).map(([arg, value]) => [arg, isSecretName(arg) ? '***' : value] as const);
  const shownRecipe = { ...recipe, args: Object.fromEntries(shown) };
  let announced: string | undefined;
  const end = await builder.build(
    {
      ...planned,
      baseImages: known.baseImages,
      project: project.root,
      listContext: (warn) => listContextOf(machine, recipe, warn),
      fingerprintOf: (context, baseImages) => fingerprintOf(digests, recipe, context, baseImages),
      announce(name) {
        announced = name;
        const command = ['docker', 'build', ...buildArguments(project.paths, commandFolder, shownRecipe, name)];
        onEvent({ type: 'step', title: message('Building {0}', image), command });
      },
    },
    progress,
  );
  if ('builtImage' in end && end.builtImage !== announced)
    onEvent({ type: 'note', text: message('The image has not changed, so it keeps the name {0}.', end.builtImage) });
  return end;
}

/**
 * Removes the project's earlier builds that no object and no revision of a release names. Call it after a run's writes.
 * Resolves with the names that are gone. If a list can't be read, it rejects and removes nothing.
 */
export async function removeOldBuilds({ request, known }: ImagePlan, built: BuiltImages): Promise<readonly string[]> {
  const present = new Set(built.names.values());
  const old = known.builds.filter(({ project, name }) => project === request.project.root && !present.has(name));
  return old.length === 0 ? [] : request.builder.removeUnused(old.map(({ name }) => name));
}
