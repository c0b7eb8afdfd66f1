// What each level of *Apps* shows, as sentences: once from the screen, and once from the oracle's claims.
import type { Page } from 'playwright-core';
import { type Claims, containersMax, type LineClaim } from '../../../scripts/lesson/true-graph/claims.ts';
import type { Level } from '../../../src/editor/graph/index.ts';
import {
  centreOf,
  distanceTo,
  findTouched,
  joinTexts,
  type Point,
  readShapes,
  type Shape,
  shapesIn,
} from './read-screen.ts';
import { nameIn, ratioIn, ratioOf, type Sentences } from './sentences.ts';

const selectors = {
  rows: '.row',
  heads: '.head:not(.no-node)',
  headNames: '.head .title',
  pods: '.pod:not(.gone)',
  names: '.pod .name',
  statuses: '.pod .status',
  readies: '.pod .ready-count',
  shields: '.pod .shield',
  containers: '.pod .container .one-line:first-child > span:not([class*=" "], .if-room)',
  services: '.row .service',
  addresses: '.service .address',
  routes: '.service .route',
  reaches: '.row .reach',
  frames: '.app-frame',
  titles: '.row .workloads > *',
  footnotes: '.row .uses',
  paths: '.row > svg path:not(.quiet, .cross, .tip)',
  tips: '.row > svg circle',
  squares: '.row > svg .quiet',
} as const;
type Screen = Readonly<Record<keyof typeof selectors, readonly Shape[]>>;

/** The names of the pods in each row. Which pods share a row is the graph's choice, so a fuller level tells it. */
export type Rows = readonly (readonly string[])[];

/** An arrow's head lies between the end of its line and the box. */
const arrowGapPx = 8;
/** Shorter dashes are dots. */
const dashPxMin = 3;
const endedPattern = /^(Completed|Error|Evicted|Terminating)$/;
const noNode = 'no node';

/** Reads the rows at a level that has a box for each pod. */
export async function readRows(page: Page): Promise<Rows> {
  const { rows, pods } = await readShapes(page, { rows: selectors.rows, pods: selectors.pods });
  return inOrder(rows).map((row) => shapesIn(row, pods).map(podNameOf));
}

/** Compares the level that is shown with the claims. */
export async function readApps(page: Page, level: Level, claims: Claims, rows: Rows): Promise<Sentences> {
  const screen = await readShapes(page, selectors);
  const parts =
    level === 'close'
      ? [
          readPods(screen, claims),
          readCloseBoxes(screen, claims),
          readCloseLines(screen, claims),
          readNotes(screen, claims),
        ]
      : level === 'card' || level === 'chip'
        ? [readPods(screen, claims, level === 'chip'), readRails(screen, claims), readNotes(screen, claims)]
        : [level === 'mark' ? readMarks(screen, claims, rows) : await readCells(page, screen, claims, rows)];
  return { seen: parts.flatMap(({ seen }) => seen), claimed: parts.flatMap(({ claimed }) => claimed) };
}

const inOrder = (rows: readonly Shape[]): readonly Shape[] => rows.toSorted((a, b) => a.top - b.top);
/** A card has only the end of the name, and its hover has all of it. */
const podNameOf = ({ hover }: Shape): string => hover.split(/\s/)[0] ?? '';
const linesOf = ({ lines }: Claims, wanted: LineClaim['kind']): readonly LineClaim[] =>
  lines.filter(({ kind }) => kind === wanted);

/** The node in whose column a point lies. */
function nodeAbove({ heads, headNames }: Screen, [x]: Point): string {
  const head = heads.find(({ left, right }) => left <= x && x <= right);
  return (head && /node-\d+/.exec(joinTexts(shapesIn(head, headNames)))?.[0]) || noNode;
}

