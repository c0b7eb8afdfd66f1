// Reads what the tabs draw, from the functions that give the panel its words and lines.
import { inEnglish, say } from '../../../src/base/index.ts';
import {
  type App,
  appOfSubject,
  type Box,
  buildOverview,
  type Census,
  type ContainerDetails,
  isAppShown,
  isKind,
  isSystemNamespace,
  keyOfObject,
  type Line,
  lineToPod,
  narrowApp,
  type OverviewNode,
  type Pod,
  type ServiceItem,
  settingsAndClaimsOf,
  shownPartsOf,
  type Workload,
  workloadKinds,
} from '../../../src/editor/graph/index.ts';
import type { GraphPoint } from '../../../src/editor/protocol/index.ts';
import type { Reason } from '../../../src/why/index.ts';
import type { LiveGraph } from '../live-graph.ts';
import {
  type Claims,
  type ContainerClaim,
  idOf,
  type LineClaim,
  type OverviewClaims,
  type PodClaim,
  type ServiceClaim,
  type Tab,
  type WorkloadClaim,
} from './claims.ts';

/** What decides the picture, apart from the cluster. */
export interface Viewpoint {
  readonly point: GraphPoint;
  /** What *Why?* has told the graph. */
  readonly reasons: readonly Reason[];
}

/** The panel's files need the DOM's types, so they can't be imported statically. */
interface PanelFunctions {
  podCardOf(pod: Pod, scene: object): { status: string; ready: string };
  countText(app: App, isLost: Census['isLost'], withKind: boolean): string;
  describeAddress(
    address: ServiceItem['address'],
  ): Record<'type' | 'clusterIp' | 'external' | 'ports' | 'nodePorts', string>;
  targetPortTexts(address: ServiceItem['address']): readonly string[];
  stateOfBox(box: Box, wording: object): { text: string; ready?: string; short?: string };
  describeNode(node: OverviewNode, wording: object): { count: string; detail: string };
  faceOf(box: Box, width: number, frame: string, wording: object): { rows: readonly FaceRow[] };
}

interface FaceRow {
  readonly container?: ContainerDetails;
  readonly isState?: boolean;
}

// With `as string`, the type checker does not follow these into the DOM's types, and a bundler still does.
const { podCardOf }: PanelFunctions = await import('../../../webview/graph/rows/pod-card.ts' as string);
const { countText }: PanelFunctions = await import('../../../webview/graph/state-words.ts' as string);
const { describeAddress, targetPortTexts }: PanelFunctions = await import(
  '../../../webview/graph/service-words.ts' as string
);
const { stateOfBox }: PanelFunctions = await import('../../../webview/graph/objects/words.ts' as string);
const { faceOf }: PanelFunctions = await import('../../../webview/graph/objects/box-face.ts' as string);
const { describeNode }: PanelFunctions = await import('../../../webview/graph/overview/overview-words.ts' as string);
const boxWidth = 200;

/** What a tab draws now. Leaves out the system's namespaces and the Service `kubernetes`. */
export function readClaims(graph: LiveGraph, tab: Tab, viewpoint: Viewpoint): Claims {
  const reasons = new Map(
    viewpoint.reasons.map(({ id, health, short, object }) => [
      keyOfObject(object),
      { id, health, short: say(short, inEnglish) },
    ]),
  );
  return tab === 'apps'
    ? readApps(graph.census, viewpoint.point, reasons)
    : readObjects(graph, viewpoint.point, reasons);
}

/** What the overview would draw now, however few apps there are. */
export function readOverviewClaims(graph: LiveGraph, { point }: Viewpoint): OverviewClaims {
  const frames = graph.framesAt(point).filter(({ namespace }) => !isSystemNamespace(namespace));
  const { nodes, edges } = buildOverview(frames, graph.census, { isListed: () => true, isPreview: false });
  const membersOf = ({ boxes }: OverviewNode): readonly string[] =>
    boxes.filter(({ form, isSelector }) => form !== 'planned' && !isSelector).flatMap(idsIn);
  return {
    apps: nodes
      .filter(({ type }) => type === 'app')
      .map((node) => {
        const { count, detail } = describeNode(node, { isPreview: false, reasonOf: () => undefined });
        return { members: membersOf(node), count, ports: (detail.match(/(?<=:)\d+/g) ?? []).map(Number) };
      }),
    routes: edges
      .filter(({ kind, to }) => kind === 'routes' && to.type === 'app')
      .map(({ from, to, state }) => ({
        from: membersOf(from)[0] ?? '',
        kind: 'routes',
        to: membersOf(to)[0] ?? '',
        state,
      })),
  };
}

