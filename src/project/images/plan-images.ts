import { type Message, message, MessageError, messageOf } from '../../base/index.ts';
import { dockerNameOf } from '../../formats/index.ts';
import { listContext, type ListedContext } from '../../tools/docker/index.ts';
import { type Files, type Machine, UserFiles } from '../../tools/shared/index.ts';
import { relativePath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import { startOf } from '../sources/rendering.ts';
import type { ImageFailure, ImageRequest, OwnImages } from './find-own-images.ts';
import type { Recipe } from './find-recipes.ts';
import { fingerprintOf } from './fingerprint.ts';
import type { ImageHost } from './image-host.ts';
import type { PairedImage } from './pair-images.ts';

/** One of the project's own images. */
export interface PlannedImage extends PairedImage {
  /** The name for its present contents. A build may end with another: see `buildImages`. */
  readonly builtImage: string;
  /** Where the cluster has that build. */
  readonly place: 'nodes' | 'docker' | 'nowhere';
  /** Empty if the context can't be listed. */
  readonly fingerprint: string;
}

/** What a run has to build and load. */
export interface ImagePlan extends Omit<OwnImages, 'type' | 'pairs'> {
  readonly type: 'planned';
  readonly images: readonly PlannedImage[];
}

/** Finds out for each own image whether there is a build of its present contents. It only reads. */
export async function planImages(host: ImageHost, own: OwnImages): Promise<ImagePlan | ImageFailure> {
  const { request, known } = own;
  const { builder } = request;
  host.digests.nextRound();
  const images: PlannedImage[] = [];
  const notes = [...own.notes];
  const machine = { ...host.machine, files: withCachedListings(host.machine.files) };
  for (const { image, recipe } of own.pairs) {
    let fingerprint = '';
    try {
      const context = await listContextOf(machine, recipe);
      fingerprint = await fingerprintOf(host.digests, recipe, context, known.baseImages);
      notes.push(...packagesNote(request.project, recipe, context));
    } catch (error) {
      // Another Docker has other limits, and reports a mistake itself.
      if (builder.takesContext) return buildFailure(request, { image, recipe }, error);
    }
    const build = known.builds.find(
      (each) => each.image === dockerNameOf(image) && each.fingerprints.includes(fingerprint),
    );
    const builtImage = build?.name ?? builder.nameBuild(image, fingerprint);
    const place = build === undefined ? 'nowhere' : build.isOnNodes ? 'nodes' : 'docker';
    images.push({ image, recipe, fingerprint, builtImage, place });
  }
  return { ...own, type: 'planned', images, notes };
}

/** Lists what a build sends. `warn` gets docker's warnings. */
export function listContextOf(
  machine: Machine,
  { context, dockerfile }: Recipe,
  warn: (line: string) => void = () => undefined,
): Promise<ListedContext> {
  const docker = { machine, userFiles: new UserFiles(machine.files), warn: async (line = '') => warn(line) };
  return listContext(docker, context, dockerfile);
}

/** Several images often share one context, which is then walked on the disk only once. */
function withCachedListings(files: Files): Files {
  const cached = <T>(call: (path: string) => T): ((path: string) => T) => {
    const results = new Map<string, T>();
    return (path) => results.get(path) ?? (results.set(path, call(path)).get(path) as T);
  };
  return { ...files, list: cached(files.list), stat: cached(files.stat), linkTarget: cached(files.linkTarget) };
}

/** The end of a run whose image can't be built. Without a line, it leads to the start of the Dockerfile. */
export function buildFailure(
  { project: { paths, root }, command = 'drydock run' }: ImageRequest,
  { image, recipe: { dockerfile, context } }: PairedImage,
  error: unknown,
  line = 1,
): ImageFailure {
  const cause = error instanceof MessageError ? error.reason : messageOf(error);
  const place = { ...startOf(dockerfile), line };
  const reason = message(
    '{0}\n{1}',
    message('The image {0} cannot be built: {1}', image, cause),
    message(
      'Its build context is “{0}”. To name another: {1}',
      relativePath(paths, root, context),
      `${command} --build-context ${image}=FOLDER`,
    ),
  );
  return { type: 'failed', reason, place };
}

/** A note if a context has a folder of packages, which a Dockerfile usually installs by itself. */
function packagesNote({ paths, root }: ProjectFiles, { context }: Recipe, { entries }: ListedContext): Message[] {
  const packages = entries.find(({ name }) => /(^|\/)(node_modules|\.venv)$/.test(name))?.name;
  if (packages === undefined) return [];
  const ignoreFile = relativePath(paths, root, paths.join(context, '.dockerignore'));
  return [
    message(
      'Each build sends {0}, which is slow. If the image does not need it, add that line to {1}.',
      packages,
      ignoreFile,
    ),
  ];
}
