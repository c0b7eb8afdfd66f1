import { placeholderPrefix } from '../../../base/index.ts';
import { type Container, controllerOf, type Pod } from '../../../kubernetes/api/index.ts';

/**
 * The command of a container whose image is a placeholder by name. It replaces the container's own, which only the real
 * image has. The placeholder opens the ports that the container and its probes name. Undefined for all other images.
 */
export function placeholderCommand(pod: Pod, spec: Container): readonly string[] | undefined {
  if (spec.image?.startsWith(placeholderPrefix) !== true) return undefined;
  const command = ['/placeholder', spec.image.slice(placeholderPrefix.length)];
  const isInit = pod.spec.initContainers?.some(({ name }) => name === spec.name) === true;
  if (isInit ? spec.restartPolicy !== 'Always' : controllerOf(pod)?.kind === 'Job') return [...command, 'once'];
  const declared = (spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');
  const probed = [spec.startupProbe, spec.livenessProbe, spec.readinessProbe].map(
    (probe) => (probe?.httpGet ?? probe?.tcpSocket)?.port,
  );
  const ports = [...declared.map(({ containerPort }) => containerPort), ...probed];
  return [...command, ...new Set(ports.filter((port) => typeof port === 'number').map(String))];
}