type ReasonsByKey = ReadonlyMap<string, object>;

const isOfUser = ({ namespace, name }: { readonly namespace?: string | undefined; readonly name: string }): boolean =>
  !isSystemNamespace(namespace) && `${namespace}/${name}` !== 'default/kubernetes';
const isWorkload = ({ kind }: { readonly kind: string }): boolean => workloadKinds.some((each) => each === kind);
const podsIn = (sets: App['sets']): readonly Pod[] =>
  sets.flatMap(({ pods }) => [...pods.cells.values()]).flatMap(({ slots }) => slots.flatMap((pod) => pod ?? []));

/** As at the close level. */
function readApps(census: Census, { about }: GraphPoint, byKey: ReasonsByKey): Claims {
  const subject = about && appOfSubject(census, about);
  const apps = census.apps.filter((app) => isAppShown(app, { subject }) && isOfUser(app));
  const reasons = { ofPod: (pod: Pod['item']) => byKey.get(keyOfObject(pod)) };
  const scene = { census, reasons, failing: new Map(), cpu: {} };
  return {
    pods: apps.flatMap(({ sets }) => podsIn(sets)).map((pod) => readCard(pod, census, scene)),
    workloads: apps.flatMap((app) =>
      app.workloads
        .filter((each) => isWorkload(each) && each.apiVersion !== undefined)
        .map((workload) => readRowCount(workload, app, census)),
    ),
    services: apps.flatMap(({ services }) => services).map((service) => readAddress(service, service.address)),
    nodes: census.nodes.map((node) => ({
      id: idOf('Node', node),
      isReady: node.state === 'ready',
      isCordoned: node.isCordoned,
      reservedCpuMilli: census.load(node.name).cpuMilli,
      reservedMemoryBytes: census.load(node.name).memoryBytes,
    })),
    stacks: [],
    lines: apps.flatMap((app) => readRowLines(app, census)),
  };
}

function readCard(pod: Pod, census: Census, scene: object): PodClaim {
  const { item } = pod;
  const { status, ready } = podCardOf(pod, scene);
  return {
    id: idOf('Pod', item),
    status,
    ready,
    restarts: item.restarts,
    node: item.node ?? '',
    looksHealthy: census.lookOf(pod) === 'ready',
    containers: shownPartsOf(item).containers.map(readContainer),
  };
}

function readContainer({ name, role, state }: ContainerDetails): ContainerClaim {
  const states = {
    waiting: 'waiting',
    running: 'running',
    ready: 'running',
    completed: 'terminated',
    failed: 'terminated',
  } as const;
  return { name, role: role ?? 'main', state: state && states[state], isReady: state === 'ready' };
}

/** `2/3`, or `2/1 of 2` for a Job. */
function readRatio(
  workload: Pick<Workload, 'kind' | 'name'> & { namespace?: string | undefined },
  text: string,
): WorkloadClaim {
  const id = idOf(workload.kind, workload);
  const [ratio, now, wanted] = /^(\d+)\/(\d+)(?: of \d+)?/.exec(text) ?? [];
  if (ratio === undefined || workload.kind === 'CronJob') return { id };
  return workload.kind === 'Job' ? { id, completions: ratio } : { id, ready: Number(now), desired: Number(wanted) };
}

const readRowCount = (workload: Workload, app: App, { isLost }: Census): WorkloadClaim =>
  readRatio(workload, countText(narrowApp(app, [workload]), isLost, false));

function readAddress(
  service: { namespace?: string | undefined; name: string },
  address: ServiceItem['address'],
): ServiceClaim {
  const { type, clusterIp, external, ports } = describeAddress(address);
  const named = type === 'headless' ? { type: 'ClusterIP', clusterIp: 'None' } : { type, clusterIp };
  return { id: idOf('Service', service), ...named, externalAddress: external, ports };
}

