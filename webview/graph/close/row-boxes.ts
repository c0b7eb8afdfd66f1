import {
  type App,
  type CloseRow,
  type CloseService,
  countApp,
  margin,
  narrowApp,
  type PlannedRow,
  type ServiceItem,
  type Workload,
} from '../../../src/editor/graph/index.ts';
import { type Child, element, setPixels } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import { failuresOf, failureText } from '../rows/failure-text.ts';
import { footnotesOf, nowhereText, numberOf, routeLook } from '../rows/row-text.ts';
import type { Scene } from '../scene.ts';
import { describeAddress, describeRoutes, routeText } from '../service-words.ts';
import { progressText, taskOf } from '../state-words.ts';
import { kindIcon } from './icon.ts';
import { revisionText } from './pod-words.ts';

/** The boxes of a row's Services, and the frame of its workloads. The frame's texts are at its foot, where no line runs. */
export function closeRowBoxes(row: PlannedRow, close: CloseRow, scene: Scene): readonly HTMLElement[] {
  const { app, shape } = row;
  const { grid } = scene.plan;
  const across = { left: grid.left, width: grid.width - margin - grid.left };
  const down = (look: string, top: number): HTMLElement =>
    setPixels(element('div', { class: look }), { ...across, top, height: shape.height - 4 - top });
  const services = close.services.map((box) => serviceBox(box, row, scene));
  const footnotes = footnotesOf(row, scene);
  if (!close.hasFrame)
    return [...services, ...(footnotes.length > 0 ? [down('frame-foot bare', shape.nameY)] : []), ...footnotes];

  const refused = scene.reasons.ofMissingPods(app);
  const title = element(
    'div',
    { class: 'text line workloads' },
    ...app.workloads.flatMap((workload) => workloadTitle(workload, app, scene)),
    close.pods.some(({ isOld }) => isOld) && element('span', { class: 'k' }, `· ${translate('updating')}`),
    refused && element('span', { class: 'k warn' }, `· ${refused.short}`),
  );
  setPixels(title, { top: shape.nameY + 1, left: grid.textX, width: grid.textWidth - 8 });
  return [...services, down('frame-foot', shape.nameY), down('app-frame', close.frameY), title, ...footnotes];
}

/** A Service's address and selector: `NodePort · 10.96.0.20 · 80:30123/TCP · selects app=shop`. */
export function serviceDetailsText({ address, selector }: ServiceItem): string {
  const { type, clusterIp, external, ports } = describeAddress(address);
  return [
    type !== 'ClusterIP' && type,
    clusterIp,
    external !== '' && translate('external {0}', external),
    ports !== '' && translate('port {0}', ports),
    selector !== undefined && translate('selects {0}', selector.text),
  ]
    .filter(Boolean)
    .join(' · ');
}

function workloadTitle(workload: Workload, app: App, scene: Scene): readonly Child[] {
  const { census, marks } = scene;
  const own = narrowApp(app, [workload]);
  const count = countApp(own, census.isLost);
  const revision = revisionText(own.sets);
  const task = taskOf(own);
  const isShort = task ? task.state === 'failed' : count.broken > 0 && count.ready < (own.wanted ?? count.pods);
  return [
    kindIcon(workload.kind, workload.apiVersion),
    element('span', { class: 'kind-name kind' }, workload.kind),
    element('b', { class: 'app' }, workload.name),
    ...numberOf(workload, marks),
    element('span', { class: isShort ? 'k bad' : 'k' }, progressText(own, census.isLost)),
    revision !== '' && element('span', { class: 'k' }, `· ${revision}`),
  ];
}

function serviceBox(
  { service, x, y, width, height }: CloseService,
  { app, shape }: PlannedRow,
  scene: Scene,
): HTMLElement {
  const { census, marks } = scene;
  const failure = failureText(failuresOf(app, scene).filter((call) => call.service === service.name));
  const isDead = shape.lines.some((line) => line.service === service && line.state === 'dead');
  const nowhere = isDead ? nowhereText(app, scene) : '';
  const rate = Math.round(census.traffic.rateOf(service));
  const details = serviceDetailsText(service);
  const routes = describeRoutes(service, app);
  const look = `service service-box${height > 30 ? ' tall' : ''}${failure ? ' failing' : nowhere ? ' unserved' : ''}`;
  const box = element(
    'div',
    {
      class: look,
      title: [...routes.map(routeText), `${service.name} · ${details}`].join('\n'),
      'data-service': service.uid,
    },
    element(
      'div',
      { class: 'one-line' },
      routes.length > 0 && kindIcon('Ingress', 'networking.k8s.io/v1'),
      ...routes.map((route) => element('span', { class: routeLook(route) }, routeText(route))),
      kindIcon('Service'),
      element('span', { class: 'kind-name' }, 'Service'),
      element('b', {}, service.name),
      ...numberOf(service, marks),
    ),
    element('div', { class: 'one-line address' }, element('span', { class: 'k' }, details)),
    element(
      'div',
      { class: 'one-line' },
      nowhere !== '' && element('span', { class: 'k warn nowhere' }, nowhere),
      failure !== '' && element('span', { class: 'k bad failure' }, failure),
      rate > 0 && element('span', { class: 'k rate' }, translate('{0}/s', rate)),
    ),
  );
  return setPixels(box, { left: x, top: y, width, height });
}
