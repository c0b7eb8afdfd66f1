import { dockerNameOf } from '../../../../formats/index.ts';
import { t } from '../../ui/l10n.ts';
import type { LocalCluster } from './local-clusters.ts';
import { type Command, nameInTool } from './real-programs.ts';
import type { RealDocker } from './real-run.ts';

/** Rejects if an image has not reached the cluster. minikube and k3d can exit with 0 after a failed load. */
export async function checkLoadedImages(
  images: readonly string[],
  cluster: LocalCluster,
  docker: RealDocker,
): Promise<void> {
  for (const [place, command] of await listCommands(cluster, docker)) {
    const listed = parseImageList(await docker.run(command));
    // CRI-O may list a loaded image under localhost/.
    const missing = images.filter((image) => !listed.has(dockerNameOf(image)) && !listed.has(`localhost/${image}`));
    if (missing.length > 0)
      throw new Error(
        t('{0} did not reach {1}. Read the messages of the load in the terminal.', missing.join(', '), place),
      );
  }
}

/** The command that lists the images of each place. minikube has one list for all of its nodes. */
async function listCommands(cluster: LocalCluster, docker: RealDocker): Promise<ReadonlyMap<string, Command>> {
  const name = nameInTool(cluster);
  if (cluster.tool === 'minikube')
    return new Map<string, Command>([[name, ['minikube', 'image', 'ls', `--profile=${name}`]]]);
  if (cluster.tool !== 'k3d') return new Map();

  // k3d: pkg/types/types.go. A cluster also has containers that are no nodes, such as its load balancer.
  const nodes: string[] = [];
  for (const role of ['server', 'agent']) {
    const filters = [`--filter=label=k3d.cluster=${name}`, `--filter=label=k3d.role=${role}`];
    const names = await docker.run(['docker', 'ps', ...filters, '--format={{.Names}}']);
    nodes.push(...(names.match(/^\w[\w.-]*/gm) ?? []));
  }
  if (nodes.length === 0)
    throw new Error(t('Your Docker runs no node of {0}, so the load cannot be checked.', cluster.name));
  return new Map(nodes.map((node): [string, Command] => [node, ['docker', 'exec', node, 'crictl', 'images']]));
}

/** Reads minikube's lines, such as `docker.io/library/shop:1`, and crictl's, such as `docker.io/library/shop  1  ID`. */
function parseImageList(text: string): ReadonlySet<string> {
  const names = text.split('\n').map((line) => line.trim().split(/\s+/, 2).join(':'));
  return new Set(names.filter(Boolean).map((name) => dockerNameOf(name)));
}
