import { computedStrategy } from '../define-resource.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../printers/columns.ts';
import { flag, int64, listOf, objectOf, plainObject, text } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** The scheduler of pods that name none. */
export const defaultScheduler = 'default-scheduler';
/** The lab's second profile, which always scores with MostAllocated. A pod chooses it with spec.schedulerName. */
export const binPackingScheduler = 'bin-packing-scheduler';
/** Which node the scheduler prefers: the emptiest, or the fullest (bin packing). */
export type ScoringStrategy = 'LeastAllocated' | 'MostAllocated';

/** The answers of one filter. Nodes that an earlier filter had refused are missing. */
export interface SchedulingFilter {
  readonly plugin: string;
  /** True if the pod asks for nothing that this filter checks, so it was not run. */
  readonly skipped?: boolean;
  /** By node: `ok`, or why the pod can't run there. */
  readonly nodes?: Readonly<Record<string, string>>;
  /** What would have to change. Only if no node fitted, and this filter refused some. */
  readonly remedy?: string;
}

/** The scores of one plugin. */
export interface SchedulingScore {
  readonly plugin: string;
  readonly weight: number;
  /** Set if the plugin prefers full nodes. */
  readonly strategy?: ScoringStrategy;
  /** By node, from 0 (worst) to 100 (best). */
  readonly nodes: Readonly<Record<string, number>>;
  /** By node: the scores whose mean is the node's score. Only for NodeResourcesFit, and only if few nodes were scored. */
  readonly byResource?: Readonly<Record<string, ResourceScores>>;
}

/** The free share of each resource in percent, with the pod on the node. For MostAllocated, the requested share. */
export interface ResourceScores {
  readonly cpu: number;
  readonly memory: number;
}

/** A node when the scheduler looked at it. */
export interface SchedulingNode {
  readonly name: string;
  /** What the pods on the node had not requested yet. */
  readonly free: { readonly cpu: string; readonly memory: string };
  /** The sum of all weighted scores. Absent if a filter refused the node, or if it was the only one that fitted. */
  readonly total?: number;
}

/** How the scheduler decided on a pod the last time. It has the pod's name. */
export interface SchedulingDecision extends KubernetesObject {
  readonly spec: {
    readonly podUID: string;
    /** What the pod requests. */
    readonly requests: { readonly cpu: string; readonly memory: string };
  };
  readonly status: {
    /** Absent if no node fitted. */
    readonly nodeName?: string;
    /** Why no node fitted. */
    readonly message?: string;
    /** How often the scheduler has tried. */
    readonly attempts: number;
    readonly nodeCount: number;
    readonly nodes: readonly SchedulingNode[];
    /** In the order in which they ran. */
    readonly filters: readonly SchedulingFilter[];
    readonly scores: readonly SchedulingScore[];
  };
}

const amounts = plainObject({ cpu: text(), memory: text() });
const schema = objectOf(
  'SchedulingDecision describes how the scheduler decided on a pod: which filters ruled nodes out, how the others were scored, and which node was chosen. The scheduler keeps the latest ones in memory.',
  {
    spec: objectOf('The pod.', {
      podUID: text(),
      requests: { ...amounts, description: 'What the pod requests.' },
    }),
    status: objectOf('The decision.', {
      nodeName: text('The chosen node.'),
      message: text('Why no node fitted.'),
      attempts: int64('How often the scheduler has tried.'),
      nodeCount: int64('Number of nodes in the cluster.'),
      nodes: listOf(
        'The nodes that the scheduler looked at.',
        plainObject({ name: text(), free: amounts, total: int64() }),
      ),
      filters: listOf(
        'Can the pod run there? The answers by node, in the order in which the filters ran.',
        plainObject({
          plugin: text(),
          skipped: flag(),
          nodes: { type: 'object', additionalProperties: text() },
          remedy: text('What would have to change, if no node fitted.'),
        }),
      ),
      scores: listOf(
        'Where is it best? Scores from 0 to 100 by node, and how much each counts.',
        plainObject({
          plugin: text(),
          weight: int64(),
          strategy: text(),
          nodes: { type: 'object', additionalProperties: int64() },
          byResource: {
            type: 'object',
            description:
              'By node: the scores for CPU and memory, whose mean is its score. A container without requests counts as 100m and 200Mi. Absent if more than 20 nodes were scored.',
            additionalProperties: plainObject({ cpu: int64(), memory: int64() }),
          },
        }),
      ),
    }),
  },
);

/** The scheduler's latest decisions. The API server asks the scheduler for them. */
export const schedulingDecisions = defineLabResource<SchedulingDecision>({
  resource: 'schedulingdecisions',
  kind: 'SchedulingDecision',
  namespaced: true,
  openApi: schema,
  verbs: ['get', 'list'],
  computed: true,
  columns: [
    nameColumn,
    column('Node', 'string', 'The chosen node.', ({ status }) => status.nodeName ?? '<none>'),
    column('Fitting', 'string', 'How many of the nodes passed all filters.', fittingText),
    column('Scores', 'string', 'The sum of the scores of each node that passed.', totalsText),
    ageColumn,
    wideColumn('Message', 'string', 'Why no node fitted.', ({ status }) => status.message ?? '<none>'),
    wideColumn('Remedy', 'string', 'What would have to change.', remedyText),
  ],
  strategy: computedStrategy(),
});

function fittingText({ status: { nodes, filters } }: SchedulingDecision): string {
  const refused = filters.flatMap((filter) => Object.values(filter.nodes ?? {})).filter((answer) => answer !== 'ok');
  return `${nodes.length - refused.length}/${nodes.length}`;
}

function remedyText({ status: { filters } }: SchedulingDecision): string {
  return filters.flatMap(({ remedy }) => remedy ?? []).join(' ') || '<none>';
}

function totalsText({ status: { nodes } }: SchedulingDecision): string {
  const totals = nodes.filter(({ total }) => total !== undefined).sort((a, b) => (b.total ?? 0) - (a.total ?? 0));
  const shown = totals.slice(0, 3).map(({ name, total }) => `${name}=${total}`);
  return `${shown.join(',')}${totals.length > 3 ? `,+${totals.length - 3}` : ''}` || '<none>';
}
