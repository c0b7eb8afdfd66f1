import { maskCommand } from '../../../base/index.ts';
import { familiarName, parseImageReference, shortId } from '../../../formats/index.ts';
import type { ContainerSummary, DockerOverview } from '../../../kubernetes/api/index.ts';
import type { MountSpec } from '../containers/container-mounts.ts';
import { hasEndedAsAsked, hideValues, ownEntrypointOf } from '../containers/container-report.ts';
import type { DockerContainer } from '../containers/docker-container.ts';
import type { Engine } from '../engine.ts';
import { anonymousLabel } from '../named-volumes.ts';
import { layerStacksOf } from './layer-stacks.ts';
import { createOwnLayerReader } from './own-layers.ts';

/** The command and the variables of a container never change. */
const maskedCommands = new WeakMap<DockerContainer, string>();

/** Returns a function that describes the engine. `onChange` is called when that has more to tell after a call. */
export function createOverview(engine: Engine, onChange: () => void): () => DockerOverview['status'] {
  const ownLayerOf = createOwnLayerReader(engine, onChange);
  const { hub, containers, bridges, volumes } = engine;
  return () => ({
    ...layerStacksOf(engine),
    pushed: Array.from(hub.pushed, ([name, { manifest }]) => ({ name: familiarName(name), digest: manifest.digest })),
    containers: containers.all
      .filter(({ isBuildStep }) => !isBuildStep)
      .map((container) => ({ ...summarize(engine, container), ownLayer: ownLayerOf(container) })),
    networks: bridges.userDefined.map(({ Name }) => Name),
    volumes: [...volumes.byName.keys()].filter((name) => !isAnonymous(engine, name)),
  });
}

function summarize(engine: Engine, container: DockerContainer): ContainerSummary {
  const { id, name, config, imageId, state, exitCode, networks, mounts } = container.record;
  const namespace = engine.bridges.members.get(id)?.namespace;
  // After a restart of the lab, only the exit code shows that the lab's end has stopped it.
  const hasEndedWithLab = exitCode !== 0 && container.run.end === undefined && !container.record.isOutOfMemory;
  return {
    name,
    image: namesImage(engine, config.Image, imageId) ? config.Image : shortId(imageId),
    imageId: shortId(imageId),
    command: maskedCommandOf(container),
    state: state === 'exited' && (hasEndedAsAsked(container) || hasEndedWithLab) ? 'stopped' : state,
    exitCode,
    project: config.Labels['com.docker.compose.project'],
    networks: Object.keys(networks),
    openPorts: [...(namespace?.openPorts ?? [])],
    loopbackPorts: [...(namespace?.loopbackPorts ?? [])],
    ports: container.ports,
    mounts: mounts.map((mount) => ({ type: mount.Type, source: sourceNameOf(engine, mount), target: mount.Target })),
  };
}

/** False once a newer image has taken the name. `docker ps` then shows the id too. */
function namesImage({ images }: Engine, name: string, imageId: string): boolean {
  return images.byId.get(imageId)?.names.includes(parseImageReference(name).name) === true;
}

function maskedCommandOf(container: DockerContainer): string {
  const known = maskedCommands.get(container);
  if (known !== undefined) return known;
  const { Cmd, Env } = container.record.config;
  const { mask } = hideValues(Env, () => '');
  const command = maskCommand([...ownEntrypointOf(container), ...(Cmd ?? [])].map(mask));
  maskedCommands.set(container, command);
  return command;
}

/** Of a user's folder, only the last part of its path is told. */
function sourceNameOf(engine: Engine, { Type, Source }: MountSpec): string {
  if (Type === 'bind') return Source.split(/[\\/]/).findLast((part) => part !== '') ?? Source;
  return isAnonymous(engine, Source) ? '' : Source;
}

const isAnonymous = ({ volumes }: Engine, name: string): boolean =>
  volumes.byName.get(name)?.Labels[anonymousLabel] !== undefined;
