import { h, render } from 'preact';
import type { ScenarioView, TrialHostMessage, TrialPanelMessage, TrialView } from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { addStyles } from '../shared/dom.ts';
import { pageStyles } from '../shared/page-styles.ts';
import { setLanguage } from '../shared/translate.ts';
import { trialStyles } from './styles.ts';
import { TrialPage } from './trial-page.tsx';
import { isBusy } from './words.ts';

/* A trial, while it runs and after its end. */
addStyles(pageStyles + trialStyles);
let trial: TrialView | undefined;
let scenarios: readonly ScenarioView[] = [];

const post = openChannel<TrialHostMessage, TrialPanelMessage>((message) => {
  const wasBusy = trial !== undefined && isBusy(trial);
  if (message.type === 'init') setLanguage(message);
  else {
    trial = message.trial;
    scenarios = message.scenarios.flatMap((each, index) => each ?? scenarios[index] ?? []);
  }
  if (trial === undefined) return;

  const focused = document.activeElement;
  render(h(TrialPage, { trial, scenarios, post }), document.body);
  if (isBusy(trial) && !wasBusy) document.querySelector('main')?.scrollTo(0, 0);
  if (document.hasFocus() && document.activeElement === document.body) restoreFocus(focused);
});

/** An element loses the focus when its scenario moves, and a finding's button is gone after a click. */
function restoreFocus(last: Element | null): void {
  const isStillThere = last !== document.body && last?.isConnected;
  const next = isStillThere ? last : document.getElementById(`scenario-${trial?.repeated}`);
  if (next instanceof HTMLElement) next.focus({ preventScroll: true });
}

document.body.replaceChildren();
post({ type: 'ready' });
