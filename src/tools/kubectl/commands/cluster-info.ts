import type { KubernetesList, Pod, Service } from '../../../kubernetes/api/index.ts';
import { byName, command } from '../command-line/command.ts';
import { boolean, duration, list, noEffect, text } from '../../shared/index.ts';
import type { Kubectl } from '../kubectl.ts';
import { toJson, toYaml } from '../../../formats/index.ts';

const dump = command({
  name: 'dump',
  summary: 'Save information about the cluster for finding problems',
  usage: '[flags]',
  examples: [['Into a folder, a file for each kind', 'kubectl cluster-info dump --output-directory=state']],
  flags: {
    'all-namespaces': boolean('Objects of all namespaces', { short: 'A' }),
    namespaces: list('Objects of these namespaces'),
    output: text('json or yaml', { short: 'o', default: 'json' }),
    'output-directory': text('Write files into this folder; - prints everything'),
    'pod-running-timeout': noEffect(duration('logs are read without waiting for pods', { default: 20_000 })),
  },
  async run(
    { kubectl },
    { 'output-directory': outputDirectory, output, namespaces: givenNamespaces, 'all-namespaces': allNamespaces },
  ) {
    const { api, machine } = kubectl;
    const folder = outputDirectory === '-' ? '' : outputDirectory;
    const ending = output.toLowerCase() || 'json';
    if (ending !== 'json' && ending !== 'yaml')
      throw new Error(`this kubectl dumps only json or yaml, not ${JSON.stringify(output)}`);
    const write = async (file: string, content: string) => {
      if (folder === '') return kubectl.write(content);
      const path = machine.files.join(folder, file);
      await machine.files.makeFolder(machine.files.join(path, '..'));
      await machine.files.write(path, content);
    };
    const show = (object: unknown) => (ending === 'yaml' ? toYaml(object) : toJson(object));
    await write(`nodes.${ending}`, show(await api.get('/api/v1/nodes')));
    const named = givenNamespaces.length > 0 ? givenNamespaces : ['kube-system', kubectl.namespace];
    const namespaces = allNamespaces
      ? (await api.get<KubernetesList>('/api/v1/namespaces')).items.map(({ metadata }) => metadata.name)
      : [...new Set(named)];
    for (const namespace of namespaces) {
      for (const [group, resource, file = resource] of dumped)
        await write(
          `${namespace}/${file}.${ending}`,
          show(await api.get(`${group}/namespaces/${encodeURIComponent(namespace)}/${resource}`)),
        );
      const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods`;
      for (const { metadata, spec } of (await api.get<KubernetesList<Pod>>(path)).items) {
        const logs: string[] = [];
        for (const { name } of [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]) {
          const log = await api
            .text('GET', `${path}/${metadata.name}/log`, { query: { container: name } })
            .catch((error: Error) => `Create log error: ${error.message}\n`);
          logs.push(
            `==== START logs for container ${name} of pod ${namespace}/${metadata.name} ====\n${log}==== END logs for container ${name} of pod ${namespace}/${metadata.name} ====\n`,
          );
        }
        await write(`${namespace}/${metadata.name}/logs.txt`, logs.join(''));
      }
    }
    if (folder !== '') await kubectl.print(`Cluster info dumped to ${folder}`);
  },
});

const dumped: readonly (readonly [group: string, resource: string, file?: string])[] = [
  ['/api/v1', 'events'],
  ['/api/v1', 'replicationcontrollers', 'replication-controllers'],
  ['/api/v1', 'services'],
  ['/apis/apps/v1', 'daemonsets'],
  ['/apis/apps/v1', 'deployments'],
  ['/apis/apps/v1', 'replicasets'],
  ['/api/v1', 'pods'],
];

export const clusterInfo = command({
  name: 'cluster-info',
  summary: 'Show where the control plane and its services are',
  usage: '',
  commands: byName([dump]),
  async run({ kubectl }) {
    const { url } = kubectl.config.server;
    const namespace = kubectl.isNamespaceGiven ? kubectl.namespace : 'kube-system';
    const services = await kubectl.api.get<KubernetesList<Service>>(`/api/v1/namespaces/${namespace}/services`, {
      query: { labelSelector: 'kubernetes.io/cluster-service=true' },
    });
    await tellWhere(kubectl, 'Kubernetes control plane', url);
    for (const service of services.items) {
      const { metadata, spec } = service;
      const ingress = service.status?.loadBalancer?.ingress?.[0];
      const [port] = spec?.ports ?? [];
      const name =
        port === undefined
          ? metadata.name
          : `${port.name === 'https' || port.port === 443 ? 'https:' : ''}${metadata.name}${port.name === undefined ? '' : `:${port.name}`}`;
      const where =
        ingress === undefined
          ? `${url}/api/v1/namespaces/${metadata.namespace}/services/${name}/proxy`
          : (spec?.ports ?? []).map((item) => `http://${ingress.ip ?? ingress.hostname}:${item.port} `).join('');
      await tellWhere(kubectl, metadata.labels?.['kubernetes.io/name'] ?? metadata.name, where);
    }
    await kubectl.print("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.");
  },
});

function tellWhere(kubectl: Kubectl, name: string, url: string): Promise<void> {
  const { isTerminal } = kubectl.machine.output;
  const [title, where] = isTerminal ? [`\u001b[0;32m${name}\u001b[0m`, `\u001b[0;33m${url}\u001b[0m`] : [name, url];
  return kubectl.print(`${title} is running at ${where}`);
}
