import { type JSX, render } from 'preact';
import type { Disposable } from '../../src/base/index.ts';
import { type App, measuredPodsMax, type Pod, podColumnsOf } from '../../src/editor/graph/index.ts';
import type { GraphUsage } from '../../src/editor/protocol/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { podCardOf, podCardText } from './rows/pod-card.ts';
import type { Scene } from './scene.ts';
import { numberText } from './state-words.ts';

/** More lines than this are only counted: the user then types a part of a name. */
const linesMax = 200;
const restMs = 1000;

/** All pods as a table, those in trouble first. It finds a pod by its name. */
export interface ListView extends Disposable {
  readonly root: HTMLElement;
  /** Shows what has changed, at most once a second. `usage` is undefined in the past, which has no ages or metrics. */
  update(scene: Scene, usage: GraphUsage | undefined): void;
}

interface Line {
  readonly app: App;
  readonly pod: Pod;
  readonly isBad: boolean;
}

interface Found {
  readonly lines: readonly Line[];
  readonly count: number;
}

/** Makes the list. open is called when the user chooses a pod. */
export function createListView(open: (app: App, pod: Pod) => void): ListView {
  const search = element('input', {
    placeholder: translate('Find a pod, an app, a namespace or a node'),
    'aria-label': translate('Find a pod, an app, a namespace or a node'),
    oninput: () => {
      found = undefined;
      fill();
    },
  });
  const table = element('div', {});
  const nothing = element('p', { role: 'status' });
  const root = element('div', { class: 'list', hidden: true }, search, nothing, table);
  let shown: Pick<TableProps, 'scene' | 'usage'> | undefined;
  let found: Found | undefined;
  /** Runs while the list is shown, because ages grow. */
  let timer: ReturnType<typeof setTimeout> | undefined;

  const stop = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const fill = (): void => {
    stop();
    if (shown === undefined || root.hidden) return;
    const wanted = search.value.trim();
    found ??= findPods(shown.scene, wanted.toLowerCase());
    const text = found.count === 0 ? nothingText(wanted) : '';
    if (nothing.textContent !== text) nothing.textContent = text; // a screen reader speaks each write
    render(found.count > 0 && <PodTable {...shown} found={found} open={open} />, table);
    timer = setTimeout(fill, restMs);
  };
  return {
    root,
    update(scene, usage) {
      const isNewUsage = usage !== shown?.usage;
      shown = { scene, usage };
      found = undefined;
      if (timer === undefined || isNewUsage || root.hidden) fill();
    },
    dispose: stop,
  };
}

/** The first lines: broken pods, then those that are not ready, then the others. */
function findPods({ plan, census, reasons }: Scene, wanted: string): Found {
  const ranks: readonly [Line[], Line[], Line[]] = [[], [], []];
  let count = 0;
  for (const { app } of plan.rows)
    for (const { pods } of app.sets)
      for (const { slots } of pods.cells.values())
        for (const pod of slots) {
          if (pod === undefined) continue;
          const { name, node = '' } = pod.item;
          if (![name, app.name, app.namespace, node].some((text) => text.includes(wanted))) continue;
          const look = census.lookOf(pod);
          const isBad = look === 'broken' || reasons.ofPod(pod.item) !== undefined;
          const lines = ranks[isBad ? 0 : look === 'ready' ? 2 : 1];
          if (lines.length < linesMax) lines.push({ app, pod, isBad });
          count++;
        }
  return { lines: ranks.flat().slice(0, linesMax), count };
}

interface TableProps {
  readonly scene: Scene;
  readonly usage: GraphUsage | undefined;
  readonly found: Found;
  open(app: App, pod: Pod): void;
}

function PodTable({ scene, usage, found: { lines, count }, open }: TableProps): JSX.Element {
  const isNow = usage !== undefined;
  const hasMetrics = isNow && usage.gap === undefined;
  const nowMs = scene.census.timeMs(Date.now());
  const figures = [
    translate('Restarts'),
    ...(isNow ? [translate('Age')] : []),
    ...(hasMetrics ? ['CPU', translate('Memory')] : []),
  ];
  return (
    <>
      {usage?.gap !== undefined && <p class="k">{gapText(usage.gap)}</p>}
      <table aria-label={translate('All pods by name')}>
        <thead>
          <tr>
            <th scope="col">{translate('Pod')}</th>
            <th scope="col">{translate('Namespace')}</th>
            <th scope="col">{translate('State')}</th>
            {figures.map((title) => (
              <th key={title} scope="col" class="figure">
                {title}
              </th>
            ))}
            <th scope="col">{translate('Node')}</th>
          </tr>
        </thead>
        <tbody class="lines">
          {lines.map(({ app, pod, isBad }) => {
            const { item } = pod;
            const card = podCardOf(pod, scene);
            const { restarts, age, cpu, memory } = podColumnsOf(item, usage?.use ?? {}, nowMs);
            const cells = isNow ? [restarts, age, ...(hasMetrics ? [cpu, memory] : [])] : [String(item.restarts)];
            return (
              <tr key={item.uid} onClick={() => open(app, pod)}>
                <th scope="row">
                  <button type="button">{item.name}</button>
                </th>
                <td>{item.namespace}</td>
                <td class={isBad ? 'bad' : ''} title={card.meaning}>
                  {podCardText(card)}
                </td>
                {cells.map((text, at) => (
                  <td key={at} class="figure">
                    {text ?? <NotMeasured />}
                  </td>
                ))}
                <td>{item.node}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {count > lines.length && <p class="k">{translate('… and {0} more', numberText(count - lines.length))}</p>}
    </>
  );
}

function NotMeasured(): JSX.Element {
  const text = translate('not measured');
  return (
    <span role="img" aria-label={text} title={text}>
      –
    </span>
  );
}

const nothingText = (wanted: string): string =>
  wanted === '' ? translate('There are no pods yet.') : translate('No pod matches “{0}”.', wanted);

const gapText = (gap: NonNullable<GraphUsage['gap']>): string =>
  gap === 'tooMany'
    ? translate('With more than {0} pods, only {1} shows CPU and memory.', measuredPodsMax, 'kubectl top')
    : translate('CPU and memory are missing, because the cluster gives no metrics.');
