import { type Column, type FaultItem, namesOf, type NodeItem } from '../../src/graph/index.ts';
import { element, svg } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { opensChoices } from './choices.ts';
import type { Scene } from './scene.ts';
import { columnName } from './speech.ts';
import { durationText, faultWord, podsText } from './state-words.ts';

/** Below this width, a head has only a short name and a number. */
const smallMax = 108;
/** Below this width, there is not even room for what is wrong. */
const crossMax = 58;
/** From this width on, `Break…` is a word and not a bolt. */
const wordMin = 200;
/** At the level of cells, names need this much room. */
const labelWidth = 86;
const barHeight = 24;
/** From this share on, a narrow head says how full its node is, in place of the number of pods. */
const fullMin = 0.5;

/** The heads of the columns: the nodes, how full they are, and what is broken. */
export interface Heads {
  readonly root: HTMLElement;
  /** podsOf: how many pods of the apps that are shown are on a node. systemOf: how many of Kubernetes itself are hidden. */
  update(scene: Scene, podsOf: CountOn, systemOf: CountOn): void;
  /** The element of a head, by its column. */
  spot(column: number): HTMLElement | undefined;
  /** Opens the menu of a node. */
  openMenu(column: number): void;
}

type CountOn = (node: string) => number;

/** Makes the heads. `corner` stands above the names of the apps. silentMs says for how long nobody has heard from a node. */
export function createHeads(corner: HTMLElement, silentMs: (node: string) => number | undefined): Heads {
  const root = element('div', { class: 'heads', role: 'row', 'aria-rowindex': '1' });
  let spots: HTMLElement[] = [];
  let seen = '';
  return {
    root,
    spot: (column) => spots[column],
    openMenu: (column) => spots[column]?.querySelector('button')?.click(),
    update(scene, podsOf, systemOf) {
      const { grid, level } = scene.plan;
      const loads = scene.census.nodes.map(({ name }) => {
        const silent = silentMs(name);
        const seconds = silent === undefined ? '' : Math.round(silent / 1000);
        const { cpuMilli, memoryBytes } = scene.census.load(name);
        return `${podsOf(name)} ${systemOf(name)} ${cpuMilli} ${memoryBytes} ${seconds}`;
      });
      const now = [scene.version, podsOf(''), ...loads].join();
      if (now === seen) return;
      seen = now;
      const nodes = new Map(scene.census.nodes.map((node) => [node.name, node]));
      const faults = scene.census.faults;
      const heads = grid.columns.map((column) =>
        describeHead(column, nodes, faults, scene, podsOf, systemOf, silentMs),
      );
      // On narrow panels, nothing stands beside the heads.
      const above = grid.isWide ? [corner] : [];
      const held = spots.findIndex((spot) => spot.contains(document.activeElement));
      if (level === 'cell') {
        spots = heads.map((head, index) => barHead(head, grid.columns[index] as Column, index));
        root.replaceChildren(
          ...above,
          ...spots,
          bars(heads, grid.columns),
          ...labels(heads, grid.columns),
          element('div', { class: 'label total', 'aria-hidden': 'true' }, grid.isWide ? translate('pods ready') : ''),
        );
      } else {
        spots = heads.map((head, index) => {
          const node = nodes.get(grid.columns[index]?.nodes[0] ?? '');
          return nodeHead(head, grid.columns[index] as Column, index, node, scene);
        });
        root.replaceChildren(...above, ...spots, ...cutWires(faults, scene));
      }
      root.classList.toggle('bars', level === 'cell');
      if (held >= 0) spots[held]?.focus();
    },
  };
}

interface Head {
  readonly name: string;
  readonly pods: number;
  /** Pods of Kubernetes itself that are hidden. */
  readonly system: number;
  /** How much of the node's CPU and memory its pods ask for, from 0 to 1. */
  readonly cpu: number;
  readonly memory: number;
  /** What is wrong with the node, in a few words. */
  readonly trouble: string;
  /** False if cpu and memory say nothing. */
  readonly hasLoad: boolean;
  readonly canHurry: boolean;
  readonly isCordoned: boolean;
}

