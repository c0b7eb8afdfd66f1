import { createMutex, message, MessageError, objectsOf, sayError, textOf } from '../../../base/index.ts';
import {
  type BuildEnd,
  builtImageName,
  dockerNameOf,
  hasBuildSuffix,
  parseImageReference,
} from '../../../formats/index.ts';
import { resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Machine } from '../../../tools/shared/index.ts';
import { buildArguments } from '../../images/build-arguments.ts';
import type { Builder, BuildJob, BuildProgress, KnownImages } from '../../images/builder.ts';
import type { LocalCluster } from '../computer/local-clusters.ts';
import { findDocker, ProgramError, type RealDocker } from '../computer/real-docker.ts';
import type { RunMemory } from '../run-memory.ts';
import type { Session } from '../session.ts';
import { checkLoadedImages, loadCommand } from './load-images.ts';

/** What one run's builds use. */
export interface BuilderSetting {
  readonly machine: Machine;
  /** For the user's programs. */
  readonly environment: NodeJS.ProcessEnv;
  readonly cluster: LocalCluster;
  readonly session: Session;
  readonly memory: RunMemory;
  readonly signal: AbortSignal;
}

/** A build that the memory has. The user's Docker gets no label, because that would change the image. */
interface RememberedBuild {
  readonly name: string;
  readonly image: string;
  readonly id: string;
  readonly fingerprint: string;
}

const topic = 'builds';
const buildsMax = 200;
/** BuildKit names the line of a failed instruction, such as `Dockerfile:12`. */
const failedLine = /^\S*(?:docker|container)file\S*:(\d+)$/im;

/** Builds with the user's own docker, for one run. It removes no image, and a project without builds needs no docker. */
export class RealBuilder implements Builder {
  readonly takesContext: boolean = false;
  private readonly setting: BuilderSetting;
  private readonly mutex = createMutex();
  private docker: Promise<RealDocker> | undefined;

  constructor(setting: BuilderSetting) {
    this.setting = setting;
  }

  /** A pod that has started from a build shows that it was loaded. Any other build is loaded again. */
  async readImages(project: string): Promise<KnownImages> {
    const remembered = await this.recall(project);
    if (remembered.length === 0) return { builds: [], userImages: [], publicImages: [], baseImages: [] };
    const [ids, running] = await Promise.all([this.listImages(project), this.listRunningImages()]);
    const builds = remembered.flatMap(({ name, image, id, fingerprint }) =>
      ids.get(name) === id ? { name, image, project, fingerprints: [fingerprint], isOnNodes: running.has(name) } : [],
    );
    return { builds, userImages: [], publicImages: [], baseImages: baseImagesAmong(ids) };
  }

  /** Docker reads the files later than the fingerprint does, so that can't be the name. */
  nameBuild(image: string): string {
    return builtImageName(image, { nowMs: this.setting.machine.clock.nowMs() });
  }

  async build(job: BuildJob, { onEvent, signal }: BuildProgress): Promise<BuildEnd> {
    const { project, recipe, builtImage } = job;
    const docker = await this.findDocker(project);
    const words = buildArguments(this.setting.machine.files, project, recipe, tagFor(docker, builtImage));
    job.announce(builtImage);
    try {
      const onText = (text: string): void => onEvent({ type: 'output', text });
      await docker.run(['docker', 'build', ...words], { folder: project, signal, onText });
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      return {
        error: error.lastLine || sayError(error, this.setting.machine.errors.t),
        line: Number(failedLine.exec(error.errors)?.[1]) || undefined,
      };
    }
    return { builtImage: await this.mutex(() => this.remember(job)) };
  }

  async load(names: readonly string[], { onEvent, signal }: BuildProgress): Promise<void> {
    const { cluster, machine } = this.setting;
    const place = { folder: machine.homeFolder, signal };
    const docker = await this.findDocker(place.folder);
    const tags = names.map((name) => tagFor(docker, name));
    for (const command of tags.flatMap((tag) => [loadCommand(cluster, tag)].filter((each) => each !== undefined))) {
      onEvent({ type: 'step', title: message('Loading the images into the nodes'), command });
      await docker.run(command, { ...place, onText: (text) => onEvent({ type: 'output', text }) });
    }
    await checkLoadedImages(tags, cluster, (command) => docker.run(command, place));
  }

