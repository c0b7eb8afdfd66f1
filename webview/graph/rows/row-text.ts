import {
  type App,
  type BandLabel,
  type ClaimItem,
  countApp,
  margin,
  narrowApp,
  type PlannedRow,
  railStart,
  type ServiceItem,
  type ServiceLine,
  type UsedObject,
  unusedClaimsOf,
  usedObjectsOf,
  wantedOf,
} from '../../../src/editor/graph/index.ts';
import { type Child, element, setPixels } from '../../shared/dom.ts';
import { textWidth } from '../../shared/text-width.ts';
import { translate } from '../../shared/translate.ts';
import { closeUpButtonSize, offersCloseUp } from '../close/close-up.ts';
import { revisionText } from '../close/pod-words.ts';
import { objectKey } from '../object-key.ts';
import type { Scene } from '../scene.ts';
import {
  describeAddress,
  describeRoutes,
  outsideTexts,
  routeEnd,
  routeText,
  type RouteWords,
} from '../service-words.ts';
import { countText, kindText, taskOf, withShortHash } from '../state-words.ts';
import { failuresOf, failureText } from './failure-text.ts';
import { policyText } from './policy-text.ts';
import { reachText, workloadsName } from './shared-row-text.ts';

/** Between two texts of a line. */
export const textGap = 6;

/** The texts of a row: its Services, its name, what it uses, and during an update what is new and what is old. */
export function rowText(row: PlannedRow, scene: Scene): readonly HTMLElement[] {
  const { grid } = scene.plan;
  const { app, shape } = row;
  const isTight = shape.level === 'mark' || shape.level === 'cell';
  const texts: HTMLElement[] = [];
  /** The request line begins beside the Service's text. In a narrow row, the button for the close-up stands there. */
  const tipWidth = grid.isWide ? 14 : offersCloseUp(row, scene) ? closeUpButtonSize : 0;
  // The row of a problem has no pods, so its words may cross the columns.
  const width = scene.reasons.ofOwnRow(app) ? grid.width - grid.textX - margin : grid.textWidth - tipWidth;
  const put = (y: number, className: string, ...children: readonly Child[]) => {
    const text = element('div', { class: `text ${className}` }, ...children);
    texts.push(setPixels(text, { top: y, left: grid.textX, width }));
    return text;
  };
  const failure = failureText(failuresOf(app, scene));
  const failed = (text: string) => failure !== '' && text !== '' && element('span', { class: 'k bad failure' }, text);
  if (shape.level === 'cell') {
    put(0, 'line', element('b', {}, app.name), failed(grid.isWide ? failure : '✕'));
    return texts;
  }
  const hasName = app.workloads.length > 0 || isTight;
  const lineIndexOf = (name: string): number =>
    Math.max(
      0,
      shape.lines.findIndex(({ service }) => service.name === name),
    );
  const isNameInLine = !grid.isWide && shape.lines[0]?.y === shape.nameY;
  shape.lines.forEach((line, index) => {
    const name = isNameInLine && index === 0 && hasName ? nameOf(row, scene) : [];
    const unnamedCount = index === 0 ? app.services.length - shape.lines.length : 0;
    const calls = failuresOf(app, scene).filter(({ service }) => lineIndexOf(service) === index);
    const reach = line.state === 'apart' && reachMark(line.service, app, scene);
    const room = width - (calls.length === 0 ? 0 : textWidth(failureText(calls), 'note') + textGap);
    const service = serviceOf(line, app, scene, unnamedCount, room);
    put(line.y, 'line', ...name, ...service, !grid.isWide && reach, failed(failureText(calls)));
    if (!grid.isWide || !reach) return;
    const left = railStart(grid) - 4;
    setPixels(put(line.y, 'line', reach), { left, width: grid.width - left - 12 });
  });
  if (hasName && !isNameInLine) {
    const dead = isTight && shape.lines.length === 0 && app.workloads.length === 0;
    put(
      shape.nameY,
      'line',
      ...nameOf(row, scene),
      dead && element('span', { class: 'k' }, nowhereText(app, scene)),
      shape.lines.length === 0 && failed(isTight && grid.isWide ? '✕' : failure),
    );
  }
  for (const label of shape.labels) put(label.y, 'gen', ...bandLabelOf(label, row, scene));
  return [...texts, ...footnotesOf(row, scene)];
}

/** `→ only to shop-green`. It stands for the line of a Service that does not share the row's. */
function reachMark(service: ServiceItem, app: App, scene: Scene): HTMLElement {
  const text = reachText(service, app, scene) || nowhereText(app, scene);
  return element('span', { class: 'reach' }, `→ ${text}`);
}

