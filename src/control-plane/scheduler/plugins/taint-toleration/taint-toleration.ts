import { serverText } from '../../../../base/index.ts';
import { type Taint, tolerates } from '../../../../kubernetes/api/index.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import type { PodInfo } from '../../cache/pod-info.ts';
import {
  eachRow,
  normalizeScores,
  passesChangedNode,
  rejection,
  type SchedulerPlugin,
} from '../../framework/interface.ts';

const pluginName = 'TaintToleration';

/** The message does not name the taint, because not everybody who may read pods may read nodes. */
const untolerated = rejection(pluginName, 'node(s) had untolerated taint(s)', false);

/** Rejects nodes with untolerated taints; prefers few PreferNoSchedule taints. Kubernetes: plugins/tainttoleration. */
export const taintToleration: SchedulerPlugin = {
  name: pluginName,
  retryOn: ['NodeAdd', 'NodeTaint'],
  mayHelp: passesChangedNode,
  remedy(info, table, [row = 0]) {
    const { key, value = '', effect } = barringTaint(info, table, row) as Taint;
    const taint = `${key}${value === '' ? '' : `=${value}`}:${effect}`;
    return serverText(
      '{0} has the taint {1}. Give the pod a toleration for it, or remove the taint.',
      table.node(row).metadata.name,
      taint,
    );
  },
  prepareFilter(info, table) {
    if (table.taintedCount === 0) return undefined;
    // Nodes with the same taints get the same answer.
    const { ofRow } = taintsOf(table, false);
    const isBarred: boolean[] = [];
    return eachRow((row) => {
      const kind = ofRow[row] as number;
      return kind >= 0 && (isBarred[kind] ??= barringTaint(info, table, row) !== undefined) ? untolerated : undefined;
    });
  },
  score(info, table, rows) {
    if (table.taintedCount === 0) return undefined;
    const { ofRow } = taintsOf(table, true);
    if (rows.every((row) => (ofRow[row] as number) < 0)) return undefined;
    const tolerations = info.pod.spec.tolerations?.filter(
      (toleration) => (toleration.effect ?? '') === '' || toleration.effect === 'PreferNoSchedule',
    );
    const count = (row: number) =>
      (table.node(row).spec.taints ?? []).filter((taint) => isPreference(taint) && !tolerates(tolerations, taint))
        .length;
    return normalizeScores(rows.map(count), true);
  },
};

const isPreference = (taint: Taint) => taint.effect === 'PreferNoSchedule';

function barringTaint({ pod }: PodInfo, table: NodeTable, row: number): Taint | undefined {
  return table.node(row).spec.taints?.find((taint) => !isPreference(taint) && !tolerates(pod.spec.tolerations, taint));
}

/** The nodes, divided by their PreferNoSchedule taints, or by their others. */
function taintsOf(table: NodeTable, arePreferences: boolean) {
  return table.domains(arePreferences ? 'soft taints' : 'hard taints', (row) => {
    const taints = table.node(row).spec.taints?.filter((taint) => isPreference(taint) === arePreferences) ?? [];
    return taints.map(({ key, value = '', effect }) => `${key}=${value}:${effect}`).join() || undefined;
  });
}
