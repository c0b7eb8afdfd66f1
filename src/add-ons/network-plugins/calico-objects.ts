import type { DaemonSet, Deployment, NewObject, PodSpec } from '../../kubernetes/api/index.ts';

/** Where the operator runs Calico. */
export const calicoNamespace = 'calico-system';
/** The API group of the operator's kinds. */
export const operatorGroup = 'operator.tigera.io';

const imageOf = (name: string): string => `docker.io/calico/${name}:v3.28.0`;

function workload(name: string, spec: PodSpec) {
  const labels = { 'k8s-app': name };
  const template = { metadata: { labels }, spec: { ...spec, automountServiceAccountToken: false } };
  return {
    metadata: { name, namespace: calicoNamespace, labels },
    spec: { selector: { matchLabels: labels }, template },
  };
}

/** The DaemonSet that puts Calico's files on each node. */
export function calicoDaemonSet(): NewObject<DaemonSet> {
  const paths = { 'cni-bin-dir': '/opt/cni/bin', 'cni-net-dir': '/etc/cni/net.d', 'var-lib-calico': '/var/lib/calico' };
  const mount = (name: keyof typeof paths, root = '') => ({ name, mountPath: root + paths[name] });
  return workload('calico-node', {
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    tolerations: [{ operator: 'Exists' }],
    initContainers: [
      {
        name: 'install-cni',
        image: imageOf('cni'),
        env: [{ name: 'SLEEP', value: 'false' }],
        volumeMounts: [mount('cni-bin-dir', '/host'), mount('cni-net-dir', '/host')],
      },
    ],
    containers: [{ name: 'calico-node', image: imageOf('node'), volumeMounts: [mount('var-lib-calico')] }],
    volumes: Object.entries(paths).map(([name, path]) => ({ name, hostPath: { path } })),
  });
}

/** The Deployment of Calico's controllers. */
export function calicoControllers(): NewObject<Deployment> {
  const name = 'calico-kube-controllers';
  const tolerations = [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] as const;
  return workload(name, { tolerations, containers: [{ name, image: imageOf('kube-controllers') }] });
}

/** The definitions of the kinds in Calico's custom-resources.yaml, and of their status. They accept any field. */
export function operatorDefinitions(): readonly NewObject[] {
  return ['Installation', 'APIServer', 'Goldmane', 'Whisker', 'TigeraStatus'].map((kind) => {
    const plural = `${kind.toLowerCase()}${kind.endsWith('s') ? 'es' : 's'}`;
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const additionalPrinterColumns = (kind === 'TigeraStatus' ? ['Available', 'Progressing', 'Degraded'] : []).map(
      (name) => ({ name, type: 'string', jsonPath: `.status.conditions[?(@.type=='${name}')].status` }),
    );
    const version = {
      name: 'v1',
      served: true,
      storage: true,
      schema,
      subresources: { status: {} },
      additionalPrinterColumns,
    };
    return {
      metadata: { name: `${plural}.${operatorGroup}` },
      spec: { group: operatorGroup, scope: 'Cluster', names: { kind, plural }, versions: [version] },
    };
  });
}
