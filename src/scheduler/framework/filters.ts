import type { NodeTable } from '../cache/node-table.ts';
import type { PodInfo } from '../cache/pod-info.ts';
import type { NodeFilter, Profile, Rejection } from './interface.ts';

/** A pod that waits until its victims have left a node. It already counts on that node. */
export interface NominatedPod {
  readonly info: PodInfo;
  readonly nodeName: string;
}

/** A plugin's answer that a pod does not fit. */
export interface Refusal {
  readonly plugin: string;
  readonly rejection: Rejection;
}

/** The filters of a profile, prepared for one pod. They are valid until the table changes. */
export interface Filters {
  /** The plugins that are relevant for the pod, in the order in which they run. */
  readonly plugins: readonly string[];
  /** Set if a plugin refuses the pod, whichever the node. */
  readonly refusal: Refusal | undefined;
  /** Returns the first refusal, or undefined if the pod fits on the node. */
  check(row: number): Refusal | undefined;
}

/**
 * Prepares the filters for a pod. A node for which other pods of the same or a higher priority are nominated must fit
 * with them and without them, because they may never arrive. Kubernetes: RunFilterPluginsWithNominatedPods.
 */
export function prepareFilters(
  table: NodeTable,
  info: PodInfo,
  profile: Profile,
  nominated: readonly NominatedPod[],
): Filters {
  const filters = preparePlain(table, info, profile);
  if (nominated.length === 0) return filters;
  const expected = new Map<string, PodInfo[]>();
  for (const { info: other, nodeName } of nominated)
    if (other.priority >= info.priority && other.key !== info.key && table.placeOf(other.key) === undefined)
      expected.set(nodeName, [...(expected.get(nodeName) ?? []), other]);
  const check = (row: number) => {
    const { name } = table.node(row).metadata;
    const others = expected.get(name);
    if (others === undefined) return filters.check(row);
    for (const other of others) table.addPod(other, name);
    const refusal = preparePlain(table, info, profile).check(row);
    for (const other of others) table.removePod(other.key);
    return refusal ?? filters.check(row);
  };
  return { ...filters, check };
}

function preparePlain(table: NodeTable, info: PodInfo, profile: Profile): Filters {
  const plugins: string[] = [];
  const filters: NodeFilter[] = [];
  for (const { plugin } of profile) {
    const filter = plugin.prepareFilter?.(info, table);
    if (filter === undefined) continue;
    if (typeof filter !== 'function') {
      const refusal = { plugin: plugin.name, rejection: filter };
      return { plugins: [plugin.name], refusal, check: () => refusal };
    }
    plugins.push(plugin.name);
    filters.push(filter);
  }
  // Many nodes get the same answer, and share it.
  let last: Refusal | undefined;
  const check = (row: number) => {
    for (let index = 0; index < filters.length; index++) {
      const rejection = (filters[index] as NodeFilter)(row);
      if (rejection === undefined) continue;
      if (last?.rejection !== rejection) last = { plugin: plugins[index] as string, rejection };
      return last;
    }
    return undefined;
  };
  return { plugins, refusal: undefined, check };
}
