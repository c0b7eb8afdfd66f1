import { serverText } from '../../../../base/index.ts';
import { readYaml } from '../../../../formats/index.ts';
import { newUnauthorizedRequest } from '../../../../control-plane/apiserver/index.ts';
import { isJsonObject } from '../../../../kubernetes/api/index.ts';
import type { HeldSettings, LeadingName } from '../../control-planes/index.ts';
import { type KubeconfigResult, loadKubeconfig, requestError } from '../credentials/index.ts';
import { controllerSwitches } from './controller-names.ts';
import { controllerManagerFlags, schedulerFlags } from './flag-tables.ts';
import { itemsOf } from './flags.ts';
import { checkAuthority, checkPrivateKey, checkServingFiles, readKeyPair } from './key-files.ts';
import type { Component } from './program.ts';
import { withPathError } from '../path-error.ts';
import { hold, log, readText, type Run, wrapped } from './run.ts';

const leaseRetryMs = 10_000;
const ports = { 'kube-controller-manager': 10_257, 'kube-scheduler': 10_259 };
const effectiveSchedulerFields = ['apiVersion', 'kind', 'clientConnection', 'clientConnection.kubeconfig'];
const keysOf = (value: unknown): readonly string[] => (isJsonObject(value) ? Object.keys(value) : []);

type Connection = Exclude<KubeconfigResult, { kind: 'startError' }>;

export const scheduler: Component = {
  name: 'kube-scheduler',
  flags: schedulerFlags,
  effectiveFlags: ['config', 'kubeconfig'],
  async configure(run) {
    const file = run.flags.get('config');
    const config = (file ? readYaml(readText(run, file)) : null) as {
      clientConnection?: { kubeconfig?: unknown };
    } | null;
    const path = file ? config?.clientConnection?.kubeconfig : run.flags.get('kubeconfig');
    const connection = await connect(run, String(path ?? ''));
    const fields = [...keysOf(config), ...keysOf(config?.clientConnection).map((key) => `clientConnection.${key}`)];
    for (const field of fields)
      if (!effectiveSchedulerFields.includes(field))
        await log(run, 'W', serverText('{0}: {1} has no effect in the lab', file, field));
    return () => lead(run, 'kube-scheduler', connection, {});
  },
};

export const controllerManager: Component = {
  name: 'kube-controller-manager',
  flags: controllerManagerFlags,
  effectiveFlags: ['controllers', 'kubeconfig'],
  async configure(run) {
    const { flags } = run;
    const isEnabled = controllerSwitches(itemsOf(flags.get('controllers') ?? '*'));
    const connection = await connect(run, flags.get('kubeconfig') ?? '');
    wrapped('error reading key for service account token controller: ', () =>
      checkPrivateKey(run, 'service-account-private-key-file'),
    );
    wrapped(`error parsing root-ca-file at ${flags.get('root-ca-file')}: `, () => checkAuthority(run, 'root-ca-file'));
    wrapped(
      `failed to start kubernetes.io/kubelet-serving certificate controller: error reading CA cert file "${flags.get('cluster-signing-cert-file')}": `,
      () => readKeyPair(run, 'cluster-signing-cert-file', 'cluster-signing-key-file'),
    );
    return () => lead(run, 'kube-controller-manager', connection, { isEnabled });
  },
};

async function connect(run: Run, path: string): Promise<Connection> {
  if (path === '')
    throw new Error(
      'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
    );
  const connection = await load(run, path, '');
  for (const purpose of ['authentication', 'authorization']) {
    const other = run.flags.get(`${purpose}-kubeconfig`);
    const context = `failed to get delegated ${purpose} kubeconfig: `.repeat(purpose === 'authentication' ? 2 : 1);
    if (other && other !== path) await load(run, other, context);
  }
  checkServingFiles(run);
  return connection;
}

async function load(run: Run, path: string, context: string): Promise<Connection> {
  const { cluster, node, process } = run;
  const exists = (file: string) => withPathError('stat', file, () => process.system.files.find(process.path(file)));
  const result = await loadKubeconfig(cluster, node, (file) => exists(file) && readText(run, file), path);
  if (result.kind === 'startError') throw new Error(context + result.message);
  return result;
}

/** As the original, a component that can't get its Lease keeps running, and does nothing. */
async function lead(
  run: Run,
  name: LeadingName,
  connection: Connection,
  settings: HeldSettings[LeadingName],
): Promise<void> {
  for (let problem = leaseProblem(run, connection); problem !== undefined; problem = leaseProblem(run, connection)) {
    await log(run, 'E', problem);
    await run.process.sleep(leaseRetryMs);
  }
  hold(run, name, ports[name], settings);
}

function leaseProblem({ cluster, name }: Run, connection: Connection): string | undefined {
  const lease = { group: 'coordination.k8s.io', resource: 'leases', namespace: 'kube-system', name };
  const contexts = { get: `error retrieving resource lock kube-system/${name}: `, update: 'Failed to update lock: ' };
  if (connection.kind === 'connectionError')
    return (
      contexts.get +
      requestError(connection, 'Get', `/apis/${lease.group}/v1/namespaces/kube-system/leases/${name}?timeout=5s`)
    );
  for (const [verb, context] of Object.entries(contexts)) {
    const asked = { ...lease, verb };
    const { allowed, reason } = cluster.planes.labServer.authorize(connection.user, asked);
    if (!allowed) return context + newUnauthorizedRequest(connection.user, asked, reason).message;
  }
  return undefined;
}
