import { differenceReason, lenientAnnotation, strictInitIn } from '../../../base/index.ts';
import type { Container } from '../../../kubernetes/api/index.ts';
import { containerDifferences } from '../../../kubernetes/portability/index.ts';
import type { ContainerConfig, ImageState } from '../../containers/index.ts';
import { hostPathOf } from '../volumes/host-path.ts';
import { objectTexts } from '../volumes/object-data.ts';
import { AccessLog, needsAccessLog } from './access-log.ts';
import { buildEnvironment, environmentRecord, expand } from './environment.ts';
import type { DrivenPod } from './node-context.ts';
import { placeholderCommand } from './placeholder-command.ts';
import type { PodVolumes } from './pod-volumes.ts';
import { limitsIn } from './resize.ts';
import { privilegesOf, runAs, verifyRunAsNonRoot } from './security-context.ts';
import { StartInputs } from './start-inputs.ts';

/**
 * Builds the runtime's config of a container. Throws ContainerConfigError.
 * Kubernetes: kuberuntime_container.go, generateContainerConfig.
 */
export async function containerConfig(
  owner: DrivenPod,
  volumes: PodVolumes,
  spec: Container,
  attempt: number,
  image: ImageState,
): Promise<ContainerConfig> {
  const { pod, context } = owner;
  const { namespace = '' } = pod.metadata;
  const variables = await context.serviceVariables(pod);
  const environment = buildEnvironment({
    pod,
    container: spec,
    podIp: owner.podIp,
    hostIp: context.hostIp,
    nodeName: context.nodeName,
    allocatable: context.allocatable,
    serviceVariables: variables,
    data(kind, name) {
      const object =
        kind === 'ConfigMap' ? context.configMaps.peek(namespace, name) : context.secrets.peek(namespace, name);
      return object === undefined ? undefined : objectTexts(kind, object);
    },
  });
  const expanded = (texts: readonly string[]) => texts.map((text) => expand(text, (name) => environment.get(name)));
  const lenient = context.lenientPlaceholders ? image : undefined;
  const placeholder = placeholderCommand(pod, spec, lenient);
  // The user of the real image is unknown.
  if (lenient === undefined || placeholder === undefined) verifyRunAsNonRoot(pod, spec, image.user);
  if (attempt === 0)
    for (const { text } of containerDifferences(pod, spec, image.user))
      owner.tell('Normal', differenceReason, text, spec.name);
  const user = runAs(pod, spec);
  const privileges = privilegesOf(spec);
  const target = pod.spec.ephemeralContainers?.find(({ name }) => name === spec.name)?.targetContainerName;
  const targetId = target === undefined ? undefined : owner.worker.container(target)?.newestRun?.containerId;
  const inputs = StartInputs.of(owner, spec);
  if (inputs !== undefined) (volumes.startInputs ??= new Map()).set(spec.name, inputs);
  const isObserved = placeholder === undefined && needsAccessLog(pod, image);
  const observer = isObserved ? (volumes.accessLogs?.get(spec.name) ?? new AccessLog(spec)) : undefined;
  if (observer !== undefined) {
    (volumes.accessLogs ??= new Map()).set(spec.name, observer);
    observer.builtFiles = image.builtFiles;
    if (image.config && image.placeholder === undefined)
      observer.command = {
        imageEntrypoint: image.config.entrypoint,
        imageCmd: image.config.command,
        ...(image.stopSignal && { imageStopSignal: image.stopSignal }),
      };
    observer.start(environment, variables);
  }
  return {
    name: spec.name,
    ...(observer && { observer }),
    attempt,
    image: spec.image ?? '',
    ...(spec.command?.length ? { command: expanded(spec.command) } : {}),
    ...(spec.args?.length ? { args: expanded(spec.args) } : {}),
    ...(placeholder === undefined ? {} : { command: placeholder, args: [] }),
    ...(spec.workingDir ? { workingDir: spec.workingDir } : {}),
    mounts: (spec.volumeMounts ?? [])
      .flatMap((mount) => volumes.mountsOf(mount, environment))
      .map((mount) => inputs?.observe(mount) ?? mount),
    hostPathOf: (mountPath) => hostPathOf(owner.pod, spec, mountPath),
    environment: environmentRecord(environment),
    stdin: spec.stdin ?? false,
    stdinOnce: spec.stdinOnce ?? false,
    tty: spec.tty ?? false,
    terminationMessagePath: spec.terminationMessagePath ?? '/dev/termination-log',
    readOnlyRootFilesystem: spec.securityContext?.readOnlyRootFilesystem ?? false,
    ...(user === undefined ? {} : { runAs: user }),
    ...(privileges === undefined ? {} : { privileges }),
    ...(targetId === undefined ? {} : { targetId }),
    ...strictInitIn(pod.metadata.annotations),
    ...(pod.metadata.annotations?.[lenientAnnotation] === 'true' && { isLenient: true }),
    owner: { namespace, createdMs: Date.parse(pod.metadata.creationTimestamp) },
    endsWhenHeld: true,
    ...limitsIn(owner.worker.allocated, spec.name),
  };
}
