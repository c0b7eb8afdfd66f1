// What *Objects* shows, as sentences: once from the screen, and once from the oracle's claims.
import type { Page } from 'playwright-core';
import { addTo } from '../../../src/base/index.ts';
import type { Claims, Id, LineClaim } from '../../../scripts/lesson/true-graph/claims.ts';
import { findTouched, joinTexts, readShapes, type Shape, shapesIn } from './read-screen.ts';
import { nameIn, ratioIn, ratioOf, type Sentences } from './sentences.ts';

const selectors = {
  boxes: '.ob-box .ob-front',
  names: '.ob-box .ob-name',
  states: '.ob-box .ob-state',
  ports: '.ob-box .ob-port',
  texts: '.ob-box text',
  strokes: '.ob-scroller .ob-stroke',
  heads: '.ob-scroller .ob-head',
  crosses: '.ob-scroller .ob-cross',
} as const;
type Screen = Readonly<Record<keyof typeof selectors, readonly Shape[]>>;

const workloadPattern = /^(Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job|CronJob) /;
/** The lines that the oracle knows, by the kinds at their ends. */
const knownLinePattern =
  /^Pod \S+ → (ConfigMap|Secret|PersistentVolumeClaim) |^(Ingress|HTTPRoute) \S+ → Service |→ (Pod|ReplicaSet|Job) /;
/** The title of a stack: `Pod web-* (6)`. */
const stackPattern = /^(\w+ \S*)\* \((\d+)\)/;
const gapPx = 6;

/** Compares the picture with the claims. */
export async function readObjects(page: Page, claims: Claims): Promise<Sentences> {
  const screen = await readShapes(page, selectors);
  const titles = screen.boxes.map(titleOf);
  const boxOf = (id: Id): string => {
    const own = `${id.split(' ')[0]} ${nameIn(id)}`;
    const stack = titles.find((title) => title.endsWith('*') && own.startsWith(title.slice(0, -1)));
    return titles.includes(own) ? own : (stack ?? own);
  };
  return {
    seen: [...screen.boxes.flatMap((box) => readBox(box, screen)), ...readLines(screen)],
    claimed: [...claimBoxes(claims, boxOf), ...claimLines(claims, boxOf)],
  };
}

/** `Service web`, or `Pod web-*`. A long name is cut, so this is the start of the hover. */
const titleOf = ({ hover }: Shape): string => /^\S+ [^\s,]+/.exec(hover)?.[0] ?? '';

/** A box for the pods that a workload would make. The oracle knows only objects. */
const isTemplate = (box: Shape): boolean => titleOf(box).endsWith('*') && !stackPattern.test(box.hover);

function readBox(box: Shape, screen: Screen): readonly string[] {
  const title = titleOf(box);
  const textIn = (shapes: readonly Shape[]): string => joinTexts(shapesIn(box, shapes));
  const pieces = textIn(screen.names).split(/[ …]/);
  const isNamed = pieces.join('') !== '' && pieces.every((piece) => title.includes(piece));
  const name = isNamed ? title : `"${textIn(screen.names)}"`;
  const state = textIn(screen.states);
  if (title.startsWith('Pod ') && stackPattern.test(box.hover)) return [`${name} is ${ratioIn(state)}`];
  if (title.startsWith('Pod ') && ratioIn(box.hover) !== '')
    return [`${name} is ${ratioIn(textIn(screen.texts))} ${state.replace(/\d+\/\d+ /, '')}`];
  if (title.startsWith('Service ') && /^(ClusterIP|NodePort|LoadBalancer|ExternalName|headless)$/.test(state)) {
    const ports = shapesIn(box, screen.ports).map((port) => /\d+/.exec(joinTexts([port]))?.[0]);
    return [`${name} is ${[state, ...ports].join(' ')}`];
  }
  return workloadPattern.test(title) ? [`${name} is ${ratioIn(state)}`] : [];
}

function claimBoxes({ pods, workloads, services }: Claims, boxOf: (id: Id) => string): readonly string[] {
  const ofPods = [...groupBy(pods, ({ id }) => boxOf(id))].map(([box, all]) =>
    box.endsWith('*')
      ? `${box} is ${all.filter(({ looksHealthy }) => looksHealthy).length}/${all.length}`
      : `${box} is ${all[0]?.ready} ${all[0]?.status}`,
  );
  const ofServices = services.map(({ id, type, clusterIp, ports = '' }) => {
    const numbers = type === 'ExternalName' ? [] : (ports.match(/(?<=^|,)\d+/g) ?? []);
    return `${boxOf(id)} is ${[clusterIp === 'None' ? 'headless' : type, ...numbers].join(' ')}`;
  });
  return [...ofPods, ...ofServices, ...workloads.map((workload) => `${boxOf(workload.id)} is ${ratioOf(workload)}`)];
}

/** A line points where its head or its cross is. An idle one has a hollow head, and dots. */
function readLines({ boxes, strokes, heads, crosses }: Screen): readonly string[] {
  const lines = strokes
    .filter(({ hasStroke }) => hasStroke)
    .map(({ parts: [points = []], dashPx }) => {
      const [from, to] = [points[0], points.at(-1)].map((end) => findTouched(boxes, end, gapPx));
      const hasCross = dashPx === 4 && [points[0], points.at(-1)].some((end) => findTouched(crosses, end, gapPx));
      const hasHead = findTouched(heads, points.at(-1), 1) !== undefined;
      const look = hasCross ? 'broken' : !hasHead ? 'headless' : dashPx === 2 ? 'idle' : 'fine';
      const ends = `${from && titleOf(from)} → ${to && titleOf(to)}`;
      const ownsClaim = ends.includes('→ PersistentVolumeClaim') && dashPx === 0;
      const isKnown = !from || !to || (knownLinePattern.test(ends) && !ownsClaim && ![from, to].some(isTemplate));
      return isKnown ? `${ends} is ${look}${look === 'fine' && dashPx === 0 ? ' and solid' : ''}` : [];
    });
  return lines.flat();
}

function claimLines({ lines, services }: Claims, boxOf: (id: Id) => string): readonly string[] {
  const headless = services.filter(({ clusterIp }) => clusterIp === 'None').map(({ id }) => id);
  const byEnds = groupBy(lines, ({ from, to }) => `${boxOf(from)} → ${boxOf(to)}`);
  const say = (ends: string, { from, kind, state }: LineClaim): string => {
    const isSolid = state === 'fine' && kind !== 'uses' && kind !== 'covers' && !headless.includes(from);
    return `${ends} is ${state}${isSolid ? ' and solid' : ''}`;
  };
  // A route has a line for its working paths, and one for its broken ones. A stack has the best of its lines.
  return [...byEnds].flatMap(([ends, all]) => {
    const best = all.filter(({ state }) => state === 'fine');
    const drawn = all[0]?.kind === 'routes' || best.length === 0 ? all : best;
    return [...new Set(drawn.map((line) => say(ends, line)))];
  });
}

function groupBy<T>(all: readonly T[], keyOf: (each: T) => string): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const each of all) addTo(groups, keyOf(each), each);
  return groups;
}
