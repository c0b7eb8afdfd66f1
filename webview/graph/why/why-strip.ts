import type { Census } from '../../../src/editor/graph/index.ts';
import type { GraphHop, GraphHostMessage, GraphPanelMessage, WhyView } from '../../../src/editor/protocol/index.ts';
import { addStyles, button, type Child, element } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import { ofReason } from '../box/box-content.ts';
import { createPlainBox } from '../box/box-view.ts';
import type { PanelContext, PanelPart, ViewContext } from '../panel-part.ts';
import { clockTime } from '../time-line/time-controls.ts';
import { isUserChange } from '../user-change.ts';
import { whyStyles } from './why-styles.ts';

type Post = PanelContext['post'];
type WhyAction = Extract<GraphPanelMessage, { type: 'whyAction' }>;

const whyAction = (action: WhyAction['action'], index = 0, fix = 0): WhyAction => ({
  type: 'whyAction',
  action,
  index,
  fix,
});

/** When an answer came, and whether it still holds. */
interface AnswerAge {
  readonly timeMs: number;
  /** See `describeEnds`. */
  readonly ends: string;
  readonly isOutdated: boolean;
}

/**
 * “Why?” below the graph: the hops of a request up to the first that fails, the cause and its fix. After a change, it
 * only offers to look again: sending a request is up to the user.
 */
export function createWhyStrip({ post, census }: ViewContext): PanelPart {
  addStyles(whyStyles);
  const head = element('header', {});
  const status = element('p', { class: 'spoken', role: 'status' });
  const body = element('div', { class: 'why-body' });
  const label = translate('The path of a request');
  const root = element(
    'section',
    { class: 'why-strip', 'aria-label': label, tabindex: '-1', hidden: true },
    head,
    status,
    body,
  );
  let shown: WhyView | undefined;
  /** Undefined while the answer is on its way. */
  let age: AnswerAge | undefined;
  let opener: Element | null = null;
  let lessonNamespace: string | undefined;

  const show = (view: WhyView | undefined): void => {
    const focused = document.activeElement;
    const hadFocus = document.hasFocus() && root.contains(focused);
    const isNew = view?.id !== shown?.id;
    if (shown === undefined) opener = focused;
    shown = view;
    root.hidden = view === undefined;
    if (view === undefined) return hadFocus ? restoreFocus(opener) : undefined;
    if (isNew || view.isBusy) age = undefined;
    if (!view.isBusy) age ??= { timeMs: Date.now(), ends: describeEnds(view, census()), isOutdated: false };

    const parts = age?.isOutdated ? outdatedParts(view, post) : bodyParts(view, lessonNamespace, post);
    const spoken = age?.isOutdated ? outdatedText() : spokenResult(view);
    head.replaceChildren(...headParts(view, age, post));
    body.replaceChildren(element('div', { 'aria-busy': String(view.isBusy) }, ...parts));
    if (status.textContent !== spoken) status.textContent = spoken;
    const same = [...root.querySelectorAll('button')].find(({ textContent }) => textContent === focused?.textContent);
    if (isNew || hadFocus) ((!isNew && same) || root).focus({ preventScroll: true });
  };
  const close = (): boolean => {
    if (shown !== undefined) post(whyAction('close'));
    return shown !== undefined;
  };
  root.addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && close()) event.preventDefault();
  });
  return {
    root,
    receive(message) {
      if (shown !== undefined && age?.isOutdated === false && outdates(message, shown, age, census())) {
        age = { ...age, isOutdated: true };
        show(shown);
      }
      if (message.type === 'why' && JSON.stringify(message.view) !== JSON.stringify(shown)) show(message.view);
      else if (message.type === 'packet' || (message.type === 'cluster' && message.state !== 'running')) close();
      else if (message.type === 'point' && message.namespace !== lessonNamespace) {
        lessonNamespace = message.namespace;
        if (shown !== undefined) show(shown);
      }
    },
    reset: close,
    leaveStep: close,
    key: (key) => key === 'Escape' && close(),
  };
}

/** Any change by the user counts, because a fix may be an object that was on no hop, such as a new policy. */
function outdates(message: GraphHostMessage, view: WhyView, { ends }: AnswerAge, census: Census): boolean {
  if (view.hops.length + view.causes.length === 0) return false;
  return isUserChange(message) || (message.type === 'objects' && !message.more && describeEnds(view, census) !== ends);
}

/** What the cluster changes by itself on a path: whether its Services have ready pods, and which pods it passes. */
function describeEnds({ hops }: WhyView, census: Census): string {
  const ends = hops.map(({ object }) => {
    if (object?.kind === 'Service') return census.endpoints.readyCount(object) > 0;
    return object?.kind === 'Pod' && census.uidOf({ namespace: object.namespace ?? '', name: object.name });
  });
  return ends.join();
}

const outdatedText = (): string => translate('The cluster has changed since, so that result may no longer hold.');