/** A chip says READY and STATUS only if it has room for them. */
function readPods(screen: Screen, claims: Claims, isChip = false): Sentences {
  const covered = new Set(linesOf(claims, 'covers').map(({ to }) => to));
  return {
    seen: screen.pods.map((pod) => {
      const textIn = (shapes: readonly Shape[]): string => joinTexts(shapesIn(pod, shapes));
      const shown = textIn(screen.names);
      const name = shown !== '' && podNameOf(pod).endsWith(shown) ? podNameOf(pod) : `"${shown}"`;
      const shield = shapesIn(pod, screen.shields).length > 0 ? ', with a shield' : '';
      const unsaid = isChip ? claims.pods.find(({ id }) => nameIn(id) === name) : undefined;
      const ready = ratioIn(textIn(screen.readies)) || unsaid?.ready;
      return `${name} is ${ready} ${textIn(screen.statuses) || unsaid?.status} on ${nodeAbove(screen, centreOf(pod))}${shield}`;
    }),
    claimed: claims.pods.map(
      ({ id, ready, status, node }) =>
        `${nameIn(id)} is ${ready} ${status} on ${node || noNode}${covered.has(id) ? ', with a shield' : ''}`,
    ),
  };
}

/** A Service's box says `Service`, and then its name. */
const serviceNameOf = ({ texts }: Shape): string => texts[texts.lastIndexOf('Service') + 1] ?? '';

function readCloseBoxes(screen: Screen, claims: Claims): Sentences {
  // The box of a pod that ends or has ended may leave out its containers.
  const ended = claims.pods.filter(({ status = '' }) => endedPattern.test(status)).map(({ id }) => nameIn(id));
  const seen = screen.pods
    .filter((pod) => !ended.includes(podNameOf(pod)))
    .map((pod) => `${podNameOf(pod)} has ${joinTexts(shapesIn(pod, screen.containers))}`);
  const claimed = claims.pods
    .filter(({ id }) => !ended.includes(nameIn(id)))
    .map(({ id, containers }) => {
      const names = containers.map(({ name, role }) => (role === 'main' ? name : `${role}: ${name}`));
      return `${nameIn(id)} has ${names.slice(-containersMax).join(' ')}`;
    });

  for (const box of screen.services) {
    const words = joinTexts(shapesIn(box, screen.addresses)).split(/[ ·]+/);
    const type = words.find((word) => /^(NodePort|LoadBalancer|ExternalName|headless)$/.test(word)) ?? 'ClusterIP';
    const numbers = words.filter((word) => /^\d+\.\d+\.\d+\.\d+$|^\d.*\/(TCP|UDP)$/.test(word));
    seen.push(`Service ${serviceNameOf(box)} is ${[type, ...numbers].join(' ')}`);
  }
  for (const { id, type, clusterIp, externalAddress = '', ports } of claims.services) {
    const words =
      clusterIp === 'None' ? ['headless'] : [type, clusterIp, /^\d/.test(externalAddress) && externalAddress];
    claimed.push(`Service ${nameIn(id)} is ${[...words, ports].filter(Boolean).join(' ')}`);
  }

  const titles = screen.titles.filter(({ texts }) => texts.length > 0);
  for (const { id, ready, completions, ...workload } of claims.workloads) {
    const numbers = ratioOf({ ready, completions, ...workload }).match(/\d+/g) ?? [];
    claimed.push(`${id.split(' ')[0]} ${nameIn(id)} counts ${numbers.toSorted().join()}`);
  }
  for (const [at, title] of titles.entries()) {
    const [kind = '', name = '', count = ''] = titles.slice(at, at + 3).map((each) => joinTexts([each]));
    if (!/^(Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job|CronJob)$/.test(kind)) continue;
    // Korean says the two numbers in the other order.
    seen.push(`${kind} ${name} counts ${kind === 'CronJob' ? '' : (count.match(/\d+/g) ?? []).toSorted().join()}`);
    const frame = findTouched(screen.frames, centreOf(title), 0);
    const framed = frame ? shapesIn(frame, screen.pods).map(podNameOf) : [];
    const owned = linesOf(claims, 'owns').filter(({ from }) => from.startsWith(`${kind} `) && nameIn(from) === name);
    seen.push(...owned.filter(({ to }) => framed.includes(nameIn(to))).map(({ to }) => `${name} frames ${nameIn(to)}`));
    claimed.push(...owned.map(({ to }) => `${name} frames ${nameIn(to)}`));
  }
  return { seen, claimed };
}

