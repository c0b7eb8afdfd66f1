import { Census } from '../../src/editor/graph/index.ts';
import type { GraphHostMessage, GraphPanelMessage, GraphView } from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { showState } from '../shared/cluster-state.ts';
import { addStyles, button, element } from '../shared/dom.ts';
import { onThemeChange } from '../shared/theme.ts';
import { setLanguage, translate } from '../shared/translate.ts';
import { applicationStyles, showApplications } from './applications.ts';
import { createDockerView } from './docker/docker-view.tsx';
import { createInsideView } from './inside/inside-view.tsx';
import { createLazyView, type LazyView } from './lazy-view.ts';
import { trackLessons } from './lesson-links.ts';
import { followLesson } from './lesson-tab.ts';
import { showApiOutage, showContext, showFaults, showFirstSteps, showTrust } from './notices.ts';
import { createObjectsView } from './objects/objects-view.tsx';
import { createPacket } from './packet/packet.ts';
import type { PanelPart, ShownPast, ViewContext } from './panel-part.ts';
import { createPlanes } from './raft/control-planes.ts';
import { createRaft, type RaftPart } from './raft/raft.ts';
import { createRequest } from './request/request.ts';
import { forgetInk } from './rows/cells.ts';
import { Stage } from './stage.ts';
import { graphStyles } from './styles.ts';
import { createTabs } from './tabs.ts';
import { createTimeLine } from './time-line/time-line.ts';
import { createWhyStrip } from './why/why-strip.ts';

performance.mark('script'); // for benchmarks, together with the mark 'picture'
addStyles(graphStyles + applicationStyles);
const post = openChannel<GraphHostMessage, GraphPanelMessage>(onMessage);

const live = new Census();
const stage = new Stage(live, post, showView, (ref) => onMessage({ type: 'select', ref }));
const notice = element('div', { class: 'notice', role: 'status', hidden: true });
const contextNotice = element('div', { class: 'notice context', role: 'note', hidden: true });
const trust = element('div', { class: 'notice trust', role: 'note', hidden: true });
const faults = element('div', { class: 'notice faults', role: 'status', hidden: true });
const outage = element('div', { class: 'notice outage', role: 'status', hidden: true });
const past = element('div', { class: 'notice past', role: 'status', hidden: true });
const applications = element('div', { class: 'applications', hidden: true });
/** The namespace of the open lesson. */
let lessonPlace: string | undefined;
let lessonStep: string | undefined;
let isGuided = false;
let parts: readonly PanelPart[] = [];
let request: PanelPart;
let raft: RaftPart | undefined;
let docker: LazyView | undefined;
let objects: LazyView | undefined;
let inside: LazyView | undefined;
let currentView: GraphView = 'apps';
let shownPast: { readonly census: Census; readonly revision: string } | undefined;
const tellLesson = followLesson({
  post,
  open(view) {
    for (const part of parts) part.reset?.();
    showView(view);
  },
});

/** Builds the page. Called when the language is known, and again if it changes. */
function build(): void {
  stage.build();
  for (const box of [faults, outage, applications]) delete box.dataset['shown'];
  showOwnApplications();
  showFirstSteps(stage.empty, isGuided, post);
  const context: ViewContext = {
    post,
    lessonFilter: stage.lessonFilter,
    show: showView,
    showPast,
    showPacket: (packet) => stage.showPacket(packet),
    uidOfPod: (pod) => live.uidOf(pod),
    census: () => shownPast?.census ?? live,
    pastRevision: () => shownPast?.revision,
  };
  stage.showPacket(undefined);
  request = createRequest(context);
  for (const view of [raft, docker, objects, inside]) view?.setOpen(false);
  docker = createLazyView('docker', context, createDockerView);
  objects = createLazyView('objects', context, createObjectsView);
  inside = createLazyView('inside', context, createInsideView);
  raft = createRaft(context);
  const planes = createPlanes(context);
  const timeLine = createTimeLine(context);
  stage.tools.root.append(timeLine.toggle);
  parts = [planes, docker, objects, inside, request, raft, createPacket(context), createWhyStrip(context), timeLine];
  const { tools, grid, list, announcer } = stage;
  const below = parts.filter((part) => part !== planes).map(({ root }) => root);
  const main = element('main', { class: 'view' }, element('h1', { class: 'sr-only' }, translate('Cluster Graph')));
  document.body.replaceChildren(main);
  main.append(
    tools.root,
    tools.fast,
    contextNotice,
    trust,
    notice,
    outage,
    faults,
    planes.root,
    past,
    applications,
    tools.closeUp,
    grid,
    list.root,
    ...below,
    announcer.root,
  );
  showView(currentView);
}

/** True from a change of the cluster until its objects arrive. Empty machines send none. */
let hasOldObjects = false;
/** Empty machines have no API server, so their list of objects never ends. */
let hasNoCluster = false;
const noObjects = { type: 'objects', reset: true, upserted: [], deleted: [], more: false } as const;