function outdatedParts({ canResend }: WhyView, post: Post): readonly Child[] {
  const again = button('action', canResend ? translate('Send again') : translate('Check again'), () =>
    post(whyAction('resend')),
  );
  return [element('div', { class: 'why-next outdated' }, element('span', {}, outdatedText()), again)];
}

/** The open tab takes the focus if the opener has gone, or was outside of the panel. */
function restoreFocus(opener: Element | null): void {
  (opener as HTMLElement | null)?.focus();
  if (opener === document.body || document.activeElement !== opener)
    document.querySelector<HTMLElement>('.tab[aria-pressed=true]')?.focus();
}

function spokenResult({ title, isBusy, hops, notes, causes }: WhyView): string {
  if (isBusy) return translate('Checking…');
  const failed = hops.flatMap(({ kind, name, failure }) =>
    failure === undefined ? [] : `${kind} ${name}: ${failure}`,
  );
  return [`${title}:`, ...notes, ...failed, ...causes.map(({ reason }) => reason.sentence)].join(' ');
}

function headParts(
  { title, isBusy, hops, canResend, canPick }: WhyView,
  age: AnswerAge | undefined,
  post: Post,
): readonly HTMLElement[] {
  const link = (text: string, action: WhyAction['action']) => button('link', text, () => post(whyAction(action)));
  return [
    element('h2', { title }, title),
    element(
      'span',
      { class: 'k' },
      isBusy && element('i', { class: 'running' }),
      age === undefined ? translate('Checking…') : translate('as of {0}', clockTime(age.timeMs)),
    ),
    element(
      'div',
      {},
      canResend && !age?.isOutdated && link(translate('Send again'), 'resend'),
      canPick && hops.length > 0 && link(translate('Another request…'), 'pick'),
      link(translate('Close'), 'close'),
    ),
  ];
}

function bodyParts(view: WhyView, lessonNamespace: string | undefined, post: Post): readonly Child[] {
  const { hops, notes, causes } = view;
  const failure = hops.at(-1)?.failure;
  const isRepeated = causes.some(({ reason }) => reason.sentence === failure);
  const [first, ...rest] = failure === undefined || isRepeated ? notes : [failure, ...notes];
  const home = lessonNamespace ?? hops.find(({ namespace }) => namespace !== undefined)?.namespace;
  const items = hops.map((hop, index) => hopItem(hop, index, home, post));
  return [
    hops.length > 0 && element('ol', { 'aria-label': translate('Hops of the request') }, ...items),
    first !== undefined && element('p', { class: 'verdict' }, first, ...rest.map((note) => element('span', {}, note))),
    ...causes.map((cause, index) => causeBox(cause, index, post)),
    nextSteps(view, post),
  ];
}

/** What else the user can do. Without a cause, these are the main buttons. */
function nextSteps({ hops, causes, canPick, canAskForHelp, isBusy }: WhyView, post: Post): Child {
  const offer = (text: string, action: WhyAction['action']) =>
    button(causes.length === 0 ? 'action' : 'link', text, () => post(whyAction(action)));
  const buttons = [
    ...(canPick && hops.length === 0 ? [offer(translate('Try a request…'), 'pick')] : []),
    ...(canAskForHelp ? [offer(translate('Ask for help…'), 'askForHelp')] : []),
  ];
  return !isBusy && buttons.length > 0 && element('div', { class: 'why-next' }, ...buttons);
}

/** home: the namespace that goes without saying. */
function hopItem(hop: GraphHop, index: number, home: string | undefined, post: Post): HTMLElement {
  const { kind, name, namespace = home, detail, failure, isCause, canOpen } = hop;
  const look = failure !== undefined ? 'failed' : isCause ? 'blamed' : 'passed';
  const [sign, state] = {
    passed: ['✓', translate('passed this hop')],
    blamed: ['!', translate('the cause is here')],
    failed: ['✕', translate('fails here')],
  }[look];
  const opens = canOpen && { title: translate('Open manifest'), onclick: () => post(whyAction('openHop', index)) };
  const chip = element(
    canOpen ? 'button' : 'div',
    { class: 'why-hop', ...opens },
    element('small', {}, namespace === home ? kind : `${kind} · ${namespace}`),
    element('span', {}, element('b', {}, name), detail !== undefined && element('code', {}, ` ${detail}`)),
    (index > 0 || isCause) && element('i', { role: 'img', 'aria-label': state, title: state }, sign),
  );
  return element('li', { class: look }, chip);
}

/** The box of a row, with the manifest's line as its first link. */
function causeBox({ reason, line }: WhyView['causes'][number], index: number, post: Post): HTMLElement {
  const content = ofReason(reason, {
    post: (message) => post(message.type === 'fix' ? whyAction('fix', index, message.fix) : message),
  });
  const toLine = line === undefined ? [] : [{ text: line, run: () => post(whyAction('openLine', index)) }];
  return createPlainBox({ ...content, hasMain: true, links: [...toLine, ...content.links] }, post);
}
