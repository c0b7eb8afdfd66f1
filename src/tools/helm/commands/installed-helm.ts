import { dockerVariables, findLabAccess } from '../../docker/index.ts';
import { noServerError } from '../../kubectl/index.ts';
import { findCommand, loadKubeconfig, type Machine } from '../../shared/index.ts';
import { parseReference, tagsOf } from '../registry/registry.ts';
import { labHelmFolders } from '../repository/saved-repositories.ts';
import { loadChartAt } from './chart-files.ts';
import { checkBeforeInstalledHelm } from './check-installed-helm.ts';
import { root } from './command-list.ts';

/** Runs the user's own helm against the lab. Returns its exit code. */
export async function runInstalledHelm(machine: Machine, command: string, args: readonly string[]): Promise<number> {
  await checkServer(machine, args);
  // A shell's profile may name a cluster in production, or files with the user's real logins.
  const ofUser = Object.keys(machine.environment).filter((name) =>
    /^HELM_(KUBE|NAMESPACE|DRIVER|RE|CONTENT)/.test(name),
  );
  const { cache, config } = labHelmFolders(machine);
  const environment = {
    ...Object.fromEntries(ofUser.map((name) => [name, undefined])),
    HELM_CACHE_HOME: cache,
    HELM_CONFIG_HOME: config,
  };
  const call = { command, args: await withLabRegistry(machine, args), environment };
  await checkBeforeInstalledHelm(machine, call);
  // The terminal sends Ctrl-C to the other program too, which decides when to end.
  const interrupts = machine.onInterrupt(() => undefined);
  return (await machine.run(call).finally(() => interrupts.dispose())).exitCode;
}

/** Rejects if the command needs a cluster and the kubeconfig has no server. The real helm would dial localhost:8080. */
async function checkServer(machine: Machine, args: readonly string[]): Promise<void> {
  const needsCluster =
    /^(install|upgrade|uninstall|rollback|list|status|history|test|get \w+)$/.test(findCommand(root, args).name) ||
    args.some((word) => /^--(validate|dry-run=server)$/.test(word));
  if (!needsCluster || args.some((word) => /^(-h$|--help$|--kube(config|-context|-apiserver))/.test(word))) return;
  const loaded = await loadKubeconfig(machine, '');
  const { contexts, clusters, 'current-context': current } = loaded.merged;
  const context = contexts.find(({ name }) => name === current)?.context;
  if (!clusters.find(({ name }) => name === context?.cluster)?.cluster.server)
    throw noServerError({ loaded }, machine.errors.t);
}

/** True for commands that name the lab's registry where the real helm can't be led to it. Ours writes the same files. */
export async function needsOurs(machine: Machine, args: readonly string[]): Promise<boolean> {
  const { name, args: rest } = findCommand(root, args);
  if (name.startsWith('registry log')) return true;
  if (name !== 'dependency update' && name !== 'dependency build') return false;
  const folder = rest.findLast((word) => !word.startsWith('-')) ?? '.';
  const chart = await loadChartAt(machine.files, folder).catch(() => undefined); // the real helm will say what is wrong
  for (const dependency of chart?.metadata.dependencies ?? [])
    if (await isInLab(machine, `${dependency.repository.replace(/\/$/, '')}/${dependency.name}`)) return true;
  return false;
}

/** False also if the lab does not answer: the real helm works without it. */
async function isInLab(machine: Machine, address: string): Promise<boolean> {
  const reference = parseReference(address);
  return reference !== undefined && (await tagsOf(machine, reference).catch(() => undefined)) !== undefined;
}

/** A push goes to the lab's registry. Other commands ask there if it has the chart, and else where the address says. */
async function withLabRegistry(machine: Machine, args: readonly string[]): Promise<readonly string[]> {
  const address = args.find((word) => word.startsWith('oci://'));
  if (address === undefined) return args;
  if (findCommand(root, args).name !== 'push' && !(await isInLab(machine, address))) return args;
  const { DOCKER_HOST: host = '' } = await dockerVariables(machine);
  const { configFolder } = await findLabAccess(machine);
  const inLab = address.replace(/^oci:\/\/([^/:]*)(:\d+)?/, `${host.replace('tcp:', 'oci:')}/$1`);
  await machine.errors.write(machine.errors.t("{0} is in the lab's registry.\n", address));
  return [
    ...args.filter((word) => word !== '--plain-http').map((word) => (word === address ? inLab : word)),
    ...['ca', 'cert', 'key'].map((name) => `--${name}-file=${machine.files.join(configFolder, `${name}.pem`)}`),
  ];
}
