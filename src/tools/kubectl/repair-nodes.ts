import { type Translate, withoutControls } from '../../base/index.ts';
import {
  type Fault,
  type KubernetesList,
  type NodeConfig,
  nodesToRepair,
  resourceRefs,
} from '../../kubernetes/api/index.ts';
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
  const print = (line: string) => machine.output.write(`${withoutControls(line)}\n`);
  try {
    for (const name of names)
      if (!/^node-\d+$/.test(name)) fail(machine.errors.t('"{0}" is not a node\'s name, such as node-1', name));
    const { items } = await kubectl.api.request<KubernetesList<NodeConfig>>('GET', path);
    // Faults can't be read while etcd has no quorum. That must not block a repair.
    const faults = await kubectl.api
      .request<KubernetesList<Fault>>('GET', `/apis/${group}/${version}/${resourceRefs.Fault.resource}`)
      .catch(() => undefined);
    const chosen = names.length > 0 ? [...new Set(names)] : nodesToRepair(items, faults?.items ?? []);
    if (chosen.length === 0) await print(machine.output.t("No node's configuration was changed."));
    let exitCode = 0;
    for (const name of chosen) {
      try {
        const { status } = await kubectl.api.request<NodeConfig>('DELETE', `${path}/${name}`);
        for (const line of reportOf(name, status.changedFiles, machine.output.t)) await print(line);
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

function reportOf(name: string, files: readonly string[], t: Translate): readonly string[] {
  if (files.length === 0) return [t('{0}: no file was changed. Its kubelet starts again.', name)];
  const warning = t(
    'If that manifest set up encryption or audit, new Secrets are not encrypted now, and the log ends.',
  );
  return [
    t('{0}: restored the defaults at these paths. Any file of yours there was moved to /var/backups/drydock.', name),
    ...files.flatMap((file) => [`  ${file}`, ...(file.endsWith('/kube-apiserver.yaml') ? [`    ${warning}`] : [])]),
  ];
}
