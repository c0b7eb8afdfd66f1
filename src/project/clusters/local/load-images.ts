import { message, MessageError } from '../../../base/index.ts';
import { dockerNameOf } from '../../../formats/index.ts';
import { type LocalCluster, nameInTool } from '../computer/local-clusters.ts';
import type { Command } from '../computer/real-programs.ts';

/** Runs a program, and resolves with its output. */
type RunProgram = (command: Command) => Promise<string>;

/** Copies an image from Docker to the nodes. Undefined if the cluster sees Docker's images by itself. */
export function loadCommand(cluster: LocalCluster, image: string): Command | undefined {
  const name = nameInTool(cluster);
  if (cluster.tool === 'kind') return ['kind', 'load', 'docker-image', `--name=${name}`, image];
  if (cluster.tool === 'k3d') return ['k3d', 'image', 'import', `--cluster=${name}`, image];
  return cluster.tool === 'minikube' ? ['minikube', 'image', 'load', `--profile=${name}`, image] : undefined;
}

/** Rejects if an image has not reached the cluster. minikube and k3d can exit with 0 after a failed load. */
export async function checkLoadedImages(
  images: readonly string[],
  cluster: LocalCluster,
  run: RunProgram,
): Promise<void> {
  for (const [place, command] of await listCommands(cluster, run)) {
    const listed = parseImageList(await run(command));
    // CRI-O may list a loaded image under localhost/.
    const missing = images.filter((image) => !listed.has(dockerNameOf(image)) && !listed.has(`localhost/${image}`));
    if (missing.length > 0)
      throw new MessageError(
        message('{0} did not reach {1}. Read the messages of the load in the terminal.', missing.join(', '), place),
      );
  }
}

/** The command that lists the images of each place. minikube has one list for all of its nodes. */
async function listCommands(cluster: LocalCluster, run: RunProgram): Promise<ReadonlyMap<string, Command>> {
  const name = nameInTool(cluster);
  if (cluster.tool === 'minikube')
    return new Map<string, Command>([[name, ['minikube', 'image', 'ls', `--profile=${name}`]]]);
  if (cluster.tool !== 'k3d') return new Map();

  // k3d: pkg/types/types.go. A cluster also has containers that are no nodes, such as its load balancer.
  const nodes: string[] = [];
  for (const role of ['server', 'agent']) {
    const filters = [`--filter=label=k3d.cluster=${name}`, `--filter=label=k3d.role=${role}`];
    const names = await run(['docker', 'ps', ...filters, '--format={{.Names}}']);
    nodes.push(...(names.match(/^\w[\w.-]*/gm) ?? []));
  }
  if (nodes.length === 0)
    throw new MessageError(message('Your Docker runs no node of {0}, so the load cannot be checked.', cluster.name));
  return new Map(nodes.map((node): [string, Command] => [node, ['docker', 'exec', node, 'crictl', 'images']]));
}

/** Reads minikube's lines, such as `docker.io/library/shop:1`, and crictl's, such as `docker.io/library/shop  1  ID`. */
function parseImageList(text: string): ReadonlySet<string> {
  const names = text.split('\n').map((line) => line.trim().split(/\s+/, 2).join(':'));
  return new Set(names.filter(Boolean).map((name) => dockerNameOf(name)));
}