function readCloseLines({ paths, services, pods }: Screen, claims: Claims): Sentences {
  const headless = claims.services.filter(({ clusterIp }) => clusterIp === 'None').map(({ id }) => id);
  return {
    seen: paths
      .filter(({ hasStroke }) => hasStroke)
      .map(({ parts: [points = []], dashPx }) => {
        const from = findTouched(services, points[0], 2);
        const to = findTouched(pods, points.at(-1), arrowGapPx);
        const look = dashPx === 0 ? 'solid' : dashPx < dashPxMin ? 'dotted' : 'dashed';
        return `a ${look} line joins ${from && serviceNameOf(from)} and ${to && podNameOf(to)}`;
      }),
    claimed: linesOf(claims, 'sends').map(({ from, to, state }) => {
      const look = state === 'idle' ? 'dotted' : headless.includes(from) ? 'dashed' : 'solid';
      return `a ${look} line joins ${nameIn(from)} and ${nameIn(to)}`;
    }),
  };
}

/** The Services of a row share one line. One whose pods are others has a text in its place, and must reach some. */
function readRails(screen: Screen, claims: Claims): Sentences {
  const seen: string[] = [];
  const apart = new Set<string>();
  for (const row of screen.rows) {
    const parts = shapesIn(row, screen.paths).flatMap(({ parts, hasStroke }) => (hasStroke ? parts : []));
    const services = shapesIn(row, screen.services);
    const serviceBeside = (shape: Shape): Shape | undefined =>
      findTouched(services, [services[0]?.left ?? 0, centreOf(shape)[1]], arrowGapPx);
    const nameOf = (service: Shape | undefined): string => service?.texts.at(-1)?.split(':')[0] ?? '';
    seen.push(...services.map((service) => `Service ${nameOf(service)} is named`));
    for (const reach of shapesIn(row, screen.reaches)) apart.add(nameOf(serviceBeside(reach)));
    for (const tip of shapesIn(row, screen.tips)) {
      const ends = followParts(parts, centreOf(tip)).flatMap((part) => part.slice(-1));
      const reached = shapesIn(row, screen.pods).filter((pod) => ends.some((end) => distanceTo(pod, end) <= 1));
      seen.push(...reached.map((pod) => `a line joins ${nameOf(serviceBeside(tip))} and ${podNameOf(pod)}`));
    }
  }
  const sends = linesOf(claims, 'sends').filter(({ state }) => state === 'fine');
  const isNeeded = (name: string): boolean =>
    sends.some(({ from }) => nameIn(from) !== name && !apart.has(nameIn(from)));
  return {
    seen,
    claimed: [
      ...claims.services.map(({ id }) => `Service ${nameIn(id)} is named`),
      ...sends
        .filter(({ from }) => !(apart.has(nameIn(from)) && isNeeded(nameIn(from))))
        .map(({ from, to }) => `a line joins ${nameIn(from)} and ${nameIn(to)}`),
    ],
  };
}

/** The parts that one can reach from a point without lifting the pen. */
function followParts(parts: Shape['parts'], start: Point): Shape['parts'] {
  const touches = (part: readonly Point[], point: Point | undefined): boolean =>
    point !== undefined && part.some(([x, y]) => Math.hypot(x - point[0], y - point[1]) <= 2);
  const reached = new Set(parts.filter((part) => touches(part, start)));
  for (const part of reached)
    for (const next of parts) if (touches(part, next[0]) || touches(next, part.at(-1))) reached.add(next);
  return [...reached];
}

