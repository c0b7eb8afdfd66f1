import type { NodeTable } from '../cache/node-table.ts';
import type { PodInfo } from '../cache/pod-info.ts';
import { eachRow, type NodeFilter, type Profile, type Rejection, rejectionOn } from './interface.ts';

/** A pod that waits until its victims have left a node. It already counts on that node. */
export interface NominatedPod {
  readonly info: PodInfo;
  readonly nodeName: string;
}

/** The filters of a profile, prepared for one pod. They are valid until the table changes. */
export interface Filters {
  /** The plugins that are relevant for the pod, in the order in which they run. */
  readonly plugins: readonly string[];
  /** Set if a plugin refuses the pod, whichever the node. */
  readonly rejection: Rejection | undefined;
  /** Adds the first rejection for each row. */
  readonly check: NodeFilter;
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
  const check: NodeFilter = (rows, rejections) => {
    filters.check(rows, rejections);
    for (const [at, row] of rows.entries()) {
      const { name } = table.node(row).metadata;
      const others = expected.get(name);
      if (others === undefined) continue;
      for (const other of others) table.addPod(other, name);
      rejections[at] = rejectionOn(preparePlain(table, info, profile).check, row) ?? rejections[at];
      for (const other of others) table.removePod(other.key);
    }
    return true;
  };
  return { ...filters, check };
}

function preparePlain(table: NodeTable, info: PodInfo, profile: Profile): Filters {
  const plugins: string[] = [];
  const filters: NodeFilter[] = [];
  for (const { plugin, isForStorage } of profile) {
    if (isForStorage && !info.hasStorage) continue;
    const filter = plugin.prepareFilter?.(info, table);
    if (filter === undefined) continue;
    if (typeof filter !== 'function')
      return { plugins: [plugin.name], rejection: filter, check: eachRow(() => filter) };
    plugins.push(plugin.name);
    filters.push(filter);
  }
  const check: NodeFilter = (rows, rejections) => {
    let hasRefused = false;
    for (const filter of filters) if (filter(rows, rejections)) hasRefused = true;
    return hasRefused;
  };
  return { plugins, rejection: undefined, check };
}
