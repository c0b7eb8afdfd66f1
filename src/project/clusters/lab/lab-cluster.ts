import {
  addOnOfImage,
  isAbsentImage,
  message,
  otherLanguage,
  placeholderNamed,
  placeholderPrefix,
} from '../../../base/index.ts';
import { type MissingImage, originalRepositoryOf } from '../../../formats/index.ts';
import {
  appliedFilesPath,
  appliedSourcesPath,
  limitAppliedFiles,
  parseAppliedSources,
} from '../../../formats/messages/index.ts';
import { isLabProvisioner } from '../../../kubernetes/api/index.ts';
import { findLabAccess, type LabAccess } from '../../../tools/docker/index.ts';
import type { ClientConfig } from '../../../tools/kubectl/index.ts';
import { emptyKubeconfig, loadKubeconfig, type Machine, noLabError } from '../../../tools/shared/index.ts';
import { addOnOfKind, readLabOpenPorts } from '../../apply/index.ts';
import type { ClusterAdapter, ImageLimit } from '../cluster.ts';
import { keepConnection } from '../connection.ts';
import { createRunMemory, type RunMemory } from '../run-memory.ts';
import { openSession } from '../session.ts';
import { createLabBuilder, type LabBuilder } from './lab-builder.ts';

/**
 * The lab as its administrator. The machine's KUBECONFIG must be the lab's own file, unless it has `labAccess`. Connecting
 * rejects with LabUnreachable if there is no lab, and a stopped one fails at a request. `memory` replaces the lab's own.
 */
export function createLabCluster(
  machine: Machine & { readonly labAccess?: LabAccess },
  memory?: RunMemory,
): ClusterAdapter & { readonly builder: LabBuilder } {
  const builder = createLabBuilder(machine);
  const { connect, dispose } = keepConnection(machine, () => readLabConfig(machine));
  return {
    builder,
    connect,
    async open(write) {
      const session = openSession(await connect(), write);
      const { api } = session.kubectl;
      return {
        ...session,
        builder,
        memory:
          memory ??
          createRunMemory(machine.files, (path, body) => (body ? api.text('POST', path, { body }) : api.get(path))),
        records: {
          list: () => api.get(appliedSourcesPath).then(parseAppliedSources),
          async add(files) {
            await api.text('POST', appliedFilesPath, { body: limitAppliedFiles(files) });
          },
        },
        isShared: false,
        publishesPorts: true,
        isSimulated: true,
        addOnOf: addOnOfKind,
        adapt: (object) => object,
        scope: (command) => command,
        findImageLimits: (images) => findImageLimits(builder, images),
        mayProvision: isLabProvisioner,
        readOpenPorts: (pod) => readLabOpenPorts(session, pod),
      };
    },
    dispose() {
      dispose();
      builder.dispose();
    },
  };
}

async function readLabConfig(machine: Machine): Promise<ClientConfig> {
  const { apiServer } = await findLabAccess(machine).catch(async () => {
    throw noLabError(await loadKubeconfig(machine, ''), machine.errors.t);
  });
  return {
    server: apiServer,
    isLab: true,
    contextName: 'drydock',
    namespace: 'default',
    isNamespaceGiven: false,
    headers: {},
    timeoutMs: 0,
    loaded: { files: [], isExplicit: false, merged: emptyKubeconfig },
  };
}

async function findImageLimits(builder: LabBuilder, images: readonly string[]): Promise<Map<string, ImageLimit>> {
  const missing = await builder.read<readonly MissingImage[]>('/drydock/missing-images', images);
  const limits = new Map<string, ImageLimit>();
  for (const image of images) {
    const limit = limitOf(
      image,
      missing.find((each) => each.image === image),
    );
    if (limit !== undefined) limits.set(image, limit);
  }
  return limits;
}

/** A misspelt name is no limit, because no other cluster has that image either. *Why?* offers its fix. */
function limitOf(image: string, missing: MissingImage | undefined): ImageLimit | undefined {
  // The user has asked for this placeholder by its name.
  if (image.startsWith(placeholderPrefix) || missing?.cause === 'misspelt') return undefined;
  const repository = originalRepositoryOf(image);
  if (missing === undefined) {
    const program = placeholderNamed(repository);
    if (program === undefined) return undefined;
    return { reason: message('This is only a placeholder: the lab cannot run {0}.', program), isPlaceholder: true };
  }

  const language = otherLanguage('image', repository);
  if (language !== undefined) return { reason: message('This lab cannot run {0} programs.', language) };
  if (missing.cause === 'newer')
    return { reason: message('The lab does not know this tag. Its list may be older than the tag.') };
  if (missing.cause === 'digest')
    return { reason: message('The lab’s images have other digests. Here, name it only by its tag.') };
  const addOn = addOnOfImage(repository);
  if (addOn !== undefined) return { reason: message(addOn.advice) };
  // Any other name may be the project's own.
  return {
    reason: isAbsentImage(repository)
      ? message('The lab does not have this image.')
      : message('The lab does not have this image, and no Dockerfile builds it.'),
  };
}