/** `new · nginx:1.27 · revision 2`, or in a row of several workloads `shop-green 3/3 · nginx:1.27`. */
function bandLabelOf({ workloads, band }: BandLabel, { app, shape }: PlannedRow, scene: Scene): readonly Child[] {
  const sets = band?.sets ?? [];
  const image = workloads.length === 1 ? imageOf(sets) : '';
  const version = [band?.isOld ? translate('old') : translate('new'), image].filter(Boolean).join(' · ');
  if (app.workloads.length === 1)
    return [element('span', {}, [version, revisionText(sets)].filter(Boolean).join(' · '))];

  const part = narrowApp(app, workloads);
  const isUpdating = shape.bands.some((other) => other.isOld && other.sets[0]?.workload === workloads[0]);
  const detail = isUpdating ? version : image;
  return [
    element('span', { class: `workload colour-${scene.colourOf(app, workloads[0])}` }, workloadsName(workloads, app)),
    !band?.isOld && element('span', { class: 'own-count' }, countText(part, scene.census.isLost, false)),
    detail !== '' && element('span', { class: 'detail' }, `· ${detail}`),
  ];
}

/** The lines below a row's pods: its autoscaler, what it uses, and its NetworkPolicies. */
export function footnotesOf({ app, shape }: PlannedRow, scene: Scene): readonly HTMLElement[] {
  const { textX: left, width } = scene.plan.grid;
  const texts: HTMLElement[] = [];
  const putBelow = (top: number, ...children: readonly Child[]) =>
    texts.push(
      setPixels(element('div', { class: 'text gen uses' }, ...children), { top, left, width: width - left - 12 }),
    );
  if (shape.usesY !== undefined) {
    const isEnding = usedObjectsOf(app).some((used) => claimOf(used, app, scene)?.isTerminating);
    const uses = element('span', isEnding ? { class: 'k warn' } : {}, usesText(app, scene));
    putBelow(shape.usesY, ...autoscalerOf(app, scene), uses);
  }
  if (shape.claimsY !== undefined) putBelow(shape.claimsY, element('span', {}, unusedClaimsText(app)));
  if (shape.policiesY !== undefined)
    putBelow(shape.policiesY, element('span', { class: 'shield' }), element('span', {}, policyText(app, scene)));
  return texts;
}

/** `Autoscaler 1–10 · cpu: 240%/50%`, or '' if the app has none. */
export function autoscalerText({ workloads }: App): string {
  return workloads
    .flatMap(({ autoscaler }) => autoscaler ?? [])
    .map(({ range, metrics }) => `${translate('Autoscaler {0}–{1}', ...range)} · ${metrics}`)
    .join(' · ');
}

function autoscalerOf(app: App, { reasons }: Scene): readonly Node[] {
  const text = autoscalerText(app);
  const reason = reasons.ofApp(app);
  if (reason?.object.kind === 'HorizontalPodAutoscaler' && text !== '')
    return [element('span', { class: 'k warn' }, `${text} · ${reason.short}`)];
  return text === '' ? [] : [element('span', {}, text)];
}

/** `Uses: ConfigMap settings · PersistentVolumeClaim data → pvc-eb0b3008 1Gi`, or '' if the pods use nothing. */
export function usesText(app: App, scene: Scene): string {
  const words = usedObjectsOf(app).map((used, at, all) => {
    const [kind, name] = used;
    const volume = claimOf(used, app, scene)?.volume;
    const end = volume === undefined ? name : `${name} → ${volume}`;
    if (at === 0) return `${translate('Uses')}: ${kind} ${end}`;
    return all[at - 1]?.[0] === kind ? `, ${end}` : ` · ${kind} ${end}`;
  });
  return words.join('');
}

const claimOf = ([kind, name]: UsedObject, { namespace }: App, { census }: Scene): ClaimItem | undefined =>
  kind === 'PersistentVolumeClaim' ? census.claimOf(namespace, name) : undefined;

/** `Claims left by earlier pods: data-db-1, data-db-2`, or '' if there are none. */
export function unusedClaimsText(app: App): string {
  const names = unusedClaimsOf(app);
  return names.length === 0 ? '' : translate('Claims left by earlier pods: {0}', names.join(', '));
}

function nameOf({ app, count, shape }: PlannedRow, scene: Scene): readonly Node[] {
  const { census, marks, reasons } = scene;
  const { grid } = scene.plan;
  const task = taskOf(app);
  const isShort =
    task === undefined ? count.broken > 0 && count.ready < (wantedOf(app) ?? count.pods) : task.state === 'failed';
  const refused = reasons.ofMissingPods(app);
  const own = reasons.ofOwnRow(app);
  // A wide row has little room for text, and the empty places of its pods say “refused”.
  const words = [own?.short ?? countText(app, census.isLost, false), grid.isWide ? '' : (refused?.short ?? '')];
  if (!grid.isWide) words.push(updateText(shape.bands));
  const kind = kindText(app);
  const state = words.filter((word) => word !== '').join(' · ');
  return [
    element('b', { class: app.kind === 'Node' ? 'app whole' : 'app', title: app.name }, app.name),
    ...app.workloads.flatMap((workload) => numberOf(workload, marks)),
    ...(kind === '' ? [] : [element('span', { class: 'k kind' }, kind)]),
    element(
      'span',
      { class: isShort || own?.health === 'error' ? 'k bad' : refused || own?.health === 'warning' ? 'k warn' : 'k' },
      kind === '' || state === '' ? state : ` · ${state}`,
    ),
    // A node's row has no pod to click, and beside a lesson its box stays closed.
    ...(own !== undefined && app.kind === 'Node' ? [element('span', { class: 'k why' }, translate('Why?'))] : []),
  ];
}

