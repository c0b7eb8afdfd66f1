import { addTo } from '../../../base/index.ts';
import { isWorkload } from '../graph-item.ts';
import { UnionFind } from '../union-find.ts';
import type { AccessRow } from './access-rows.ts';
import type { Box, Frame } from './diagram.ts';
import { drawnKinds, familyOf } from '../relations/kinds.ts';
import { orderTiers } from './order-tiers.ts';

/** A box with those that hang on it. */
export interface Tree {
  readonly box: Box;
  readonly children: Tree[];
  /** For a pod of a StatefulSet: its own claims. For the StatefulSet: those whose pods are gone. */
  readonly claims: Tree[];
}

/** An app's owners with their pods, and beside them what selects the pods or is used by them. */
export interface Band {
  readonly owners: Tree[];
  readonly sides: Tree[];
  /** The Ingresses and routes that lead here and to no app above. */
  readonly routers: Tree[];
  /** In a picture about labels: pods without any line. They stand side by side, so that all are in view. */
  readonly tiles?: readonly Box[];
}

/** The boxes of a frame, each in exactly one tree. */
export interface Grouping {
  readonly bands: readonly Band[];
  /** What has no way to any pod or owner. */
  readonly loose: readonly Tree[];
  /** What stands in the rows of RBAC is in no tree. */
  readonly access: readonly (readonly AccessRow[])[];
}

const ranks: ReadonlyMap<string, number> = new Map(Object.keys(drawnKinds).map((kind, index) => [kind, index]));
const rankOf = ({ kind }: Box): number => ranks.get(kind) ?? ranks.size;

/** True for a box in the column of pods. */
export const isPodBox = (box: Box): boolean => box.isSelector === true || familyOf(box) === 'pod';

/** Sorts a frame's boxes into trees. A box that several apps share stands beside the first of them. */
export function groupBoxes({ boxes, lines, apps }: Frame): Omit<Grouping, 'access'> {
  const trees = new Map(boxes.map((box): [Box, Tree] => [box, { box, children: [], claims: [] }]));
  const treeOf = (box: Box): Tree => trees.get(box) as Tree;
  const neighbours = new Map<Box, Box[]>();
  const owners = new Set<Box>();
  for (const { from, to, relation } of lines) {
    if (relation === 'calls') continue;
    addTo(neighbours, from, to);
    addTo(neighbours, to, from);
    if (relation === 'owns' || relation === 'scales') owners.add(relation === 'owns' ? from : to);
  }
  const isMain = (box: Box): boolean => {
    const family = familyOf(box);
    return (
      isPodBox(box) || family === 'workload' || (family === 'custom' && (owners.has(box) || !!box.items[0]?.owner))
    );
  };
  const placed = new Set(boxes.filter(isMain));
  const appOf = (key: string): string => apps.get(key) ?? key;
  // A band has one app, unless a tree spans several, or a Service stands beside the pods that it probably means.
  const neighbourApps = new UnionFind();
  const inOneTree = new UnionFind();
  const children = new Set<Box>();
  for (const { from, to, relation } of lines) {
    const [parent, child] = relation === 'scales' ? [to, from] : [from, to];
    const hangs = relation === 'scales' || (relation === 'owns' && placed.has(child));
    // Objects can own each other in a circle, and a tree has none.
    if (
      !hangs ||
      !placed.has(parent) ||
      children.has(child) ||
      inOneTree.find(child.key) === inOneTree.find(parent.key)
    )
      continue;
    inOneTree.join(child.key, parent.key);
    neighbourApps.join(appOf(child.key), appOf(parent.key));
    treeOf(parent).children.push(treeOf(child));
    children.add(child);
    placed.add(child);
  }
  for (const { to } of lines) if (to.isSelector && to.near) neighbourApps.join(appOf(to.key), appOf(to.near.key));
  const main = boxes.filter((box) => placed.has(box));
  const routes = lines.filter(({ rules, from }) => rules !== undefined && !placed.has(from));
  // What gets requests has a band even if it has no pods.
  const targets = [...routes, ...lines.filter(({ relation }) => relation === 'calls')].map(({ to }) => to);
  const bandIdOf = ({ key }: Box): string => neighbourApps.find(appOf(key));
  const roots = main.filter((box) => !children.has(box));
  const tiers = orderTiers([...roots, ...targets].map(bandIdOf), lines, bandIdOf);
  const bands = new Map(tiers.map((app): [string, Band] => [app, { owners: [], sides: [], routers: [] }]));
  const bandOf = (box: Box): Band => bands.get(bandIdOf(box)) as Band;
  const tierNumbers = new Map(tiers.map((app, index) => [app, index]));
  const tierOf = (box: Box): number => tierNumbers.get(bandIdOf(box)) ?? 0;
  /** Returns the trees of the neighbours that had no place yet. */
  const claim = (box: Box): readonly Tree[] =>
    (neighbours.get(box) ?? []).filter((other) => !placed.has(other) && placed.add(other)).map(treeOf);
  const grow = (roots: readonly Tree[]): void => {
    const queue = [...roots];
    for (const tree of queue) for (const child of claim(tree.box)) queue.push(child) && tree.children.push(child);
  };
  for (const box of roots) bandOf(box).owners.push(treeOf(box));
  for (const box of targets) if (!placed.has(box) && placed.add(box)) bandOf(box).sides.push(treeOf(box));
  for (const { from, to } of routes.sort((a, b) => tierOf(a.to) - tierOf(b.to)))
    if (!placed.has(from) && placed.add(from)) bandOf(to).routers.push(treeOf(from));
  const freeClaims = indexClaims(boxes.filter((box) => !placed.has(box)));
  for (const set of main.filter(({ kind }) => kind === 'StatefulSet').map(treeOf))
    for (const own of claimPrefixesOf(set.box).flatMap((prefix) => freeClaims.get(prefix)?.splice(0) ?? [])) {
      const pod = neighbours
        .get(own)
        ?.find((box) => isPodBox(box) && box.items[0]?.owner?.uid === set.box.items[0]?.uid);
      (pod === undefined ? set : treeOf(pod)).claims.push(treeOf(own));
      placed.add(own);
    }
  for (const box of main.sort((a, b) => tierOf(a) - tierOf(b))) bandOf(box).sides.push(...claim(box));
  grow([...bands.values()].flatMap(({ sides, routers }) => [...routers, ...sides]));
  const loose: Tree[] = [];
  for (const box of boxes.filter((each) => !placed.has(each)).sort((a, b) => rankOf(a) - rankOf(b))) {
    if (placed.has(box)) continue;
    placed.add(box);
    loose.push(treeOf(box));
    grow([treeOf(box)]);
  }
  for (const tree of trees.values())
    tree.children.sort((a, b) => Number(isSpent(a)) - Number(isSpent(b)) || byAge(a, b));
  for (const { sides } of bands.values()) sides.sort((a, b) => rankOf(a.box) - rankOf(b.box) || byAge(a, b));
  return { bands: [...bands.values()], loose: loose.sort(byAge) };
}

