import type { Container } from './container.ts';
import type { ImageService, RuntimeService } from './cri.ts';
import { createImageService, type ImageStore } from './image-service.ts';
import type { RuntimeAccess } from './node-shell/node-access.ts';
import { fetchNodeVersion } from '../../images/index.ts';
import type { RuntimeSpec } from './runtime-spec.ts';
import { Runtime } from './runtime.ts';

/** Creates the container runtime of one node. Kubernetes: containerd behind the CRI. */
export function createRuntime(spec: RuntimeSpec): {
  readonly runtime: RuntimeService;
  readonly images: ImageService;
  /** For a shell on the node. */
  readonly access: RuntimeAccess;
  /** For Docker, which also sends signals and lists processes. Throws RuntimeError NotFound. */
  readonly containerOf: (containerId: string) => Container;
  /**
   * Kills the first running container of a pod as if it had filled its memory. Returns its name, or undefined if none
   * is running.
   */
  readonly fillMemory: (podUid: string) => string | undefined;
} {
  const store: ImageStore = spec.images ?? new Map();
  const images = createImageService({
    registry: spec.registry,
    store,
    pushedImage: spec.options?.pushedImage,
    loadedImage: spec.options?.loadedImage,
    pinnedName: spec.pinnedName,
    ownImages: spec.options?.ownImages,
    unknownImages: spec.options?.lenientPlaceholders ? 'named-placeholder' : (spec.options?.unknownImages ?? 'error'),
    async fetchNode(reference, version) {
      const files = spec.options?.processFiles;
      const note = await fetchNodeVersion(files?.packages, reference, version);
      if (note !== undefined)
        files?.onVersionNote?.(`${spec.nodeName} pulled node:${reference.tag ?? version}. ${note}`);
    },
  });
  const runtime = new Runtime(spec, store);
  return {
    runtime,
    images,
    access: runtime.access(),
    containerOf: (id) => runtime.container(id),
    fillMemory: (podUid) => runtime.fillMemory(podUid),
  };
}

/** Loads the code of a node's shell, which most labs never need. */
export const loadNodeShell = (): Promise<typeof import('./node-shell/session.ts')> => import('./node-shell/session.ts');
