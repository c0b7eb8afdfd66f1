import { createMutexByKey, isSecretName, mapConcurrently, message } from '../../base/index.ts';
import { type BuildEnd, builtImageName, dockerNameOf } from '../../formats/index.ts';
import type { RunEvent } from '../../formats/messages/index.ts';
import { packEntries, readEntries, streamLines } from '../../tools/docker/index.ts';
import { buildArguments } from './build-arguments.ts';
import { digestOfContext, fingerprintOf } from './fingerprint.ts';
import type { ImageHost } from './image-host.ts';
import { orderEvents } from './order-events.ts';
import { buildFailure, type ImageFailure, type ImagePlan, listContextOf, type PlannedImage } from './plan-images.ts';

/** Each build holds its context in the lab's memory. */
const parallelBuildsMax = 3;

/** The nodes have all of a project's images. */
export interface BuiltImages {
  readonly type: 'built';
  /** For each own image as the manifests name it, the name of its build. Pass it to `withBuiltImages`. */
  readonly names: ReadonlyMap<string, string>;
}

interface Progress {
  /** Printed commands are relative to it. Default: the project's folder. */
  readonly commandFolder?: string | undefined;
  readonly onEvent: (event: RunEvent) => void;
  readonly signal?: AbortSignal | undefined;
}

/** A line of Docker's progress. */
interface ProgressLine {
  readonly stream?: string;
  readonly status?: string;
}

/**
 * Builds what the lab lacks, and then gives it to the nodes. After a failure the nodes are as they were. Use the names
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
  if (signal?.aborted) return { type: 'cancelled' };
  if (!(built instanceof Map)) return built;

  const nameOf = ({ image, builtImage }: PlannedImage) => built.get(dockerNameOf(image)) ?? builtImage;
  const name = images.filter(({ place }) => place !== 'nodes').map(nameOf);
  if (name.length > 0) {
    const command = ['minikube', 'image', 'load', ...name];
    onEvent({ type: 'step', title: message('Loading the images into the nodes'), command });
    await host.engine.post('/drydock/builds/load', { name });
  }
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
  const stopped = AbortSignal.any([stop.signal, ...(signal ? [signal] : [])]);
  const events = orderEvents(onEvent);
  const inTurn = createMutexByKey(); // builds of one Dockerfile share their steps
  const names = new Map<string, string>();
  let failure: ImageFailure | undefined;
  await mapConcurrently(images, parallelBuildsMax, (planned) =>
    inTurn(planned.recipe.dockerfile, async () => {
      if (stopped.aborted) return;
      const channel = events.open();
      const end = await sendBuild(host, plan, planned, { onEvent: channel.tell, signal: stopped, commandFolder }).catch(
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

async function sendBuild(
  host: ImageHost,
  { request: { project } }: ImagePlan,
  { image, recipe, settings }: PlannedImage,
  { onEvent, signal, commandFolder }: Progress,
): Promise<BuildEnd> {
  const warnings: string[] = [];
  const {
    dockerfile,
    folder = '',
    ...context
  } = await listContextOf(host.machine, recipe, (line) => warnings.push(`${line}\n`));
  const entries = await readEntries(host.machine.files, context.entries);
  // A file may have changed since the plan, and the name must be that of the bytes that are sent.
  const fingerprint = fingerprintOf(await digestOfContext(host.digests, entries), dockerfile, settings);
  const name = builtImageName(image, { fingerprint });
  const shown = Object.entries(recipe.args).map(([arg, value]) => [arg, isSecretName(arg) ? '***' : value] as const);
  const shownRecipe = { ...recipe, args: Object.fromEntries(shown) };
  const command = [
    'docker',
    'build',
    ...buildArguments(project.paths, commandFolder ?? project.root, shownRecipe, name),
  ];
  onEvent({ type: 'step', title: message('Building {0}', image), command });
  for (const text of warnings) onEvent({ type: 'output', text });

  const ofDocker = { t: name, dockerfile, target: recipe.target, buildargs: JSON.stringify(recipe.args) };
  const answer = await host.engine.open('POST', '/drydock/builds', {
    query: { ...ofDocker, image, project: project.root, fingerprint },
    headers: { 'x-drydock-context': String(new URLSearchParams({ folder })) },
    body: packEntries(entries),
    signal,
  });
  let end: BuildEnd = { error: 'unexpected EOF' };
  for await (const text of streamLines(answer.body)) {
    const line = JSON.parse(text) as ProgressLine | BuildEnd;
    if ('builtImage' in line || 'error' in line) end = line;
    else if (line.stream !== undefined) onEvent({ type: 'output', text: line.stream });
    else if (line.status?.startsWith('Status: ')) onEvent({ type: 'output', text: `${line.status}\n` });
  }

  if ('error' in end)
    return { ...end, error: host.machine.errors.translateServerTexts?.(end.error, 'server') ?? end.error };
  if (end.builtImage !== name)
    onEvent({ type: 'note', text: message('The image has not changed, so it keeps the name {0}.', end.builtImage) });
  return end;
}