function onMessage(message: GraphHostMessage): void {
  trackLessons(message);
  switch (message.type) {
    case 'init':
      setLanguage(message);
      document.body.classList.toggle('other-cluster', message.isOtherCluster === true);
      build();
      showContext(contextNotice, message.context, post);
      stage.isRunning = message.cluster === 'running';
      showState(notice, message.cluster, undefined, post);
      showTrust(trust, message.trust, post);
      break;
    case 'cluster':
      hasOldObjects ||= message.state !== 'running';
      stage.isRunning = message.state === 'running';
      showState(notice, message.state, message.message, post);
      showTrust(trust, message.trust, post);
      break;
    case 'forgetLab':
      hasNoCluster = false;
      for (const part of parts) part.reset?.();
      onMessage(noObjects);
      stage.forgetLab();
      break;
    case 'objects':
      hasOldObjects = false;
      if (message.reset) live.clear();
      live.update(message.upserted, message.deleted, Date.now());
      stage.isLoaded = !message.more || hasNoCluster;
      if (!stage.isLoaded) break;
      stage.lessonFilter.follow(live, Date.now());
      showFaults(faults, live.faults, post);
      document.body.classList.toggle('uses-docker', live.usesDocker);
      break;
    case 'reasons':
      stage.change(() => stage.reasons.set(message));
      hasNoCluster = message.reasons.some(({ id }) => id === 'no-cluster');
      if (hasOldObjects && hasNoCluster) {
        onMessage(noObjects);
        showView('inside');
      }
      // Only this view has something to show without objects.
      if (message.outageNode !== undefined && outage.hidden && !stage.isLoaded) showView('inside');
      stage.isLoaded ||= hasNoCluster;
      showApiOutage(outage, message, post);
      break;
    case 'cpu':
      stage.showCpu(message.use);
      break;
    case 'abilities':
      stage.change(() => (stage.abilities = message));
      break;
    case 'choices':
      stage.showChoices(message);
      break;
    case 'guided':
      ({ isGuided } = message);
      showFirstSteps(stage.empty, isGuided, post);
      break;
    case 'showView':
      showView(message.view);
      break;
    case 'select':
      if (message.ref?.kind === 'RaftMember') showView('etcd');
      else if (message.ref?.kind === 'DockerContainer') showView('docker');
      else {
        if (currentView !== 'objects') showView('apps');
        stage.wanted = message.ref;
      }
      break;
    case 'point':
      stage.lessonFilter.follow(stage.isLoaded ? live : undefined, Date.now(), message);
      stage.point(message);
      if (lessonStep !== message.step) {
        stage.closeOldBoxes();
        for (const part of parts) part.leaveStep?.();
      }
      lessonStep = message.step;
      lessonPlace = message.namespace;
      document.body.classList.toggle('teaches-docker', message.tab?.view === 'docker');
      faults.style.display = message.hidesFaults === true ? 'none' : '';
      break;
  }
  if (message.type === 'objects' || message.type === 'point') showOwnApplications();
  for (const part of parts) part.receive(message);
  tellLesson(message);
  stage.requestFrame();
}

/** Beside a lesson, only its own Applications are shown. */
function showOwnApplications(): void {
  const own = live.applications.filter(({ destination }) => destination === (lessonPlace ?? destination));
  showApplications(applications, own, post);
}

function showView(view: GraphView): void {
  const hadFocus = document.activeElement?.matches('.tabs *, .planes *') === true;
  currentView = view;
  document.body.dataset['shows'] = view;
  const tabs = createTabs(view, showView);
  stage.tools.setTabs(tabs);
  if (hadFocus) tabs.find((tab) => tab.ariaPressed === 'true')?.focus();
  raft?.setOpen(view === 'etcd');
  docker?.setOpen(view === 'docker');
  objects?.setOpen(view === 'objects');
  inside?.setOpen(view === 'inside');
  stage.grid.hidden = view !== 'apps';
  stage.list.root.hidden = true;
  request.root.hidden = view !== 'request';
  stage.requestFrame();
}

function showPast(shown: ShownPast | undefined): void {
  const census = shown === undefined ? undefined : new Census();
  census?.update(shown?.items ?? [], [], Date.now());
  past.hidden = shown === undefined;
  past.replaceChildren(
    element('b', {}, translate('The past.')),
    element('span', {}, shown?.sentence ?? ''),
    button('link', translate('Back to now'), () => shown?.back()),
    button('link', translate('Restore to here…'), () => shown?.restore()),
  );
  shownPast = shown && census && { census, revision: shown.revision };
  stage.showPast(census);
  for (const view of [objects, inside]) view?.showPast?.();
}

document.addEventListener('keydown', (event) => {
  const target = event.target as Element;
  const isTaken = target.matches('input, select') || (event.key === ' ' && target.matches('button'));
  if (isTaken || event.defaultPrevented) return;
  const isUsed = parts.some((part) => part.key?.(event.key) === true);
  if (isUsed || (event.key === 'Escape' && stage.closeBox())) event.preventDefault();
});
onThemeChange(() => stage.change(forgetInk));
post({ type: 'ready' });
