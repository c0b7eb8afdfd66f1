import { placeholderPrefix } from '../../../base/index.ts';
import { type Container, controllerOf, type Pod } from '../../../kubernetes/api/index.ts';
import type { ImageState } from '../../containers/index.ts';

/**
 * The command of a container whose image is a placeholder by name. It replaces the container's own, which only the real
 * image has. The placeholder opens the ports that the container and its probes name. Undefined for all other images.
 * `lenient` is the container's image if placeholders are lenient.
 */
export function placeholderCommand(pod: Pod, spec: Container, lenient?: ImageState): readonly string[] | undefined {
  const name = spec.image?.startsWith(placeholderPrefix)
    ? spec.image.slice(placeholderPrefix.length)
    : lenient?.placeholder;
  if (name === undefined) return undefined;
  const isInit = pod.spec.initContainers?.some(({ name }) => name === spec.name) === true;
  const mustEnd = isInit ? spec.restartPolicy !== 'Always' : controllerOf(pod)?.kind === 'Job';
  const isOfCatalog = lenient !== undefined && lenient.config?.entrypoint[0] !== '/placeholder';
  if (isOfCatalog) return mustEnd ? ['true'] : undefined; // it has a server of its own

  const command = ['/placeholder', name];
  if (mustEnd) return [...command, 'once'];
  const declared = (spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');
  const probed = [spec.startupProbe, spec.livenessProbe, spec.readinessProbe].map(
    (probe) => (probe?.httpGet ?? probe?.tcpSocket)?.port,
  );
  const ports = [...declared.map(({ containerPort }) => containerPort), ...probed];
  return [...command, ...new Set(ports.filter((port) => typeof port === 'number').map(String))];
}
