import type { Box, Line } from '../objects/diagram.ts';

/** A box of the overview. */
export interface OverviewNode {
  /** It stays the same during a rollout. */
  readonly key: string;
  /** app: workloads with their pods and Services. router: an Ingress, a route or a Gateway. outside: clients of node ports. */
  readonly type: 'app' | 'router' | 'outside';
  /** The box that gives it its name and its icon. Undefined for `outside`. */
  readonly main: Box | undefined;
  /** Its boxes in the detailed picture. */
  readonly boxes: readonly Box[];
  /** Those of them that no workload owns: Deployments, or pods that stand alone. */
  readonly workloads: readonly Box[];
  readonly services: readonly Box[];
  /** True if its pods use a claim. */
  readonly hasClaim: boolean;
  /** True if one of its boxes refers to something that is missing. */
  readonly hasBrokenLine: boolean;
}

/** A line of the overview. */
export interface OverviewEdge {
  readonly key: string;
  readonly from: OverviewNode;
  readonly to: OverviewNode;
  /** mentions: the settings of `from` name a Service of `to`. That is no observation. exposes: a node port or load balancer. */
  readonly kind: 'routes' | 'exposes' | 'calls' | 'mentions';
  readonly state: Line['state'];
  /** The lines of the detailed picture that it stands for. */
  readonly lines: readonly Line[];
  /** For `mentions` and `exposes`: the names of the Services. */
  readonly services: readonly string[];
}

/** What calls what, with one box for each app. */
export interface Overview {
  /** Oldest first. */
  readonly nodes: readonly OverviewNode[];
  readonly edges: readonly OverviewEdge[];
}
