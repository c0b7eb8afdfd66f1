import type { GraphPacket, GraphPacketStop } from '../../../src/editor/protocol/index.ts';
import { addStyles, button, element } from '../../shared/dom.ts';
import { isStill } from '../../shared/motion.ts';
import { translate } from '../../shared/translate.ts';
import type { PanelContext, PanelPart } from '../panel-part.ts';
import { isUserChange } from '../user-change.ts';
import { stopMark } from './packet-line.ts';
import { packetStyles } from './packet-styles.ts';

/** A new packet stays this long at each stop, until the user chooses one. */
const stepMs = 900;

/**
 * “Follow a packet”: the stops of one packet, below the graph that shows its way. In a low panel, the tools and the
 * time line make room, and only the chosen stop shows more than its title.
 */
export function createPacket(context: PanelContext): PanelPart {
  addStyles(packetStyles);
  const root = element('section', { class: 'packet', 'aria-label': translate('The path of a packet'), hidden: true });
  let way: GraphPacket | undefined;
  let items: readonly HTMLElement[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The uids of the pods at its ends. */
  let ends: readonly (string | undefined)[] = [];
  const stepper = createStepper((stop) => goTo(stop));

  const reveal = () => root.querySelector('[aria-current=step]')?.scrollIntoView({ block: 'nearest' });
  new ResizeObserver(reveal).observe(root);
  const goTo = (stop: number) => {
    clearTimeout(timer);
    if (way === undefined || items[stop] === undefined) return;
    items.forEach((item, index) => {
      item.setAttribute('aria-current', index === stop ? 'step' : 'false');
      item.tabIndex = index === stop ? 0 : -1;
    });
    stepper.show(stop, items.length);
    context.showPacket({ way, stop });
    reveal();
  };
  const play = (stop: number) => {
    goTo(stop);
    if (stop + 1 < items.length) timer = setTimeout(() => play(stop + 1), stepMs);
  };
  const close = () => {
    clearTimeout(timer);
    way = undefined;
    root.hidden = true;
    context.showPacket(undefined);
  };
  const show = (next: GraphPacket) => {
    way = next;
    ends = [next.from, next.to].map(({ pod = '', namespace = '' }) => context.uidOfPod({ name: pod, namespace }));
    items = next.stops.map((stop, index) => {
      const item = stopItem(stop, index, next);
      item.addEventListener('focusin', () => goTo(index));
      return item;
    });
    const head = headOf(next, stepper.root, context, close);
    root.replaceChildren(head, element('ol', { 'aria-label': translate('Hops of the packet') }, ...items));
    root.hidden = false;
    root.classList.remove('outdated');
    context.show('apps');
    if (isStill()) goTo(items.length - 1);
    else play(0);
    if (next.keepsFocus !== true) head.focus({ preventScroll: true }); // a screen reader then tells the result
  };
  root.addEventListener('keydown', (event) => {
    const at = items.findIndex((item) => item.contains(event.target as Node));
    const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: items.length - 1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    items[next]?.focus();
  });
  return {
    root,
    receive(message) {
      if (message.type === 'point') root.toggleAttribute('data-subject', message.packet !== undefined);
      // It stays, because a step may ask about it.
      if (isUserChange(message)) root.classList.add('outdated');
      if (message.type === 'packet') show(message);
      else if (message.type === 'why' && message.view?.isBusy === true) close();
      else if (message.type === 'cluster' && message.state !== 'running') close();
      else if (message.type === 'objects' && way !== undefined && message.deleted.some((uid) => ends.includes(uid)))
        close();
    },
    reset: close,
    dispose: close,
    key(key) {
      if (key !== 'Escape' || way === undefined) return false;
      close();
      return true;
    },
  };
}

/** `↑ 2/7 ↓`. It tells that there are more stops than the list has room for. */
function createStepper(goTo: (stop: number) => void) {
  let at = 0;
  const turn = (sign: string, label: string, by: number) =>
    button('turn', sign, () => goTo(at + by), { 'aria-label': label, title: label });
  const place = element('span', {});
  return {
    root: element('span', {}, turn('↑', translate('Previous hop'), -1), place, turn('↓', translate('Next hop'), 1)),
    show(stop: number, count: number) {
      at = stop;
      place.textContent = `${stop + 1}/${count}`;
    },
  };
}

function headOf(
  { title, summary, isSent }: GraphPacket,
  stepper: HTMLElement,
  { post }: PanelContext,
  close: () => void,
): HTMLElement {
  const links = [
    button('link', translate('Trace again'), () => post({ type: 'askPacketAgain' })),
    button('link', translate('Another packet…'), () => post({ type: 'askPacket', ref: undefined })),
    button('link', translate('Close'), close),
  ];
  const origin = isSent ? translate('a real connection') : translate('only traced, nothing was sent');
  return element(
    'header',
    { tabindex: '-1', role: 'group', 'aria-label': `${title}: ${summary}` },
    element(
      'div',
      {},
      element(
        'h2',
        {},
        title,
        element('span', { class: 'k origin' }, origin),
        element('span', { class: 'k warn' }, translate('before the last change')),
      ),
      element('span', {}, ...links),
    ),
    element('div', {}, element('p', {}, summary), stepper),
  );
}

/** The addresses stand at both ends of the way, and where they change. */
function stopItem(stop: GraphPacketStop, index: number, { stops, hasArrived }: GraphPacket): HTMLElement {
  const { title, text, places, rules, before, after } = stop;
  const isEnd = index === 0 || index === stops.length - 1;
  const addresses = (['source', 'destination'] as const).flatMap((part) => {
    const isChanged = before[part] !== after[part];
    if (!isChanged && !isEnd) return [];
    const value = isChanged ? [`${before[part]} → `, element('ins', {}, after[part])] : [after[part]];
    const label = part === 'source' ? translate('Source') : translate('Destination');
    return [element('p', {}, `${label} `, element('code', {}, ...value))];
  });
  const lines = (rules.length > 0 ? rules : [places.join(' › ')]).map((line) =>
    element('code', { class: 'rule' }, line),
  );
  const count = translate('The {0} rules that it passes', lines.length);
  const proof = lines.length > 1 ? [element('details', {}, element('summary', {}, count), ...lines)] : lines;
  return element(
    'li',
    { class: 'hop' },
    stopMark(index, stops.length, hasArrived),
    element('div', {}, element('b', {}, title), element('p', {}, text)),
    element('div', {}, ...addresses, ...proof),
  );
}
