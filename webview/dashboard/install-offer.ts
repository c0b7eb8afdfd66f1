import type { DashboardPanelMessage } from '../../src/editor/protocol/index.ts';
import { button, element, withCode } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { note } from './drawing.ts';

/** The page of a cluster without a Prometheus. `install` resolves when the manifests were applied, or refused. */
export function offerToInstall(install: () => Promise<unknown>): HTMLElement {
  const start = button('button primary', translate('Install Prometheus'), async () => {
    if (start.getAttribute('aria-disabled') === 'true') return;
    start.setAttribute('aria-disabled', 'true');
    await install();
    start.removeAttribute('aria-disabled');
  });
  const about = translate(
    'Prometheus scrapes metrics from nodes and pods every few seconds, and stores them. Dashboards chart these metrics.',
  );
  return element(
    'div',
    { class: 'offer' },
    element('h1', {}, translate('There is no Prometheus in this cluster.')),
    element('p', {}, about),
    start,
    note(
      ...withCode(
        translate('This creates the namespace monitoring, with Prometheus and two exporters that supply metrics.'),
      ),
    ),
  );
}

/** The page of another cluster that is not connected: why, and the ways out. */
export function offerWaysOut(why: string, post: (message: DashboardPanelMessage) => void): HTMLElement {
  return element(
    'div',
    { class: 'offer' },
    element('h1', {}, translate('The cluster is not connected.')),
    element('p', {}, why),
    button('button primary', translate('Try Again'), () => post({ type: 'startCluster' })),
    button('button secondary', translate('Back to the Lab'), () => post({ type: 'chooseLab' })),
  );
}
