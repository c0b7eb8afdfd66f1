import type { Container } from '../../../kubernetes/api/index.ts';
import type { ContainerTrust } from '../../containers/index.ts';

/** Every pod has its service account's token in this folder. */
const tokenPath = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Returns which programs a container's spec adds to its image. Every environment variable counts, because Node.js and
 * its libraries load programs from many of them, such as NODE_OPTIONS and LD_PRELOAD.
 */
export function ownPrograms(spec: Container): Pick<ContainerTrust, 'runsImageAsIs' | 'commands'> {
  const { lifecycle } = spec;
  const handlers = [
    spec.startupProbe,
    spec.livenessProbe,
    spec.readinessProbe,
    lifecycle?.postStart,
    lifecycle?.preStop,
  ];
  return {
    runsImageAsIs:
      [spec.command, spec.args, spec.env, spec.envFrom].every((list) => (list ?? []).length === 0) &&
      (spec.workingDir ?? '') === '' &&
      spec.stdin !== true &&
      (spec.volumeMounts ?? []).every(({ mountPath }) => mountPath === tokenPath),
    commands: handlers.flatMap((handler) => (handler?.exec?.command === undefined ? [] : [handler.exec.command])),
  };
}
