import { compileRegex } from '../../../base/index.ts';
import {
  decodeTextFile,
  dockerfileBytesMax,
  familiarName,
  type ImageReference,
  type Instruction,
  pairWordsOf,
  parseDockerfile,
  parseImageReference,
  readDockerignore,
  shortId,
  wordsOf,
  neededFor,
} from '../../../formats/index.ts';
import { containerUser, type FileSystem, type FolderNode, resolvePath } from '../../../linux/kernel/index.ts';
import type { OpenMount } from '../containers/container-mounts.ts';
import { CommandFailed, refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { digestOf } from '../files/blobs.ts';
import { changesOf, copyOf, type TreeEntry } from '../files/file-tree.ts';
import { timeText } from '../identifiers.ts';
import type { LocalImage } from '../images/local-images.ts';
import type { ImageStep } from '../images/oci-image.ts';
import { type Progress, pullImage } from '../images/pull-and-push.ts';
import { createRequest, type RunConfig, runConfig, toEnv, variablesOf } from '../run-config.ts';
import { commandOfRun, configure } from './config-instructions.ts';
import { planCopy } from './copy-instruction.ts';
import { mountOptionsOf, planMount, planSecret } from './run-mounts.ts';

/** So much of a .dockerignore is searched for the Dockerfile's name. */
const ignoreBytesMax = 4096;
const userFileBytesMax = 1024 * 1024;
/** Enough for the first steps of a new stage, before it copies from the previous one. */
const recentTreesMax = 4;
const outputLengthMax = 16_384;

/** The ARGs that BuildKit declares by itself. */
const platformArgs = ['BUILD', 'TARGET'].flatMap((side) =>
  Object.entries({ PLATFORM: 'linux/amd64', OS: 'linux', ARCH: 'amd64' }).map(
    ([name, value]) => [side + name, value] as const,
  ),
);

export interface BuildRequest {
  /** The files that the client has sent. */
  readonly context: FileSystem;
  readonly dockerfile: string;
  readonly tags: readonly ImageReference[];
  readonly args: ReadonlyMap<string, string | null>;
  readonly labels: Readonly<Record<string, string>>;
  /** The content of each secret, by its id. */
  readonly secrets: ReadonlyMap<string, Uint8Array>;
  /** The last stage to build, or the empty text. */
  readonly target: string;
  readonly usesCache: boolean;
  /** Pulls base images even if they are present. */
  readonly alwaysPulls: boolean;
  readonly progress: Progress;
  /** Resolves when the client is gone. */
  readonly closed: Promise<void>;
  /** Set for *Run in the Lab*, whose steps may be removed later. Returns the name that takes the place of `tags`. */
  readonly recordRun?: (image: LocalImage, stageIds: readonly string[]) => ImageReference;
}

/** What is built between one FROM and the next. */
interface Stage {
  readonly name: string | undefined;
  readonly args: Map<string, string>;
  /** Undefined after FROM scratch, and if the stage is skipped. */
  image: LocalImage | undefined;
  hasCmd: boolean;
}

/** Builds an image as Docker's classic builder does: each instruction makes an image from the one before. */
export class Builder {
  readonly request: BuildRequest;
  /** The instruction that runs, or that has failed. */
  instruction: Instruction | undefined;
  /** The end of what its command has written. */
  output = '';
  /** True once the client is gone. */
  isCancelled = false;
  private readonly engine: Engine;
  private readonly stages: Stage[] = [];
  /** The ARGs before the first FROM. */
  private readonly firstArgs = new Map<string, string>(platformArgs);
  private readonly declared = new Set<string>();
  private readonly results = new Map<string, 'cached' | 'built'>();
  /** Keeps the latest trees alive in the weak cache, so that the next steps don't unpack their layers again. */
  private recentTrees: readonly FolderNode[] = [];

  constructor(engine: Engine, request: BuildRequest) {
    this.engine = engine;
    this.request = request;
    void request.closed.then(() => (this.isCancelled = true));
  }

  /** The id of the latest step of each stage. */
  get stageIds(): readonly string[] {
    return this.stages.flatMap(({ image }) => image?.id ?? []);
  }

  /** Throws DockerError. */
  async build(): Promise<LocalImage> {
    const { instructions, skipped } = instructionsOf(this.request);
    removeIgnored(this.request);
    this.engine.images.lastBuild = this.results;
    for (const [index, instruction] of instructions.entries()) {
      if (this.isCancelled) refuse(499, 'context canceled');
      this.instruction = instruction;
      this.output = '';
      await this.say(`Step ${index + 1}/${instructions.length} : ${instruction.text}`);
      if (skipped.has(instruction)) {
        this.stages.push({ name: undefined, args: new Map(), image: undefined, hasCmd: false });
        await this.say(' ---> Skipping this stage, because the image does not need it');
        continue;
      }
      const stage = this.stages.at(-1);
      if (instruction.name === 'FROM') await this.beginStage(instruction);
      else if (stage !== undefined) await this.step(stage, instruction);
      else if (instruction.name === 'ARG')
        this.declareArgs(pairWordsOf(instruction.rest, this.firstArgs), this.firstArgs);
      else refuse(400, 'no build stage in current context');
      if (this.stages.length > 0) await this.say(` ---> ${shortId(this.stages.at(-1)?.image?.id ?? '')}`);
    }
    this.instruction = undefined;
    const image = this.stages.at(-1)?.image ?? refuse(400, 'No image was generated. Is your Dockerfile empty?');
    const unused = [...this.request.args.keys()].filter((name) => !this.declared.has(name) && !/_proxy$/i.test(name));
    if (unused.length > 0)
      await this.say(`[Warning] One or more build-args [${unused.sort().join(' ')}] were not consumed`);
    const tags = this.request.recordRun ? [this.request.recordRun(image, this.stageIds)] : this.request.tags;
    await this.engine.images.add(image, tags);
    await this.request.progress({ aux: { ID: image.id } });
    await this.say(`Successfully built ${shortId(image.id)}`);
    for (const { name } of tags) await this.say(`Successfully tagged ${familiarName(name)}`);
    return image;
  }

  private async beginStage({ rest }: Instruction): Promise<void> {
    const [base = '', ...others] = wordsOf(rest, this.firstArgs);
    if (others.length > 0 && (others.length !== 2 || others[0]?.toUpperCase() !== 'AS'))
      refuse(400, 'FROM requires either one or three arguments');
    const image = base === 'scratch' ? undefined : await this.imageNamed(base);
    this.stages.push({ name: others[1]?.toLowerCase(), args: new Map(), image, hasCmd: false });
  }

  /** An earlier stage, or an image, which is pulled if needed. */
  private async imageNamed(name: string): Promise<LocalImage | undefined> {
    const stage = this.stages.find((other, index) => other.name === name.toLowerCase() || String(index) === name);
    if (stage !== undefined) return stage.image;
    const present = this.request.alwaysPulls ? undefined : this.engine.images.find(name);
    const image = present ?? (await pullImage(this.engine, parseImageReference(name), this.request.progress));
    return image;
  }

  private declareArgs(words: readonly string[], args: Map<string, string>): void {
    for (const word of words) {
      const [name = ''] = word.split('=', 1);
      this.declared.add(name);
      const value = this.request.args.get(name) ?? variablesOf([word]).get(name) ?? this.firstArgs.get(name);
      if (value !== undefined) args.set(name, value);
    }
  }

  private async step(stage: Stage, instruction: Instruction): Promise<void> {
    const { images, format, around, stepCache } = this.engine;
    const { name, rest, flags, documents, text } = instruction;
    const base = stage.image;
    const before = base?.config ?? runConfig(null, '');
    const variables = new Map([...stage.args, ...variablesOf(before.Env)]);
    if (name === 'ARG') this.declareArgs(pairWordsOf(rest, variables), stage.args);
    const config = { ...before, ...configure(instruction, before, variables, stage.hasCmd) };
    stage.hasCmd ||= name === 'CMD';
    const filesOf = async (from: string | undefined) =>
      from === undefined ? this.request.context : copyOf(await this.treeOf(await this.imageNamed(from)));
    const source = await filesOf(flags.get('from'));
    const copy =
      name === 'COPY' || name === 'ADD' ? await planCopy(instruction, variables, source, around.pause) : undefined;
    const workingFolder = config.WorkingDir || '/';
    const mounts = [];
    const secrets = [];
    for (const options of mountOptionsOf(instruction, variables))
      if (options.get('type') === 'secret') secrets.push(planSecret(options, this.request.secrets, workingFolder));
      else mounts.push(...(await planMount(options, await filesOf(options.get('from')), workingFolder, around.pause)));
    const description = [text, [...variables], copy?.digest, ...mounts.map(({ digest }) => digest), ...documents];

    const cacheKey = await digestOf([JSON.stringify([base?.id, ...description])], around.pause);
    const cached = this.request.usesCache
      ? [...images.byId.values()].findLast((one) => one.cacheKey === cacheKey)
      : undefined;
    if (cached !== undefined) {
      stage.image = cached;
      if (cached.isOfRun && !this.request.recordRun) images.byId.set(cached.id, { ...cached, isOfRun: false });
      if (!this.results.has(cached.id)) this.results.set(cached.id, 'cached'); // an earlier stage may have built it
      return this.say(' ---> Using cache');
    }
    const sharedKey = (await stepCache?.keyOf(base, description)) ?? '';
    const reused = name === 'RUN' && this.request.usesCache ? await stepCache?.findLayer(sharedKey) : undefined;
    let changes: ImageStep['changes'] = reused;
    if (reused !== undefined) await this.say(' ---> Using cache');
    else if (name === 'RUN')
      changes = await this.run(
        base,
        {
          Cmd: commandOfRun(instruction, config),
          Env: [...toEnv(variables), ...secrets.flatMap((secret) => secret.variables)],
        },
        [...mounts, ...secrets.flatMap((secret) => secret.mounts)],
      );
    else if (copy !== undefined || name === 'WORKDIR') {
      const tree = await this.treeOf(base);
      const files = copyOf(tree);
      const isNew = files.find(workingFolder) === undefined;
      files.makeFolders(workingFolder);
      const { uid, gid } = containerUser(tree, config.User || 'root', undefined);
      if (isNew) files.changeOwner(workingFolder, uid, gid);
      await copy?.into(files, workingFolder);
      changes = changesOf(files.rootVolume.root, tree);
    }
    const created = timeText(around.world.clock.nowMs());
    const image = await format.extend(base, { created, createdBy: text, config, changes });
    await stepCache?.add(sharedKey, image, name !== 'RUN' ? 'other' : reused ? 'reused' : 'ran');
    this.results.set(image.id, 'built');
    stage.image = images.addUnsaved({
      ...image,
      parent: base?.id,
      cacheKey,
      ...(this.request.recordRun && { isOfRun: true }),
    });
    // The end of the build saves the others, which are quick to repeat after a crash.
    if (name === 'RUN') await images.byId.save();
  }

  /** Runs a command in a container, and returns what it has changed. */
  private async run(
    image: LocalImage | undefined,
    own: Pick<RunConfig, 'Cmd' | 'Env'>,
    mounts: readonly OpenMount[],
  ): Promise<Iterable<TreeEntry>> {
    const { containers } = this.engine;
    const { progress, closed } = this.request;
    if (image === undefined) return refuse(400, 'RUN needs an image with a shell, but scratch is empty');
    await this.treeOf(image);
    const bare = { ...image, config: { ...image.config, Entrypoint: null, Volumes: {}, Healthcheck: null } };
    const request = createRequest({ ...own, Image: image.id }, 'RUN');
    const container = await containers.create('', request, bare);
    container.isBuildStep = true;
    container.buildMounts = mounts;
    try {
      await this.say(` ---> Running in ${shortId(container.id)}`);
      const decoder = new TextDecoder();
      container.listen((_, chunk) => {
        const stream = decoder.decode(chunk, { stream: true });
        this.output = (this.output + stream).slice(-outputLengthMax);
        return progress({ stream });
      });
      await container.start();
      await Promise.race([container.exited, closed.then(() => container.stop(0))]);
      const { exitCode } = container.record;
      if (exitCode !== 0) throw new CommandFailed(own.Cmd?.join(' ') ?? '', exitCode);
      await this.say(` ---> Removed intermediate container ${shortId(container.id)}`);
      return await container.changes();
    } finally {
      await containers.remove(container, { force: true, volumes: true });
    }
  }

  private async treeOf(image: LocalImage | undefined): Promise<FolderNode> {
    const tree = await this.engine.format.treeOf(image ?? { layers: [] });
    this.recentTrees = [tree, ...this.recentTrees].slice(0, recentTreesMax);
    return tree;
  }

  private say(line: string): Promise<void> {
    return this.request.progress({ stream: `${line}\n` });
  }
}

/** Clients send the Dockerfile and .dockerignore even if they are ignored. COPY must not find them then. */
function removeIgnored({ context, dockerfile }: BuildRequest): void {
  const isFile = (name: string) => context.find(resolvePath('/', name))?.node.kind === 'file';
  if (!isFile('.dockerignore')) return;
  const text = decodeUserFile(context.readFile('/.dockerignore'), '.dockerignore').slice(-ignoreBytesMax);
  const { isIgnored } = readDockerignore(text, compileRegex);
  for (const name of ['.dockerignore', dockerfile])
    if (isFile(name) && isIgnored(name)) context.remove(resolvePath('/', name));
}

function decodeUserFile(bytes: Uint8Array, name: string): string {
  if (bytes.length > userFileBytesMax) refuse(413, `${name} is larger than ${userFileBytesMax / 1024} KiB`);
  return decodeTextFile(bytes);
}

/** The instructions that the target needs, and one for each label of the request. */
function instructionsOf({
  context,
  dockerfile,
  target,
  labels,
}: BuildRequest): NonNullable<ReturnType<typeof neededFor>> {
  // On Windows and macOS the client finds DockerFile, too, and sends it under that name.
  const similar = context.list('/').filter((name) => name.toLowerCase() === dockerfile.toLowerCase());
  const path = [dockerfile, ...similar].map((name) => resolvePath('/', name)).find((one) => context.find(one));
  const bytes = context.readFile(path ?? refuse(400, `Cannot locate specified Dockerfile: ${dockerfile}`));
  if (bytes.length > dockerfileBytesMax) refuse(413, `the Dockerfile is larger than ${dockerfileBytesMax / 1024} KiB`);
  const all = parseDockerfile(decodeUserFile(bytes, 'the Dockerfile'));
  if (all.length === 0) refuse(400, `the Dockerfile (${dockerfile}) cannot be empty`);
  const { instructions, skipped } =
    neededFor(all, target) ?? refuse(400, `target stage "${target}" could not be found`);
  const escaped = (pair: string) =>
    pair
      .replace(/\s/g, ' ')
      .replace(/[ "$\\]/g, '\\$&')
      .replaceAll("'", `"'"`);
  const lines = toEnv(Object.entries(labels)).map((pair) => `LABEL ${escaped(pair)}`);
  return { instructions: [...instructions, ...parseDockerfile(lines.join('\n'))], skipped };
}