/** A row names what its pods use, and their policies. A Service has the routes that lead to it. */
function readNotes(screen: Screen, claims: Claims): Sentences {
  const named = [...linesOf(claims, 'uses'), ...linesOf(claims, 'covers')].map(({ from, kind, to }) =>
    kind === 'uses' ? { pod: nameIn(from), name: nameIn(to) } : { pod: nameIn(to), name: nameIn(from) },
  );
  const isNamed = ({ pod, name }: (typeof named)[number]): boolean =>
    screen.rows
      .filter((row) => shapesIn(row, screen.pods).some((each) => podNameOf(each) === pod))
      .some((row) =>
        joinTexts(shapesIn(row, screen.footnotes))
          .split(/[^\w.-]+/)
          .includes(name),
      );
  const say = ({ pod, name }: (typeof named)[number]): string => `the row of ${pod} names ${name}`;
  const routed = screen.services.filter((box) => shapesIn(box, screen.routes).length > 0);
  const nameOf = (box: Shape): string => serviceNameOf(box).replace(/:.*/, '');
  return {
    seen: [
      ...named.filter(isNamed).map(say),
      ...routed
        .map((box) => (box.texts.includes('Service') ? nameOf(box) : box.texts.at(-1)?.split(':')[0]))
        .map((name) => `a route leads to ${name}`),
    ],
    claimed: [
      ...named.map(say),
      ...new Set(linesOf(claims, 'routes').map(({ to }) => `a route leads to ${nameIn(to)}`)),
    ],
  };
}

function readMarks(screen: Screen, claims: Claims, rows: Rows): Sentences {
  const seen = inOrder(screen.rows).flatMap((row, at) => {
    // A pod with several containers is a square in two halves.
    const bars = shapesIn(row, screen.squares).flatMap(({ parts }) => parts);
    const halves = bars.filter((bar) => extentOf(bar, 0) < extentOf(bar, 1) / 2);
    const squares = bars.filter((bar) => halves.indexOf(bar) % 2 !== 1).flatMap((bar) => bar.slice(0, 1));
    const places = [...squares, ...shapesIn(row, screen.pods).map(centreOf)];
    return places.map((place) => `row ${at} has a square on ${nodeAbove(screen, place)}`);
  });
  return { seen, claimed: placeInRows(claims, rows).map(([at, node]) => `row ${at} has a square on ${node}`) };
}

const extentOf = (points: readonly Point[], axis: 0 | 1): number =>
  Math.max(...points.map((point) => point[axis])) - Math.min(...points.map((point) => point[axis]));

const placeInRows = ({ pods }: Claims, rows: Rows): readonly (readonly [row: number, node: string])[] =>
  pods.map(({ id, node }) => [rows.findIndex((names) => names.includes(nameIn(id))), node || noNode]);

/** A cell stands for the pods that are not ending, completed or lost. Here a head has its node's name only in its hover. */
async function readCells(page: Page, { heads }: Screen, claims: Claims, rows: Rows): Promise<Sentences> {
  const painted: readonly (readonly boolean[])[] = await page.evaluate(`[...document.querySelectorAll('.row canvas')]
    .sort((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top)
    .map((canvas) => ${JSON.stringify(heads.map(centreOf))}.map(([x]) =>
      canvas.getContext('2d').getImageData(x - canvas.getBoundingClientRect().left, 2, 1, 1).data[3] > 0))`);
  const nodes = heads.map(({ hover }) =>
    claims.nodes.map(({ id }) => nameIn(id)).find((name) => hover.startsWith(name)),
  );
  const lost = claims.nodes.filter(({ isReady }) => !isReady).map(({ id }) => nameIn(id));
  const pods = claims.pods.filter(
    ({ status, node = '' }) => status !== 'Completed' && status !== 'Terminating' && !lost.includes(node),
  );
  return {
    seen: painted.flatMap((cells, at) =>
      nodes.flatMap((node, column) => (cells[column] ? `row ${at} has a cell on ${node ?? noNode}` : [])),
    ),
    claimed: [
      ...new Set(placeInRows({ ...claims, pods }, rows).map(([at, node]) => `row ${at} has a cell on ${node}`)),
    ],
  };
}