  async removeUnused(): Promise<readonly string[]> {
    return [];
  }

  /** Resolves with the name of an earlier build that has given the same image, or else with the job's. */
  private async remember(job: BuildJob): Promise<string> {
    const { project, builtImage } = job;
    const image = dockerNameOf(job.image);
    const ids = await this.listImages(project);
    const id = ids.get(builtImage);
    if (id === undefined) return builtImage;
    const remembered = await this.recall(project);
    const name =
      remembered.find((each) => each.image === image && each.id === id && ids.get(each.name) === id)?.name ??
      builtImage;

    // If a file has changed during the build, nobody knows which contents the image has.
    const context = await job.listContext().catch(() => undefined);
    if (context === undefined || (await job.fingerprintOf(context, job.baseImages)) !== job.fingerprint) return name;
    // The build may have pulled its base.
    const fingerprint = await job.fingerprintOf(context, baseImagesAmong(ids));
    const others = remembered.filter((each) => each.image !== image || each.fingerprint !== fingerprint);
    await this.setting.memory.write(project, topic, [...others, { name, image, id, fingerprint }].slice(-buildsMax));
    return name;
  }

  private async recall(project: string): Promise<readonly RememberedBuild[]> {
    return objectsOf(await this.setting.memory.read(project, topic)).map(({ name, image, id, fingerprint }) => ({
      name: textOf(name),
      image: textOf(image),
      id: textOf(id),
      fingerprint: textOf(fingerprint),
    }));
  }

  /** The id of each name that Docker has. */
  private async listImages(folder: string): Promise<ReadonlyMap<string, string>> {
    const docker = await this.findDocker(folder);
    const format = '--format={{.Repository}}:{{.Tag}} {{.ID}}';
    const text = await docker.run(['docker', 'images', '--no-trunc', format], { folder, signal: this.setting.signal });
    const rows = text.split('\n').map((line) => line.trim().split(' '));
    return new Map(
      rows.flatMap(([name = '', id]) => (id && !name.includes('<none>') ? [[dockerNameOf(name), id] as const] : [])),
    );
  }

  private async listRunningImages(): Promise<ReadonlySet<string | undefined>> {
    const { items } = await this.setting.session.client.resource(resourceRefs.Pod).list();
    const started = items.filter(({ status }) => status?.phase === 'Running' || status?.phase === 'Succeeded');
    // One pod that can't pull it shows that a node lacks it.
    const unpulled = items.flatMap(({ status }) =>
      [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].flatMap(({ image, imageID }) =>
        imageID ? [] : dockerNameOf(image),
      ),
    );
    const images = started
      .flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers])
      .map(({ image }) => image);
    return new Set(images.filter((image = '') => !unpulled.includes(image)));
  }

  private findDocker(folder: string): Promise<RealDocker> {
    const { cluster, environment, signal } = this.setting;
    const loader = loadCommand(cluster, 'IMAGE')?.[0];
    this.docker ??= findDocker(environment, loader === undefined ? [] : [loader], { folder, signal }).then((docker) => {
      if (!docker.isPodman || loader !== undefined) return docker;
      throw new MessageError(
        message('Your docker is {0}, whose images {1} cannot see. Use the docker of {1}.', 'Podman', cluster.tool),
      );
    });
    return this.docker;
  }
}

/** Podman puts localhost/ before a short name, but a node looks for it under docker.io/. */
const tagFor = ({ isPodman }: RealDocker, name: string): string => (isPodman ? parseImageReference(name).name : name);

const baseImagesAmong = (ids: ReadonlyMap<string, string>): KnownImages['baseImages'] =>
  [...ids].filter(([name]) => !hasBuildSuffix(name));
