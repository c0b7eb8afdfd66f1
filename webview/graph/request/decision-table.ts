import type { SchedulingDecision } from '../../../src/editor/protocol/index.ts';
import { button, type Child, element } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';

/** More nodes are left out. The chosen one always stands there. */
const nodesMax = 6;

/**
 * How the scheduler decided, with one column for each node: first “Can it run there?”, in the order in which the
 * filters ran, then “Where is it best?”. Rules that gave all nodes the same are folded.
 */
export function createDecisionTable(decision: SchedulingDecision): HTMLElement {
  const { nodes: all, nodeName, filters, scores, message } = decision.status;
  const names = all.map(({ name }) => name).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const shown = names.slice(0, nodesMax);
  if (nodeName !== undefined && !shown.includes(nodeName)) shown[nodesMax - 1] = nodeName;
  const cell = (name: string, ...content: readonly Child[]) =>
    element('td', { class: name === nodeName ? 'chosen' : '' }, ...content);
  const row = (
    question: string,
    plugin: string,
    answer: (name: string) => readonly Child[],
    isSame: boolean,
    note?: Child,
  ) =>
    element(
      'tr',
      { class: isSame ? 'same' : '' },
      element('th', { scope: 'row', title: plugin }, question, plugin !== '' && element('code', {}, plugin), note),
      ...shown.map((name) => cell(name, ...answer(name))),
    );
  const heading = (text: string) =>
    element('tr', { class: 'heading' }, element('th', { scope: 'row' }, text), ...shown.map((name) => cell(name)));

  const questions = filterQuestions();
  const filterRows = filters.map(({ plugin, skipped, nodes = {} }) =>
    row(
      questions[plugin] ?? plugin,
      plugin,
      (name) => {
        if (skipped === true) return [translate('any')];
        const answer = nodes[name];
        if (answer === undefined) return [];
        return answer === 'ok'
          ? [yes(plugin, name, decision)]
          : [element('span', { class: 'no' }, translate('no: {0}', answer))];
      },
      skipped === true || (Object.values(nodes).every((answer) => answer === 'ok') && plugin !== 'NodeResourcesFit'),
    ),
  );
  const reasons = scoreReasons();
  const scoreRows = scores.map(({ plugin, weight, nodes, strategy, byResource }) =>
    row(
      weight === 1
        ? (reasons[strategy ?? plugin] ?? plugin)
        : translate('{0}, weight {1}', reasons[plugin] ?? plugin, weight),
      plugin,
      (name) =>
        nodes[name] === undefined
          ? []
          : [String(nodes[name]), scoreBar(nodes[name]), ...scoreParts(byResource?.[name])],
      new Set(Object.values(nodes)).size === 1,
      plugin === 'NodeResourcesFit' && resourcesNote(),
    ),
  );
  const totals = new Map(all.map(({ name, total }) => [name, total]));
  const sumOf = (name: string) => {
    const total = totals.get(name);
    return total === undefined ? element('span', { class: 'no' }, translate('out')) : String(total);
  };
  const sum = row(translate('Sum'), '', (name) => [sumOf(name)], false);
  sum.classList.add('sum');
  const heads = shown.map((name) =>
    element('th', { scope: 'col', class: name === nodeName ? 'chosen' : '' }, name === nodeName ? `${name} ✓` : name),
  );
  const table = element(
    'table',
    { class: 'decision' },
    element('tr', {}, element('td', {}), ...heads),
    heading(translate('Filtering: can it run there?')),
    ...filterRows,
    ...(scores.length === 0 ? [] : [heading(translate('Scoring: where is it best?')), ...scoreRows, sum]),
  );
  const best = Math.max(...all.map(({ total = 0 }) => total));
  const isTied = all.filter(({ total }) => total === best).length > 1;
  const hiddenCount = names.length - shown.length;
  return element(
    'div',
    {},
    table,
    message !== undefined && element('p', {}, element('code', {}, message)),
    isTied && quiet(translate('The best nodes have the same score, so one was picked at random.')),
    hiddenCount > 0 && quiet(translate('Nodes not shown: {0}', hiddenCount)),
    offerToUnfold(table),
  );
}

const quiet = (...children: readonly Child[]) => element('p', { class: 'quiet' }, ...children);

function offerToUnfold(table: HTMLElement): Child {
  const count = table.querySelectorAll('.same').length;
  const unfold = button('link', translate('Show them'), () => {
    table.classList.add('whole');
    unfold.parentElement?.remove();
  });
  return count > 0 && quiet(`${translate('Plugins with the same result on every node: {0}.', count)} `, unfold);
}

function yes(plugin: string, name: string, { status }: SchedulingDecision): string {
  const free = status.nodes.find((node) => node.name === name)?.free.cpu;
  return plugin === 'NodeResourcesFit' && free !== undefined
    ? translate('yes, CPU free: {0}', cpus(free))
    : translate('yes');
}

/** 2100m → 2.1 */
const cpus = (quantity: string) => (quantity.endsWith('m') ? String(Number(quantity.slice(0, -1)) / 1000) : quantity);

function scoreParts(parts: { readonly cpu: number; readonly memory: number } | undefined): readonly Child[] {
  if (parts === undefined) return [];
  return [small(translate('CPU {0}%', parts.cpu)), ' ', small(translate('memory {0}%', parts.memory))];
}

/** Says why the points for resources do not follow the free CPU in the filter's row. */
const resourcesNote = (): HTMLElement =>
  small(
    translate(
      'The average of CPU and memory. Containers without requests, also Kubernetes’ own, count as 0.1 CPU and 200Mi each.',
    ),
  );

const small = (text: string): HTMLElement => element('small', {}, text);

function scoreBar(score: number): HTMLElement {
  const bar = element('span', { class: 'score', 'aria-hidden': 'true' });
  bar.style.width = `${score * 0.8}%`;
  return bar;
}

const filterQuestions = (): Readonly<Record<string, string>> => ({
  SchedulingGates: translate('No scheduling gate'),
  NodeUnschedulable: translate('Not cordoned'),
  NodeName: translate('The node that the pod names'),
  TaintToleration: translate('No untolerated taint'),
  NodeAffinity: translate('Node selector and affinity match'),
  NodePorts: translate('Host ports are free'),
  NodeResourcesFit: translate('Enough resources'),
  VolumeRestrictions: translate('No volume conflict'),
  NodeVolumeLimits: translate('Within the volume limit'),
  VolumeBinding: translate('Its volumes can be bound'),
  VolumeZone: translate('In the zone of its volumes'),
  PodTopologySpread: translate('Topology spread is met'),
  InterPodAffinity: translate('Pod affinity and anti-affinity are met'),
});

const scoreReasons = (): Readonly<Record<string, string>> => ({
  TaintToleration: translate('No PreferNoSchedule taint'),
  NodeAffinity: translate('Preferred node affinity'),
  NodeResourcesFit: translate('Most free resources'),
  MostAllocated: translate('Fewest free resources'),
  PodTopologySpread: translate('Replicas spread evenly'),
  InterPodAffinity: translate('Preferred pod affinity'),
  NodeResourcesBalancedAllocation: translate('CPU and memory used evenly'),
  VolumeLocality: translate('Its volume is already there'),
  ImageLocality: translate('The image is already there'),
});
