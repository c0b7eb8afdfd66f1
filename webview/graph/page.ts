import { Census } from '../../src/editor/graph/index.ts';
import {
  belongsTo,
  type GraphHostMessage,
  type GraphPanelMessage,
  type GraphView,
  type ObjectRef,
} from '../../src/editor/protocol/index.ts';
import { showState } from '../shared/cluster-state.ts';
import { button, element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { showApplications } from './applications.ts';
import { showCovers } from './cover.ts';
import { followLesson } from './lesson-tab.ts';
import { showApiOutage, showContext, showFaults, showFirstSteps, showTrust } from './notices.ts';
import { createPacket } from './packet/packet.ts';
import type { PanelPart, ShownPast, TabPart, ViewContext } from './panel-part.ts';
import { createPlanes } from './raft/control-planes.ts';
import type { ShownPacket } from './scene.ts';
import { Stage } from './stage.ts';
import type { Effects, GraphState } from './state.ts';
import { createTabButtons, createTabParts } from './tabs.ts';
import { createTimeLine } from './time-line/time-line.ts';
import { createWhyStrip } from './why/why-strip.ts';

/** All elements of the panel, for one lab in one language: the notices, the stage, the other tabs and the parts. */
export class Page {
  private readonly state: GraphState;
  private readonly post: (message: GraphPanelMessage) => void;
  private readonly stage: Stage;
  private readonly tabs: ReadonlyMap<GraphView, TabPart>;
  /** The tabs are among them. They get messages and keys in this order. */
  private readonly parts: readonly PanelPart[];
  private readonly clusterNotice = element('div', { class: 'notice', role: 'status', hidden: true });
  private readonly contextNotice = element('div', { class: 'notice context', role: 'note', hidden: true });
  private readonly trust = element('div', { class: 'notice trust', role: 'note', hidden: true });
  private readonly faults = element('div', { class: 'notice faults', role: 'status', hidden: true });
  private readonly outage = element('div', { class: 'notice outage', role: 'status', hidden: true });
  private readonly past = element('div', { class: 'notice past', role: 'status', hidden: true });
  private readonly covers = element('div', { class: 'covers', hidden: true });
  private readonly applications = element('div', { class: 'applications', hidden: true });

  /** Replaces the content of the document. `select` shows an object in the tab that has it. */
  constructor(state: GraphState, post: (message: GraphPanelMessage) => void, select: (ref: ObjectRef) => void) {
    this.state = state;
    this.post = post;
    const show = (view: GraphView) => this.chooseView(view);
    this.stage = new Stage(state, { post, select, show, toggleLeftovers: () => this.toggleLeftovers() });
    const context: ViewContext = {
      post,
      show,
      showPast: (past) => this.showPast(past),
      showPacket: (packet) => this.showPacket(packet),
      lessonFilter: () => state.lesson.filter,
      covers: () => state.covers,
      events: this.stage.events,
      hiddenApps: () => state.lesson.filter.hiddenIn(state.census),
      isCovered: state.isCovered,
      uidOfPod: (pod) => state.lab.census.uidOf(pod),
      census: () => state.census,
      pastRevision: () => state.lesson.past?.revision,
    };
    this.tabs = createTabParts(context);
    const planes = createPlanes(context);
    const timeLine = createTimeLine(context);
    const below = [...this.tabs.values(), createPacket(context), createWhyStrip(context), timeLine];
    this.parts = [planes, ...below];

    const { tools, grid, list, announcer, empty } = this.stage;
    tools.root.append(timeLine.toggle);
    document.body.replaceChildren(
      element(
        'main',
        { class: 'view' },
        element('h1', { class: 'sr-only' }, translate('Cluster Graph')),
        tools.root,
        tools.fast,
        this.contextNotice,
        this.trust,
        this.clusterNotice,
        this.outage,
        this.faults,
        this.covers,
        planes.root,
        this.past,
        this.applications,
        tools.closeUp,
        grid,
        list.root,
        ...below.map(({ root }) => root),
        announcer.root,
      ),
    );
    showFirstSteps(empty, state.isGuided, post);
    this.showCluster();
    this.showView(state.lesson.view);
  }

  /** Shows a message that the state has taken over, with the effects that it has returned. */
  receive(message: GraphHostMessage, effects: Effects): void {
    const { state, parts, post } = this;
    for (const part of parts) {
      if (effects.isNewStep) part.leaveStep?.();
      if (!effects.isNewLesson) continue;
      part.reset?.();
      part.leaveLesson?.();
    }
    if (effects.opensTab) this.showView(state.lesson.view);

    this.showNotices(message);
    this.stage.receive(message, effects);
    for (const part of parts) part.receive(message);
    followLesson(state, message, {
      post,
      open: (view) => {
        for (const part of parts) part.reset?.();
        this.showView(view);
      },
    });
  }

  /** Takes a key that no element has used. Returns true if it has used the key. */
  key(key: string): boolean {
    return this.parts.some((part) => part.key?.(key) === true) || (key === 'Escape' && this.stage.input.closeBox());
  }

  /** Draws all rows again, such as in another theme. */
  redraw(): void {
    this.stage.change();
  }

  /** Stops all timers, and tells the extension that no tab wants its data. Call this before the state changes its lab. */
  dispose(): void {
    for (const tab of this.tabs.values()) tab.setOpen(false);
    for (const part of this.parts) part.dispose?.();
    this.stage.dispose();
  }

  private showNotices(message: GraphHostMessage): void {
    const { post } = this;
    switch (message.type) {
      case 'init':
        document.body.classList.toggle('other-cluster', message.isOtherCluster === true);
        showContext(this.contextNotice, message.context, post);
        showState(this.clusterNotice, message.cluster, undefined, post);
        showTrust(this.trust, message.trust, post);
        break;
      case 'cluster':
        showState(this.clusterNotice, message.state, message.message, post);
        showTrust(this.trust, message.trust, post);
        break;
      case 'guided':
        showFirstSteps(this.stage.empty, message.isGuided, post);
        break;
      case 'reasons':
        showApiOutage(this.outage, message, post);
        this.showCluster();
        break;
      case 'objects':
      case 'point':
      case 'covers':
        this.showCluster();
        break;
    }
  }

  /** Shows what the objects and the step put around the tabs. */
  private showCluster(): void {
    const { census, isLoaded } = this.state.lab;
    const { tab, namespace } = this.state.step.point;
    document.body.classList.toggle('teaches-docker', tab?.view === 'docker');
    const { covers, lesson } = this.state;
    // Beside a lesson, an exercise that was left is earlier work like any other.
    const presences = lesson.filter.limit === undefined ? ['open', 'left'] : ['open'];
    showCovers(
      this.covers,
      covers.filter(({ presence }) => presences.includes(presence)),
      this.post,
    );
    // Beside a lesson, only its own Applications are shown.
    const own = census.applications.filter(
      ({ destination, name }) =>
        destination === (namespace ?? destination) && !belongsTo(covers, { namespace: destination, name }),
    );
    showApplications(this.applications, own, this.post);
    if (!isLoaded) return;
    showFaults(this.faults, census.faults, this.post);
    document.body.classList.toggle('uses-docker', census.usesDocker);
  }

  private chooseView(view: GraphView): void {
    this.state.lesson.hasChosenView = true;
    this.showView(view);
  }

  private showView(view: GraphView): void {
    const hadFocus = document.activeElement?.matches('.tabs *, .planes *') === true;
    this.state.lesson.view = view;
    document.body.dataset['shows'] = view;
    const buttons = createTabButtons(view, (next) => this.chooseView(next));
    this.stage.tools.setTabs(buttons);
    if (hadFocus) buttons.find((tab) => tab.ariaPressed === 'true')?.focus();
    for (const [name, tab] of this.tabs) tab.setOpen(name === view);
    this.stage.setOpen(view === 'apps');
  }

  private showPast(shown: ShownPast | undefined): void {
    this.past.hidden = shown === undefined;
    this.past.replaceChildren(
      element('b', {}, translate('The past.')),
      element('span', {}, shown?.sentence ?? ''),
      button('link', translate('Back to now'), () => shown?.back()),
      button('link', translate('Restore to here…'), () => shown?.restore()),
    );
    const past = shown && { census: new Census(shown.items, Date.now()), revision: shown.revision };
    if (past !== undefined && shown?.listing !== undefined) past.census.listing = shown.listing;
    this.state.lesson.past = past;
    this.stage.change();
    for (const tab of this.tabs.values()) tab.showPast?.();
  }

  private showPacket(packet: ShownPacket | undefined): void {
    document.body.classList.toggle('has-packet', packet !== undefined);
    this.state.lesson.packet = packet;
    this.stage.change();
  }

  private toggleLeftovers(): void {
    const { filter } = this.state.lesson;
    filter.showsAll = !filter.showsAll;
    this.showCluster();
    this.stage.change();
    for (const tab of this.tabs.values()) tab.showFilter?.();
  }
}