function describeHead(
  column: Column,
  nodes: ReadonlyMap<string, NodeItem>,
  faults: readonly FaultItem[],
  { census, can }: Scene,
  podsOf: CountOn,
  systemOf: CountOn,
  silentMs: (node: string) => number | undefined,
): Head {
  const pods = namesOf(column).reduce((sum, name) => sum + podsOf(name), 0);
  const system = namesOf(column).reduce((sum, name) => sum + systemOf(name), 0);
  const [first] = column.nodes;
  const node = first === undefined ? undefined : nodes.get(first);
  if (node === undefined)
    return {
      name: translate('Waiting'),
      pods,
      system,
      cpu: 0,
      memory: 0,
      trouble: '',
      hasLoad: false,
      canHurry: false,
      isCordoned: false,
    };
  const shareOf = (resource: 'cpuMilli' | 'memoryBytes') => {
    const asked = column.nodes.reduce((sum, name) => sum + census.load(name)[resource], 0);
    const there = column.nodes.reduce((sum, name) => sum + (nodes.get(name)?.[resource] ?? 0), 0);
    return there === 0 ? 0 : asked / there;
  };
  const isLost = column.nodes.some((name) => census.isLost(name));
  const silent = isLost ? silentMs(node.name) : undefined;
  return {
    name: columnName(column),
    pods,
    system,
    cpu: shareOf('cpuMilli'),
    memory: shareOf('memoryBytes'),
    trouble: troubleOf(node, faults, isLost, silent),
    hasLoad: node.cpuMilli > 0,
    canHurry: isLost && can.hurry && census.all('Clock')[0]?.speed === 1,
    isCordoned: node.isCordoned,
  };
}

/** What is wrong with a node, the worst first. */
function troubleOf(
  { name, state }: NodeItem,
  faults: readonly FaultItem[],
  isLost: boolean,
  silent: number | undefined,
): string {
  if (isLost)
    return silent === undefined ? translate('stopped') : translate('no sign of life for {0}', durationText(silent));
  const fault = faults.find(({ node, peer }) => node === name || peer === name);
  if (fault !== undefined) return faultWord(fault, name);
  return state === 'notReady' ? translate('not ready') : '';
}

/** `3 pods`, or `3 pods +6 system` where the list of all pods shows 9. */
const countsText = ({ pods, system }: Head): string =>
  system === 0 ? podsText(pods) : `${podsText(pods)} ${translate('+{0} system', system)}`;

const cpuText = ({ cpu }: Head): string => `CPU ${Math.round(cpu * 100)}%`;
const memoryText = ({ memory }: Head): string => `${translate('Memory')} ${Math.round(memory * 100)}%`;
/** The scarcer resource decides if another pod fits. */
const fullness = ({ cpu, memory }: Head): number => Math.max(cpu, memory);

/** The line below the name of a node that is well. */
function loadText(head: Head, width: number): string {
  if (!head.hasLoad) return countsText(head);
  const scarcer = head.memory > head.cpu ? memoryText(head) : cpuText(head);
  if (width < wordMin && fullness(head) >= fullMin) return scarcer;
  return width < wordMin && head.system > 0 ? countsText(head) : `${countsText(head)} · ${scarcer}`;
}

function headText(head: Head, isNode: boolean): string {
  const { name, trouble, isCordoned } = head;
  const parts = [countsText(head)];
  if (isNode && head.hasLoad) parts.push(cpuText(head), memoryText(head));
  if (trouble !== '') parts.push(trouble);
  if (isCordoned) parts.push(translate('takes no new pods'));
  return `${name}: ${parts.join(', ')}`;
}

function nodeHead(head: Head, column: Column, index: number, node: NodeItem | undefined, scene: Scene): HTMLElement {
  const isSmall = column.width < smallMax;
  const { trouble, pods, isCordoned } = head;
  const usual = node === undefined ? translate('no node yet') : loadText(head, column.width);
  const words =
    trouble !== ''
      ? column.width < crossMax
        ? '✕'
        : trouble
      : isCordoned
        ? translate('takes no new pods')
        : isSmall
          ? String(pods)
          : usual;
  const line = element(
    'div',
    { class: trouble !== '' ? 'state bad' : 'state', title: headText(head, node !== undefined) },
    words,
  );
  const name = element(
    'div',
    { class: 'title' },
    element('span', { title: head.name }, isSmall ? shorter(head.name) : head.name),
  );
  const root = element(
    'div',
    {
      class: column.width < crossMax ? 'head tight' : 'head',
      role: 'columnheader',
      tabindex: '-1',
      'aria-colindex': String(index + 2),
      'aria-label': headText(head, node !== undefined),
    },
    name,
    line,
  );
  root.style.left = `${column.x}px`;
  root.style.width = `${column.width}px`;
  root.dataset['column'] = String(index);
  if (node === undefined) return root;
  if (head.canHurry && column.width >= wordMin) {
    const skip = element('button', { class: 'skip' }, translate('Skip the wait'));
    skip.addEventListener('click', () => scene.post({ type: 'hurry', speed: 20 }));
    line.append(' ', skip);
  }
  const bar = element('div', { class: fullness(head) > 0.95 ? 'load hot' : 'load' }, element('i', {}));
  (bar.firstElementChild as HTMLElement).style.width = `${Math.min(100, fullness(head) * 100)}%`;
  root.append(bar);
  if (!scene.can.break) return root;
  const label = translate('Break something on {0}', node.name);
  const button = element(
    'button',
    { class: 'break', 'aria-label': label, title: label, tabindex: '-1' },
    column.width >= wordMin ? translate('Break…') : bolt(),
  );
  opensChoices(button, { apiVersion: 'v1', kind: 'Node', name: node.name }, scene.post);
  if (!isSmall) name.append(button);
  return root;
}