/** `updating to nginx:1.27`, or only `updating` if the image stays. '' if the row has no old pods. */
function updateText(bands: PlannedRow['shape']['bands']): string {
  const old = bands.find(({ isOld }) => isOld);
  const newest = bands.find(({ sets }) => sets[0]?.workload === old?.sets[0]?.workload);
  if (old === undefined || newest === undefined) return '';
  const image = imageOf(newest.sets);
  return image === imageOf(old.sets) ? translate('updating') : translate('updating to {0}', image);
}

/** The number that an object has in a lesson's text. */
export function numberOf(object: Parameters<typeof objectKey>[0], marks: Scene['marks']): readonly Node[] {
  const number = object.kind === 'Pod' ? undefined : marks.get(objectKey(object));
  return number === undefined ? [] : [element('span', { class: 'number' }, String(number))];
}

/** `Service kubia-http:80`, or `Ingress shop.local → frontend:80` if an Ingress leads there. */
function serviceOf(
  { service, state }: ServiceLine,
  app: App,
  scene: Scene,
  others: number,
  room: number,
): readonly Node[] {
  const { census, marks, plan, failing } = scene;
  const routes = describeRoutes(service, app);
  const [route] = routes;
  const rate = failing.has(app.id) ? 0 : Math.round(census.traffic.rateOf(service));
  const address = describeAddress(service.address);
  const title = [...routes.map(routeText), `${address.type} ${addressOf(service)}`, ...outsideTexts(address)];
  const outside = address.type === 'headless' ? address.type : (outsideTexts(address)[0] ?? '');
  const wordings = route === undefined ? [] : routeWordings(route);
  const fits = (text: string): boolean => serviceWidthOf(text, service) <= room;
  // A route that does not work is always named.
  const before = wordings.find(fits) ?? (route?.state === 'fine' ? undefined : wordings.at(-1));
  const name = element(
    'span',
    { class: 'service', title: title.join('\n') },
    element('span', { class: route && before ? routeLook(route) : 'k' }, before ?? (fits('Service') ? 'Service' : '')),
    element('span', {}, ` ${addressOf(service)}`),
  );
  name.dataset['service'] = service.uid;
  const extras = [
    ...(outside === '' ? [] : [element('span', { class: 'k outside' }, outside)]),
    ...(rate > 0 ? [element('span', { class: 'k rate' }, translate('{0}/s', rate))] : []),
  ];
  const more = element('span', { class: 'k', title: app.services.map(addressOf).join(', ') }, `+${others}`);
  return [
    name,
    ...numberOf(service, marks),
    ...(state === 'dead' && !plan.grid.isWide ? [element('span', { class: 'k' }, nowhereText(app, scene))] : []),
    ...(others > 0 ? [more] : []),
    ...(extras.length > 0 ? [element('span', { class: 'if-room' }, ...extras)] : []),
  ];
}

/** What can stand before a Service's name, the longest first: `Ingress shop.local/api →`, `Ingress /api →`. */
export const routeWordings = (route: RouteWords): readonly string[] =>
  [route.host + route.path, route.path].map((place) => ['Ingress', place, routeEnd(route)].filter(Boolean).join(' '));

/** The width of a Service's name and port, with the words before them. */
export const serviceWidthOf = (before: string, service: ServiceItem): number =>
  textWidth(before, 'note') + textWidth(` ${addressOf(service)}`, 'name');

/** The classes of a route's text. */
export const routeLook = ({ state }: RouteWords): string =>
  `k route${state === 'fine' ? '' : state === 'idle' ? ' warn' : ' bad'}`;

/** Says why a Service leads nowhere. Beside ready pods, the cause is its selector or its port, and *Why?* names it. */
export function nowhereText(app: App, { census }: Scene): string {
  const { sets } = app;
  if (countApp(app, census.isLost).ready > 0) return translate('reaches no pod');
  return sets.some(({ pods }) => pods.count > 0) ? translate('no pod is ready') : translate('no pods');
}

const addressOf = ({ name, address: { ports } }: ServiceItem): string =>
  ports.length === 0 ? name : `${name}:${[...new Set(ports.map(({ port }) => port))].join(', ')}`;

function imageOf(sets: PlannedRow['shape']['bands'][number]['sets']): string {
  for (const { pods } of sets)
    for (const { slots } of pods.cells.values())
      for (const pod of slots) if (pod !== undefined) return shortImage(pod.item.image);
  return '';
}

/** An image without its registry: `nginx:1.27`. */
const shortImage = (image: string): string => withShortHash(image.slice(image.lastIndexOf('/') + 1));
