import { withoutControls } from '../../base/index.ts';
import { type KubernetesList, type NodeConfig, resourceRefs } from '../../kubernetes/api/index.ts';
import { boolean, type Machine, parseFlags } from '../shared/index.ts';
import { labFlags } from './config/lab-flags.ts';
import { describeError, fail } from './errors.ts';
import { createKubectl } from './kubectl.ts';

const usage = `drydock repair-nodes [NODE...]

Restores the configuration of these nodes, or of all: the kubelet's files, the control plane's
manifests, the certificates and the kubeconfigs. It works while the API server is down.

Objects, volumes and your own static pods stay. The files that you changed are moved to
/var/backups/drydock on their node. To see what has changed, run: kubectl get nodeconfigs -o yaml
`;

/** Runs `drydock repair-nodes`. Resolves with the exit code. Never rejects. */
export async function runRepairNodes(machine: Machine, args: readonly string[]): Promise<number> {
  try {
    const { values, positional } = parseFlags({ help: boolean('Show this help', { short: 'h' }) }, args);
    await (values['help'] ? machine.output.write(usage) : repair(machine, positional));
    return 0;
  } catch (error) {
    await machine.errors.write(`${describeError(error).text}\n`);
    return 1;
  }
}

async function repair(machine: Machine, names: readonly string[]): Promise<void> {
  const kubectl = await createKubectl(machine, await labFlags(machine), 'drydock repair-nodes');
  const { group, version, resource } = resourceRefs.NodeConfig;
  const path = `/apis/${group}/${version}/${resource}`;
  const say = (line: string) => machine.output.write(`${withoutControls(line)}\n`);
  try {
    for (const name of names) if (!/^node-\d+$/.test(name)) fail(`"${name}" is not a node's name, such as node-1`);
    const { items } = await kubectl.api.request<KubernetesList<NodeConfig>>('GET', path);
    const changes = new Map(items.map(({ metadata, status }) => [metadata.name, status.changedFiles]));
    if (names.length + items.length === 0) await say("No node's configuration was changed.");
    for (const name of new Set(names.length > 0 ? names : changes.keys())) {
      const files = changes.get(name);
      if (files !== undefined) await kubectl.api.request('DELETE', `${path}/${name}`);
      await say(`${name}: ${reportOf(files)}`);
      for (const file of files ?? []) await say(`  ${file}`);
    }
  } finally {
    kubectl.end();
  }
}

function reportOf(changedFiles: readonly string[] | undefined): string {
  if (changedFiles === undefined) return 'nothing to repair. Its files are unchanged, or there is no such node.';
  if (changedFiles.length === 0) return 'no file was changed. Its kubelet starts again.';
  return 'restored these files. Your versions are in /var/backups/drydock on the node.';
}
