import {
  createMasker,
  decodeText,
  isSecretName,
  messageOf,
  secretValuesOf,
  withoutColours,
} from '../../../base/index.ts';
import { familiarName, withoutBuildSuffix } from '../../../formats/index.ts';
import type { FailedBuild } from '../../../kubernetes/api/index.ts';
import { resolvePath } from '../../../linux/kernel/index.ts';
import { CommandFailed } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { listFiles } from '../files/list-files.ts';
import type { LocalImage } from '../images/local-images.ts';
import type { Builder, BuildRequest } from './builder.ts';

const textLengthMax = 4096;
const lineLengthMax = 1024;
const filesMax = 40;

/** Builds an image, and keeps the engine's last failed build true. folder: the build context, if the client names it. */
export async function buildAndRecord(engine: Engine, builder: Builder, folder?: string): Promise<LocalImage> {
  const { request } = builder;
  const { context, dockerfile: dockerfileName } = request;
  const tags = request.tags.map(({ name }) => familiarName(name));
  // The builder removes these two files if they are ignored.
  const dockerfile = startOfFile(request, dockerfileName) ?? '';
  const ignoreRules = startOfFile(request, '.dockerignore');

  try {
    const image = await engine.runBuilds.holdSteps(() => builder.build());
    const last = engine.failedBuild;
    if (last && isRebuild(last, tags, folder, dockerfileName)) setFailedBuild(engine, undefined);
    return image;
  } catch (error) {
    await engine.images.byId.save().catch(() => undefined); // its steps so far. The first error is the one to report
    if (builder.isCancelled) throw error;
    const mask = createMasker({ values: privateValuesOf(request) });
    const files = listFiles(context.rootVolume.root);
    const { instruction, output } = builder;
    setFailedBuild(engine, {
      ...{ tags, folder, dockerfileName, dockerfile, ignoreRules },
      instruction: instruction && mask(instruction.text).slice(0, lineLengthMax),
      line: instruction?.line,
      error: mask(messageOf(error)).slice(0, lineLengthMax),
      exitCode: error instanceof CommandFailed ? error.exitCode : undefined,
      output: mask(withoutColours(output)).slice(-textLengthMax),
      contextFiles: files.length > filesMax ? [...files.slice(0, filesMax), '…'] : files,
      endedAtMs: engine.around.world.clock.nowMs(),
    });
    throw error;
  }
}

/** Replaces the last failed build, and tells the lab. */
export function setFailedBuild(engine: Engine, build: FailedBuild | undefined): void {
  engine.failedBuild = build;
  engine.around.onFailedBuild?.(build);
}

/** One folder can have the Dockerfiles of several images. A build without a tag or folder has nothing to match. */
function isRebuild(failed: FailedBuild, tags: readonly string[], folder: string | undefined, name: string): boolean {
  // Each build of a run has a tag of its own.
  if (failed.tags.some((tag) => tags.map(withoutBuildSuffix).includes(withoutBuildSuffix(tag)))) return true;
  if (failed.folder === undefined) return failed.tags.length === 0;
  return failed.folder === folder && failed.dockerfileName === name;
}

function startOfFile({ context }: BuildRequest, name: string): string | undefined {
  const path = resolvePath('/', name);
  if (context.find(path)?.node.kind !== 'file') return undefined;
  const bytes = context.readFile(path);
  const text = decodeText(bytes.subarray(0, textLengthMax));
  // Half of a line could be half of a secret, which no masker knows.
  return bytes.length > textLengthMax ? `${text.slice(0, text.lastIndexOf('\n') + 1)}…` : text;
}

/** Only the engine knows these values, so no later reader could mask them. */
const privateValuesOf = ({ args, secrets }: BuildRequest): readonly string[] =>
  [
    ...[...args].flatMap(([name, value]) => (value && isSecretName(name) ? value : [])),
    ...Array.from(secrets.values(), (bytes) => decodeText(bytes)),
  ].flatMap((value) => secretValuesOf(value));
