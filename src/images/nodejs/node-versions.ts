import { messageOf, serverText, runtimeDifferences } from '../../base/index.ts';
import type { DownloadProgress, NodeBinary, Packages } from '../../platform/index.ts';
import type { ImageReference } from '../../formats/index.ts';
import { type Process, reportDifference } from '../../linux/kernel/index.ts';

/** The preload does not run in older versions. */
const majorMin = 14;

/**
 * Call it when an image is pulled; `version` is its NODE_VERSION. Fetches Node.js if the image is `node` or distroless, and
 * names another major version than the lab's own. Images that are built from it then run this version too. Returns a
 * sentence for the learner, if there is something to know. Never rejects, and waits at most a minute.
 */
export async function fetchNodeVersion(
  packages: Packages | undefined,
  reference: ImageReference,
  version: string | undefined,
  onProgress: DownloadProgress = () => undefined,
): Promise<string | undefined> {
  const isDistroless = reference.repository.startsWith('gcr.io/distroless/nodejs');
  const isNodeImage = isDistroless || reference.repository === 'docker.io/library/node';
  if (packages === undefined || version === undefined || !isNodeImage) return undefined;
  const major = majorOf(version);
  if (major === majorOf(packages.ownNodeVersion)) return undefined;
  if (major < majorMin)
    return insteadText(packages, version, serverText("the lab can't run versions before {0}", majorMin));
  try {
    const isNamed = isDistroless || /^\d/.test(reference.tag ?? '');
    const binary = await (isNamed ? packages.fetchNode(version, onProgress) : packages.findNode(version));
    if (typeof binary !== 'object')
      return insteadText(packages, version, serverText('only a tag such as node:{0} fetches it', major));
    if (!binary.canConfine)
      return serverText(
        'Node.js {0} has no permission model to keep programs away from your files. Run only programs that you trust.',
        binary.version,
      );
    return binary.version === version
      ? undefined
      : `Node.js ${binary.version} runs instead of ${version}, which has no package for this machine.`;
  } catch (error) {
    return insteadText(packages, version, messageOf(error));
  }
}

/** The Node.js for a process. Undefined: the lab's own. Never downloads. */
export async function chooseNode(packages: Packages | undefined, process: Process): Promise<NodeBinary | undefined> {
  const version = process.variable('NODE_VERSION') ?? '';
  const major = majorOf(version);
  if (packages === undefined || major < majorMin || major === majorOf(packages.ownNodeVersion)) return undefined;
  const binary = await process.block(packages.findNode(version));
  if (binary !== 'missing') return binary;
  const explanation = insteadText(
    packages,
    version,
    serverText('it is not downloaded. Try: docker pull node:{0}', version),
  );
  reportDifference(process, runtimeDifferences.otherNode(explanation, version));
  return undefined;
}

/** The first number of a version such as 18.20.8. For other texts, 0. */
export function majorOf(version: string): number {
  return Number(/^(\d{1,3})\.\d{1,3}\.\d{1,3}$/.exec(version)?.[1] ?? 0);
}

function insteadText(packages: Packages, version: string, reason: string): string {
  return serverText('Node.js {0} runs instead of {1}: {2}', packages.ownNodeVersion, version, reason);
}
