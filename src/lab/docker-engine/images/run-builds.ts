import { familiarName, type ImageReference, type LabBuilds, parseImageReference } from '../../../formats/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import type { LocalImage } from './local-images.ts';
import { blobsOf } from './oci-image.ts';

/** Edits of files that the Dockerfile does not copy give one image many fingerprints. */
const fingerprintsMax = 4;

/** What *Run in the Lab* asks to build. */
export interface WantedBuild {
  readonly name: string;
  readonly image: string;
  readonly project: string;
  readonly fingerprint: string;
}

const longName = (name: string): string => parseImageReference(name).name;

/** The records of an image whose names it still has, in Docker or on the nodes. */
const buildsOf = ({ runBuilds = [], names, namesOnNodes = [] }: LocalImage): NonNullable<LocalImage['runBuilds']> =>
  runBuilds.filter(({ name }) => [...names, ...namesOnNodes].includes(longName(name)));

/**
 * The builds of *Run in the Lab*. They are recorded beside their images, because a name can be the user's, and a label
 * would pass on to the user's images that are built from them.
 */
export class RunBuilds {
  private readonly engine: () => Engine;
  /** The steps of the last failed attempt at each image of a project. They are the next attempt's cache. */
  private readonly failedSteps = new Map<string, readonly string[]>();
  private buildCount = 0;

  constructor(engine: () => Engine) {
    this.engine = engine;
  }

  list(): Omit<LabBuilds, 'publicImages'> {
    const all = [...this.engine().images.byId.values()];
    const builds = all.flatMap((image) =>
      buildsOf(image).map(({ stageIds: _, ...build }) => ({
        ...build,
        // An undone mistake is built from the cache, because only a build ends Docker's last failure.
        fingerprints: this.failedSteps.has(attemptKey(build)) ? [] : build.fingerprints,
        isOnNodes: image.namesOnNodes?.includes(longName(build.name)) === true,
      })),
    );
    const ownNames = new Set(builds.map(({ name }) => name));
    const userImages = all
      .flatMap(({ id, names, isOfLab }) => (isOfLab ? [] : names.map((name) => [familiarName(name), id] as const)))
      .filter(([name]) => !ownNames.has(name));
    return { builds, userImages };
  }

  /** Records a finished build, and returns its name. An image that an earlier build has given keeps that name. */
  record({ fingerprint, ...wanted }: WantedBuild, id: string, stageIds: readonly string[]): ImageReference {
    const { images } = this.engine();
    const image = images.get(id);
    const builds = buildsOf(image);
    const earlier = builds.find((build) => build.image === wanted.image);
    const name = earlier?.name ?? wanted.name;
    const fingerprints = [...new Set([fingerprint, ...(earlier?.fingerprints ?? [])])].slice(0, fingerprintsMax);
    const runBuilds = [...builds.filter((build) => build !== earlier), { ...wanted, name, fingerprints, stageIds }];
    images.byId.set(id, { ...image, runBuilds });
    this.failedSteps.delete(attemptKey(wanted));
    return parseImageReference(name);
  }

  /** Keeps the steps of a failed build in place of those of the failed build before it. */
  async recordFailure(wanted: WantedBuild, stageIds: readonly string[]): Promise<void> {
    this.failedSteps.set(attemptKey(wanted), stageIds);
    await this.sweep();
  }

  /** Gives all of these builds to the nodes, or none. */
  async load(names: readonly string[]): Promise<void> {
    const { images } = this.engine();
    const found = names.map((name) => [name, this.imageOf(name) ?? refuse(404, `No such image: ${name}`)] as const);
    await Promise.all(found.map(([name, { id }]) => images.setOnNodes(longName(name), id)));
  }

  /** Removes builds from Docker and the nodes, with their steps. A build that a container of Docker uses stays. */
  async remove(names: readonly string[]): Promise<readonly string[]> {
    const { images, containers, around } = this.engine();
    const removed: string[] = [];
    for (const name of names) {
      const image = this.imageOf(name);
      if (image === undefined || containers.all.some(({ record }) => record.imageId === image.id)) continue;
      const without = (list: readonly string[] = []) => list.filter((other) => other !== longName(name));
      const rest = { ...image, names: without(image.names), namesOnNodes: without(image.namesOnNodes) };
      images.byId.set(image.id, { ...rest, runBuilds: buildsOf(rest) });
      around.onBuildRemoved?.(longName(name));
      removed.push(name);
    }
    await this.sweep();
    await images.byId.save();
    for (const name of removed) around.tell('image', 'untag', name);
    return removed;
  }

  /** Runs a build. No step or blob is swept meanwhile, because it may be about to use it. */
  async holdSteps<T>(build: () => Promise<T>): Promise<T> {
    this.buildCount++;
    try {
      return await build();
    } finally {
      this.buildCount--;
    }
  }

  /** Deletes the steps that only Run has used, and that none of its builds needs. During a build it does nothing. */
  private async sweep(): Promise<void> {
    if (this.buildCount > 0) return;
    const { images, containers, format, collectGarbage } = this.engine();
    const all = [...images.byId.values()];
    const needed = new Set([
      ...all.flatMap(({ id, isOfRun, names, namesOnNodes = [] }) =>
        isOfRun && names.length + namesOnNodes.length === 0 ? [] : id,
      ),
      ...all.flatMap(buildsOf).flatMap(({ stageIds }) => stageIds),
      ...[...this.failedSteps.values()].flat(),
      ...containers.all.map(({ record }) => record.imageId),
    ]);
    for (const id of needed) needed.add(images.byId.get(id)?.parent ?? id);
    const unneeded = all.filter(({ id }) => !needed.has(id));
    if (unneeded.length === 0) return;

    for (const { id } of unneeded) images.byId.delete(id);
    format.blobs.release(unneeded.flatMap(blobsOf));
    await images.byId.save();
    await collectGarbage();
  }

  /** After a rebuild, the nodes may still have an earlier image under the name. */
  private imageOf(name: string): LocalImage | undefined {
    const all = [...this.engine().images.byId.values()];
    const named = all.filter((image) => buildsOf(image).some((build) => build.name === name));
    return named.find(({ names }) => names.includes(longName(name))) ?? named[0];
  }
}

const attemptKey = ({ project, image }: Pick<WantedBuild, 'project' | 'image'>): string => `${image} ${project}`;
