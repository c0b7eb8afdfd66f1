import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { objectOf, plainList, text, texts } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';
import type { Fault } from './fault.ts';

/** What has become of one manifest on a node. */
export interface StaticPodStatus {
  readonly file: string;
  /** Of the mirror pod. Empty if the manifest is invalid, and is not a component's. */
  readonly name: string;
  readonly namespace: string;
  /** For example kube-scheduler. */
  readonly component?: string;
  readonly state: 'Running' | 'Waiting' | 'Failed' | 'Invalid' | 'Missing';
  readonly reason?: string;
  readonly message?: string;
}

/** What the configuration files of a node do. It has the node's name. */
export interface NodeConfig extends KubernetesObject {
  readonly status: {
    readonly kubelet: {
      /** Failed: it exits at its start, or it runs but can't use the API server. */
      readonly state: 'Running' | 'Stopped' | 'Failed' | 'NotJoined';
      readonly message?: string;
      readonly file?: string;
    };
    readonly staticPods: readonly StaticPodStatus[];
    readonly changedFiles: readonly string[];
  };
}

/** The nodes that a repair of all nodes covers, in order. A Fault can stop the kubelet of a node without a NodeConfig. */
export function nodesToRepair(configs: readonly NodeConfig[], faults: readonly Fault[]): readonly string[] {
  const stopped = faults.flatMap(({ spec, status }) =>
    spec.component === 'kubelet' && status?.phase === 'Active' ? (spec.node ?? []) : [],
  );
  const names = new Set([...configs.map(({ metadata }) => metadata.name), ...stopped]);
  return [...names].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}

const schema = objectOf("NodeConfig shows what a node's configuration files do. Deleting it restores the files.", {
  status: objectOf('The state of the node.', {
    kubelet: objectOf("The kubelet's service.", {
      state: text('Running, Stopped, Failed or NotJoined.'),
      message: text('Why it does not work.'),
      file: text('The file with the mistake.'),
    }),
    staticPods: plainList(
      objectOf('A manifest and its pod.', {
        file: text(),
        name: text(),
        namespace: text(),
        component: text('The component of the control plane that it runs.'),
        state: text('Running, Waiting, Failed, Invalid or Missing.'),
        reason: text(),
        message: text(),
      }),
    ),
    changedFiles: texts('The configuration files that differ from the defaults.'),
  }),
});

/** The nodes whose configuration files are in use. */
export const nodeConfigs = defineLabResource<NodeConfig>({
  resource: 'nodeconfigs',
  kind: 'NodeConfig',
  openApi: schema,
  verbs: ['delete', 'get', 'list', 'watch'],
  computed: true,
  columns: [
    nameColumn,
    column('Kubelet', 'string', "The state of the kubelet's service.", ({ status }) => status.kubelet.state),
    column(
      'Static Pods',
      'string',
      'How many are running.',
      ({ status: { staticPods } }) =>
        `${staticPods.filter(({ state }) => state === 'Running').length}/${staticPods.length}`,
    ),
    column('Changed Files', 'integer', 'How many differ from the default.', ({ status }) => status.changedFiles.length),
  ],
  strategy: computedStrategy(),
});
