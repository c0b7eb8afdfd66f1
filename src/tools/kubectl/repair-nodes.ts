import { withoutControls } from '../../base/index.ts';
import { type KubernetesList, type NodeConfig, resourceRefs } from '../../kubernetes/api/index.ts';
import { boolean, type Machine, parseFlags } from '../shared/index.ts';
import { labFlags } from './config/lab-flags.ts';
import { describeError, fail } from './errors.ts';
import { createKubectl } from './kubectl.ts';

const usage = `drydock repair-nodes [NODE...]

Restores the configuration of these nodes, or of all: the kubelet's files, the
control plane's manifests, the certificates and the kubeconfigs. It works while
the API server is down.
Each kubelet starts again, which ends the Faults that stop it.

Objects, volumes and your own static pods stay. The files that you changed are
moved to /var/backups/drydock on their node. To see what has changed, run:
kubectl get nodeconfigs -o yaml
`;

/** Runs `drydock repair-nodes`. Resolves with the exit code. Never rejects. */
export async function runRepairNodes(machine: Machine, args: readonly string[]): Promise<number> {
  try {
    const { values, positional } = parseFlags({ help: boolean('Show this help', { short: 'h' }) }, args);
    if (!values['help']) return await repair(machine, positional);
    await machine.output.write(usage);
    return 0;
  } catch (error) {
    await machine.errors.write(`${describeError(error).text}\n`);
    return 1;
  }
}

async function repair(machine: Machine, names: readonly string[]): Promise<number> {
  const kubectl = await createKubectl(machine, await labFlags(machine), 'drydock repair-nodes');
  const { group, version, resource } = resourceRefs.NodeConfig;
  const path = `/apis/${group}/${version}/${resource}`;
  const say = (line: string) => machine.output.write(`${withoutControls(line)}\n`);
  try {
    for (const name of names) if (!/^node-\d+$/.test(name)) fail(`"${name}" is not a node's name, such as node-1`);
    const { items } = await kubectl.api.request<KubernetesList<NodeConfig>>('GET', path);
    if (names.length + items.length === 0) await say("No node's configuration was changed.");
    let exitCode = 0;
    for (const name of new Set(names.length > 0 ? names : items.map(({ metadata }) => metadata.name))) {
      try {
        const { status } = await kubectl.api.request<NodeConfig>('DELETE', `${path}/${name}`);
        for (const line of reportOf(name, status.changedFiles)) await say(line);
      } catch (error) {
        exitCode = 1;
        await machine.errors.write(`${name}: ${withoutControls(describeError(error).text)}\n`);
      }
    }
    return exitCode;
  } finally {
    kubectl.end();
  }
}

function reportOf(name: string, files: readonly string[]): readonly string[] {
  if (files.length === 0) return [`${name}: no file was changed. Its kubelet starts again.`];
  const warning = 'If that manifest set up encryption or audit, new Secrets are not encrypted now, and the log ends.';
  return [
    `${name}: restored these files. Your versions are in /var/backups/drydock on the node.`,
    ...files.flatMap((file) => [`  ${file}`, ...(file.endsWith('/kube-apiserver.yaml') ? [`    ${warning}`] : [])]),
  ];
}