function readRowLines(app: App, census: Census): readonly LineClaim[] {
  const lines = app.routes.map(
    ({ from, to, state }): LineClaim => ({ from: idOf(from.kind, from), kind: 'routes', to: idOf(to.kind, to), state }),
  );
  const add = (from: string, kind: LineClaim['kind'], to: string, isIdle = false): void => {
    lines.push({ from, kind, to, state: isIdle ? 'idle' : 'fine' });
  };
  for (const set of app.sets)
    for (const { item } of podsIn([set])) {
      const pod = idOf('Pod', item);
      if (set.workload.kind !== 'Pod') add(idOf(set.workload.kind, set.workload), 'owns', pod);
      // The row names the policies, and the pod has a shield.
      for (const policy of census.policiesOf(item))
        if (app.policies.includes(policy)) add(idOf('NetworkPolicy', policy), 'covers', pod);
      for (const [kind, name] of settingsAndClaimsOf(item))
        add(pod, 'uses', idOf(kind, { namespace: app.namespace, name }));
      for (const service of app.services) {
        const line = lineToPod(service, item, app, census);
        if (line !== undefined) add(idOf('Service', service), 'sends', pod, line === 'idle');
      }
    }
  return lines;
}

function readObjects(graph: LiveGraph, point: GraphPoint, reasons: ReasonsByKey): Claims {
  const wording = { isPreview: false, reasonOf: ({ key }: Box) => reasons.get(key) };
  const frames = graph.framesAt(point).filter(({ namespace }) => !isSystemNamespace(namespace));
  const boxes = frames.flatMap(({ boxes, namespace }) =>
    boxes.filter((box) => box.namespace === namespace && isOfUser(box)),
  );
  const singles = boxes.filter(({ form }) => form === 'object');
  return {
    pods: singles.filter(({ kind }) => kind === 'Pod').map((box) => readPodBox(box, wording)),
    workloads: singles.filter(isWorkload).map((box) => {
      const { short, ready } = stateOfBox(box, wording);
      return readRatio(box, short ?? ready ?? '');
    }),
    services: singles.flatMap(readServiceBox),
    nodes: [],
    stacks: boxes
      .filter((box) => box.form === 'stack' && (box.kind === 'Pod' || isWorkload(box)))
      .map((box) => ({ members: idsIn(box), readyCount: box.counts && (box.counts.get('ready') ?? 0) })),
    lines: frames.flatMap(({ lines }) => lines).flatMap(readLine),
  };
}

const idsIn = (box: Box): readonly string[] =>
  (box.form === 'stack' ? box.items : [box]).map((each) => idOf(each.kind, each));

function readPodBox(box: Box, wording: object): PodClaim {
  const { rows } = faceOf(box, boxWidth, box.namespace ?? '', wording);
  const all = box.items[0]?.details?.containers ?? [];
  // By design, an only container gives its row to a long state.
  const givesWay = all.length === 1 && rows.some(({ isState }) => isState);
  const { text, ready } = stateOfBox(box, wording);
  return {
    id: idOf('Pod', box),
    status: text,
    ready,
    looksHealthy: box.items.some((item) => isKind(item, 'Pod') && item.state === 'ready'),
    containers: (givesWay ? all : rows.flatMap(({ container }) => container ?? [])).map(readContainer),
  };
}

/** The box has a row for each port, and one for all node ports. An ExternalName has no ports to draw. */
function readServiceBox(box: Box): readonly ServiceClaim[] {
  const address = box.items[0]?.address;
  if (address === undefined) return [];
  const { clusterIp: _, ...claim } = readAddress(box, address);
  if (address.type === 'ExternalName') return [claim];
  const nodePorts = describeAddress(address).nodePorts.split(', ');
  const ports = targetPortTexts(address).map((text, at) => {
    const nodePort = nodePorts[at] ?? nodePorts.at(-1);
    return `${Number.parseInt(text, 10)}${nodePort && `:${nodePort}`}/${text.split('/')[1] ?? 'TCP'}`;
  });
  return [{ ...claim, ports: ports.join(',') }];
}

function readLine({ from, to, relation, state }: Line): readonly LineClaim[] {
  if (from.form === 'planned' || to.form === 'planned' || to.isSelector) return [];
  const kinds: Partial<Record<Line['relation'], LineClaim['kind'] | false>> = {
    owns: (to.kind === 'Pod' || isWorkload(to)) && 'owns',
    selects: 'sends',
    covers: 'covers',
    routes: to.kind === 'Service' && 'routes',
    uses: from.kind === 'Pod' && to.kind !== 'ServiceAccount' && 'uses',
  };
  const kind = kinds[relation];
  return kind ? idsIn(from).flatMap((start) => idsIn(to).map((end) => ({ from: start, kind, to: end, state }))) : [];
}
