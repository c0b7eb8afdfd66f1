import { describe, expect, it } from 'vitest';
import {
  Census,
  countApp,
  type GraphItem,
  narrowApp,
  planRows,
  reachOfService,
  wantedOf,
} from '../../../src/editor/graph/index.ts';
import { pod, service, slice } from './items.ts';
import { canaryItems, serviceItems, slotItems, threeNodes } from './release-scenes.ts';

function planOneRow(items: readonly GraphItem[], width = 800) {
  const census = new Census();
  census.update([...threeNodes, ...items], [], 0);
  const { rows } = planRows(census, {
    width,
    height: 440,
    level: 'card',
    hasCalls: false,
    nowMs: 0,
    isShown: () => true,
    isFolded: undefined,
    isUnfolded: () => false,
    ownRows: [],
    boxHeight: () => 0,
  });
  expect(rows).toHaveLength(1);
  return { census, ...rows[0]! };
}

const behindShop = (items: readonly GraphItem[]) => [...items, ...serviceItems('shop', { app: 'shop' }, items)];

describe('a row of several workloads', () => {
  function labelsOf(items: readonly GraphItem[], width?: number): readonly string[] {
    const { app, shape, census } = planOneRow(items, width);
    return shape.labels.map(({ workloads }) => {
      const part = narrowApp(app, workloads);
      return `${workloads.map(({ name }) => name)} ${countApp(part, census.isLost).ready}/${wantedOf(part)}`;
    });
  }

  it.each([520, 800])('has a label with its own count for each, at %i pixels', (width) => {
    expect(labelsOf(canaryItems(), width)).toEqual(['shop-green 3/3', 'shop-trial 1/1']);
  });
  it.each([520, 800])('has room for the label of a workload without pods, at %i pixels', (width) => {
    const items = behindShop([...slotItems('blue', 0), ...slotItems('green', 2, 'StatefulSet')]);
    expect(labelsOf(items, width)).toEqual(['shop-green 2/2', 'shop-blue 0/0']);
    const { labels, height } = planOneRow(items, width).shape;
    expect(labels[1]!.y - labels[0]!.y).toBeGreaterThanOrEqual(18);
    expect(height - labels[1]!.y).toBeGreaterThanOrEqual(18);
  });
  it('has one label for the pods that stand alone, and none if there is nothing else', () => {
    const bare = ['a', 'b'].map((name) => pod(name, { labels: { app: 'shop' }, node: 'node-1' }));
    expect(labelsOf(behindShop([...slotItems('green', 1), ...bare]))).toEqual(['shop-green 1/1', 'a,b 2/2']);
    expect(labelsOf(behindShop(bare))).toEqual([]);
  });
});

describe('the Services of one row', () => {
  const linesOf = (items: readonly GraphItem[]) =>
    planOneRow(items).shape.lines.map(({ service: { name }, state }) => `${name} ${state}`);
  const green = slotItems('green', 3);
  const toPods = (name: string, ...indexes: readonly number[]) => [
    service(name),
    slice(
      name,
      indexes.map((index) => [`shop-green-${index}`, true]),
    ),
  ];

  it('share the line if their endpoints are the same', () => {
    const items = [...behindShop(green), ...serviceItems('shop-preview', { slot: 'green' }, green)];
    expect(linesOf(items)).toEqual(['shop live', 'shop-preview live']);
  });
  it('leave the line to the one with the most pods, and stand above it', () => {
    expect(linesOf(canaryItems())).toEqual(['shop-preview apart', 'shop live']);
    const { lines, railY } = planOneRow(canaryItems()).shape;
    expect(railY).toBe(lines[1]!.y + 9);
  });
  it('do not share the line if they have as many pods, but other ones', () => {
    expect(linesOf([...green, ...toPods('a', 0, 1), ...toPods('b', 1, 2)])).toEqual(['b apart', 'a live']);
  });
  it('keep the line while the EndpointSlice of an equal selector is late', () => {
    const late = [service('twin', { app: 'shop' }), slice('twin', [['shop-green-0', true]])];
    expect(linesOf([...behindShop(green), ...late])).toEqual(['shop live', 'twin live']);
  });
  it('keep the owner of the line if there are too many to show', () => {
    const narrow = ['a', 'b', 'c', 'd'].flatMap((name) => toPods(name, 0));
    expect(linesOf([...behindShop(green), ...narrow])).toEqual(['a apart', 'b apart', 'c apart', 'shop live']);
  });
  it('reach a workload only if they reach all its ready pods', () => {
    const { app, census } = planOneRow([...canaryItems(), ...toPods('some', 0, 2)]);
    const reached = app.services.map((each) => {
      const { workloads, pods } = reachOfService(each, app, census.endpoints);
      return [each.name, workloads.map(({ name }) => name), pods.length];
    });
    expect(reached).toEqual([
      ['shop', ['shop-green', 'shop-trial'], 4],
      ['shop-preview', ['shop-green'], 3],
      ['some', [], 2],
    ]);
  });
});
