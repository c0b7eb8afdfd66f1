import type { App } from './app.ts';
import { versionsOf } from './close/lay-out-row.ts';
import { levels } from './choose-level.ts';
import type { Level } from './row-shape.ts';

/** A level, and what it was chosen for. */
export interface LevelChoice {
  readonly level: Level;
  readonly width: number;
  readonly height: number;
  readonly appCount: number;
  readonly desiredPods: number;
}

/** A scroll bar or a notice changes the room by less than this many pixels. */
const widthSlack = 20;
const heightSlack = 80;

/**
 * Decides between the earlier level and the one that fits now. Pods that come and go must not switch it back and forth,
 * so it does not grow again until the room changes, or apps are added, removed or scaled. During a rollout it shrinks
 * no further than to chips.
 */
export function holdLevel(
  before: LevelChoice | undefined,
  apps: readonly App[],
  { level, width, height }: Pick<LevelChoice, 'level' | 'width' | 'height'>,
): LevelChoice {
  const desiredPods = apps.reduce((sum, app) => sum + (app.wanted ?? podCountOf(app)), 0);
  const now = { level, width, height, appCount: apps.length, desiredPods };
  const isSameScene =
    before?.appCount === apps.length &&
    before.desiredPods === desiredPods &&
    Math.abs(before.width - width) <= widthSlack &&
    Math.abs(before.height - height) <= heightSlack;
  if (!isSameScene) return now;

  if (apps.some(isRollingOut)) return { ...before, level: smallerOf(before.level, isNamed(level) ? level : 'chip') };
  return before.height === height && isNamed(before.level) ? { ...now, level: smallerOf(before.level, level) } : now;
}

const smallerOf = (a: Level, b: Level): Level => (levels.indexOf(a) > levels.indexOf(b) ? a : b);
const isNamed = (level: Level): boolean => level !== 'mark' && level !== 'cell';
const podCountOf = ({ sets }: App): number => sets.reduce((sum, { pods }) => sum + pods.count, 0);

/** The strategy Recreate never has two versions: the old set loses its pods, and then the new one gets them. */
function isRollingOut({ sets, wanted = 0 }: App): boolean {
  if (wanted === 0) return false;
  const owned = sets.filter(({ workload }) => workload.kind !== 'Pod');
  if (owned.some((set) => versionsOf(set, owned).length > 1)) return true;
  let [all, ending, unscheduled] = [0, 0, 0];
  for (const { pods } of sets) {
    all += pods.count;
    unscheduled += pods.cells.get('')?.count ?? 0;
    for (const { leaving } of pods.cells.values()) ending += leaving;
  }
  return all === ending || (owned.length > 1 && all === unscheduled);
}