/** `data-db-` for `data-db-0`, and for the stack `data-db-*`. */
const withoutOrdinal = (name: string): string => name.replace(/(?:\d+|\*)$/, '');

function indexClaims(boxes: readonly Box[]): ReadonlyMap<string, Box[]> {
  const byPrefix = new Map<string, Box[]>();
  for (const box of boxes) if (box.kind === 'PersistentVolumeClaim') addTo(byPrefix, withoutOrdinal(box.name), box);
  return byPrefix;
}

const claimPrefixesOf = ({ items: [set] }: Box): readonly string[] =>
  (isWorkload(set) && set.claimTemplates?.map((template) => `${template}-${set.name}-`)) || [];

/** Joins the bands of labelled pods that have no line into one, at the place of the last. */
export function withTiles(bands: readonly Band[], { lines }: Frame): readonly Band[] {
  const lone = new Map<Box, Band>();
  for (const band of bands) {
    const box = band.owners.length === 1 ? band.owners[0]?.box : undefined;
    if (box?.labels !== undefined && box.kind === 'Pod' && band.sides.length === 0) lone.set(box, band);
  }
  if (lone.size === 0) return bands;
  for (const { from, to } of lines) for (const end of [from, to]) lone.delete(end);

  const joined = new Set(lone.values());
  const last = [...joined].at(-1);
  const tiled: Band = { owners: [], sides: [], routers: [], tiles: [...lone.keys()] };
  return bands.flatMap((band) => (band === last ? tiled : joined.has(band) ? [] : band));
}

/** True for a ReplicaSet that is only kept for a rollback. */
const isSpent = ({ box, children }: Tree): boolean =>
  box.kind === 'ReplicaSet' && box.items[0]?.wanted === 0 && children.length === 0;

/** The pods of a StatefulSet stand by their numbers. */
function byAge({ box: a }: Tree, { box: b }: Tree): number {
  const [first, second] = [a, b].map(({ items: [item], name }) =>
    item?.owner?.kind === 'StatefulSet' ? Number(name.slice(name.lastIndexOf('-') + 1)) : Number.NaN,
  );
  return (first as number) - (second as number) || a.order - b.order;
}