/** `node-12` as `n12`, where there is no room for more. */
const shorter = (name: string): string => name.replace(/^(.)[^0-9]*(\d+)$/, '$1$2');

/** Stands for `Break…` where there is no room for the word. */
export function bolt(): SVGElement {
  const icon = svg('svg', { width: 12, height: 14, viewBox: '0 0 12 14', 'aria-hidden': 'true' });
  icon.append(
    svg('path', { d: 'M7 1L2 8h4l-1 5 5-7H6z', fill: 'none', stroke: 'currentColor', 'stroke-linejoin': 'round' }),
  );
  return icon;
}

/** A cut wire is a dashed line between two heads. */
function cutWires(faults: readonly FaultItem[], { plan }: Scene): readonly SVGElement[] {
  const { columns } = plan.grid;
  const lines: SVGElement[] = [];
  columns.forEach((a, from) => {
    columns.slice(from + 1).forEach((b) => {
      if (cutBetween(faults, a.nodes[0] ?? '', b.nodes[0] ?? '') === undefined) return;
      const start = a.x + Math.min(64, a.width - 8);
      const end = b.x + 5;
      const middle = (a.x + a.width + start) / 2;
      const root = svg('svg', { class: 'cut' });
      root.append(
        svg('path', { class: 'dead', d: `M${start} 15v-5q0 -4 4 -4H${end - 4}q4 0 4 4v5` }),
        svg('path', { class: 'cross', d: `M${middle - 4} 2l8 8m0 -8l-8 8` }),
      );
      lines.push(root);
    });
  });
  return lines;
}

/** The fault that has cut the wire between two nodes. */
function cutBetween(faults: readonly FaultItem[], a: string, b: string): FaultItem | undefined {
  return faults.find(
    ({ type, node, peer }) => type === 'NetworkCut' && ((node === a && peer === b) || (node === b && peer === a)),
  );
}

/** At the level of cells, a head is only for the keyboard and for screen readers; the bars are drawn for all at once. */
function barHead(head: Head, column: Column, index: number): HTMLElement {
  const text = headText(head, column.nodes.length > 0);
  const root = element('div', {
    class: 'head',
    role: 'columnheader',
    tabindex: '-1',
    'aria-colindex': String(index + 2),
    'aria-label': text,
    title: text,
  });
  root.style.left = `${column.x}px`;
  root.style.width = `${column.width}px`;
  root.dataset['column'] = String(index);
  return root;
}

function bars(heads: readonly Head[], columns: readonly Column[]): SVGElement {
  const root = svg('svg', { class: 'bars', 'aria-hidden': 'true' });
  const max = Math.max(1, ...heads.map(({ pods }) => pods));
  let fine = '';
  let bad = '';
  heads.forEach(({ pods, trouble }, index) => {
    const { x, width } = columns[index] as Column;
    if (trouble !== '') bad += `M${x + width / 2} 20V48`;
    else {
      const height = (pods / max) * barHeight;
      fine += `M${x} 48h${Math.max(1, width - 1)}v${-height}h${-Math.max(1, width - 1)}z`;
    }
  });
  root.append(svg('path', { class: 'fine', d: fine }), svg('path', { class: 'lost', d: bad }));
  return root;
}

/** Names for as many nodes as there is room for. Those in trouble come first. */
function labels(heads: readonly Head[], columns: readonly Column[]): readonly HTMLElement[] {
  const taken: number[] = [];
  const made: HTMLElement[] = [];
  const right = (columns.at(-1)?.x ?? 0) + (columns.at(-1)?.width ?? 0);
  const put = (index: number, isBad: boolean) => {
    const { x, width } = columns[index] as Column;
    const head = heads[index] as Head;
    const isLast = x + labelWidth > right;
    const from = isLast ? x + width - labelWidth : x;
    if (taken.some((other) => Math.abs(other - from) < labelWidth + (isBad ? 40 : 4))) return;
    taken.push(from);
    const label = element(
      'div',
      { class: isBad ? 'label bad' : 'label', 'aria-hidden': 'true' },
      isBad ? `${head.name} ${translate('stopped')}` : head.name,
    );
    label.style.left = `${from}px`;
    if (isLast) label.style.width = `${labelWidth}px`;
    label.classList.toggle('last', isLast);
    made.push(label);
  };
  heads.forEach(({ trouble }, index) => trouble !== '' && put(index, true));
  put(0, false);
  put(heads.length - 1, false);
  const every = Math.max(1, Math.ceil((labelWidth + 8) / (columns[0]?.width ?? 1) / 10) * 10);
  for (let index = every - 1; index < heads.length; index += every) put(index, false);
  return made;
}
