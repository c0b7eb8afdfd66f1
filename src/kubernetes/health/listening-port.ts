import type { Container, Pod } from '../api/index.ts';
import type { HealthView } from './viewed-objects.ts';

/** Servers that listen on their one port, unless somebody gives them another command or configuration. */
const usualPorts: Readonly<Record<string, number>> = { nginx: 80, httpd: 80, redis: 6379 };

/** The port that a program really listens on: from its log, or because its image always uses it. */
export function portOf(pod: Pod, container: Container, view: HealthView): number | undefined {
  const { image = '', command, args, volumeMounts = [] } = container;
  const isUnchanged =
    command === undefined &&
    args === undefined &&
    volumeMounts.every(({ mountPath }) => mountPath.startsWith('/var/run/secrets/'));
  const usual = usualPorts[image.replace(/^(docker\.io\/)?(library\/)?/, '').replace(/[:@].*$/, '')];
  return view.logOf(pod, container.name)?.port ?? (isUnchanged ? usual : undefined);
}
