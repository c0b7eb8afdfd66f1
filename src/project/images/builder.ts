import type { BuildEnd, LabBuilds } from '../../formats/index.ts';
import type { RunEvent } from '../../formats/messages/index.ts';
import type { ListedContext } from '../../tools/docker/index.ts';
import type { Recipe } from './find-recipes.ts';

/** A Docker, and the way from it to the nodes of a cluster. */
export interface Builder {
  /** True if Drydock sends the context to it, within the lab's limits. Otherwise it reads the folder itself. */
  readonly takesContext: boolean;
  /** What it has now. `project` is the folder of the run, and `images` are those of the manifests. */
  readImages(project: string, images: readonly string[]): Promise<KnownImages>;
  /** The name for a new build. */
  nameBuild(image: string, fingerprint: string): string;
  /** The result may have another name than the job, if it is the image of an earlier build. */
  build(job: BuildJob, progress: BuildProgress): Promise<BuildEnd>;
  /** Gives builds to the nodes. */
  load(names: readonly string[], progress: BuildProgress): Promise<void>;
  /** Removes those of these builds that nothing names, if it removes any. Resolves with the names that are gone. */
  removeUnused(names: readonly string[]): Promise<readonly string[]>;
}

/** The builds of earlier runs, and what else is known about images. */
export interface KnownImages extends LabBuilds {
  /** The names and ids of the images whose change makes a build out of date, if its Dockerfile names them. */
  readonly baseImages: LabBuilds['userImages'];
}

/** One image to build. */
export interface BuildJob {
  /** As the manifests name it. */
  readonly image: string;
  readonly recipe: Recipe;
  /** The planned name and fingerprint. The files may have changed since. */
  readonly builtImage: string;
  readonly fingerprint: string;
  readonly baseImages: KnownImages['baseImages'];
  /** The folder of the run. */
  readonly project: string;
  /** Lists the context as it is now. `warn` gets docker's warnings. */
  listContext(warn?: (line: string) => void): Promise<ListedContext>;
  fingerprintOf(context: ListedContext, baseImages: KnownImages['baseImages']): Promise<string>;
  /** Tells the user that the build of this name begins. */
  announce(name: string): void;
}

/** How a build talks to its run. */
export interface BuildProgress {
  readonly onEvent: (event: RunEvent) => void;
  readonly signal: AbortSignal;
}
