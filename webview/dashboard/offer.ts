import type { DashboardPanelMessage } from '../../src/protocol/index.ts';
import { element, withCode } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

/** The page of a cluster without a Prometheus. `install` resolves when the manifests were applied, or refused. */
export function offerToInstall(install: () => Promise<unknown>): HTMLElement {
  const press = async () => {
    if (button.getAttribute('aria-disabled') === 'true') return;
    button.setAttribute('aria-disabled', 'true');
    await install();
    button.removeAttribute('aria-disabled');
  };
  const button = element(
    'button',
    { class: 'button primary', onclick: () => void press() },
    translate('Install Prometheus'),
  );
  return element(
    'div',
    { class: 'offer' },
    element('h1', {}, translate('There is no Prometheus in this cluster.')),
    element(
      'p',
      {},
      translate(
        'Prometheus reads numbers from nodes and pods every few seconds, and keeps them. Dashboards draw these numbers.',
      ),
    ),
    button,
    element(
      'p',
      { class: 'note' },
      ...withCode(
        translate('This creates the namespace monitoring, with Prometheus and two programs that measure for it.'),
      ),
    ),
  );
}

/** The page of another cluster that is not connected: why, and the ways out. */
export function offerWaysOut(why: string, post: (message: DashboardPanelMessage) => void): HTMLElement {
  const button = (look: string, text: string, type: 'startCluster' | 'chooseLab') =>
    element('button', { class: `button ${look}`, onclick: () => post({ type }) }, text);
  return element(
    'div',
    { class: 'offer' },
    element('h1', {}, translate('The cluster is not connected.')),
    element('p', {}, why),
    button('primary', translate('Try Again'), 'startCluster'),
    button('secondary', translate('Back to the Lab'), 'chooseLab'),
  );
}
