import path from 'node:path';
import * as vscode from 'vscode';
import { type PacketTrace, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore, jsonEqual, toDisposable } from '../../../../base/index.ts';
import {
  belongsTo,
  type GraphHostMessage,
  type GraphPanelMessage,
  parseGraphPanelMessage,
  type ObjectAddress,
  type PastObject,
} from '../../../protocol/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { lessonReferenceOf, type Course, type Topics } from '../../../lessons/index.ts';
import { setSpeed } from '../../cluster/break/break-choices.ts';
import { setControlPlanes } from '../../cluster/break/etcd-members.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { ControlPlanes } from '../../cluster/lab/control-planes.ts';
import type { MissingTrust } from '../../cluster/lab/folder-trust.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import type { ObjectActions } from '../objects/object-actions.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import type { Choice } from '../../cluster/other-cluster/connection.ts';
import { firstTextColumn } from '../../ui/editor-column.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { type Asked, connectPage, type Page, type PanelTools } from '../../ui/panel.ts';
import type { Texts } from '../../ui/read-only-texts.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import type { ManifestPlaces } from '../why/manifest-places.ts';
import { outageNodeOf } from '../why/outage-node.ts';
import type { HiddenCauseTools } from '../why/why-sources.ts';
import { abilitiesOf, actOnObject, choose, findChoices } from './graph-actions.ts';
import type { HiddenCause } from '../../editing/documents/disclosure.ts';
import { coveredOf, pointBesideCovers, toCovers } from './graph-covers.ts';
import { EventFeed } from './graph-events.ts';
import { sendUsage } from './graph-usage.ts';
import { coreResourcesIn } from './graph-resources.ts';
import { askForPacket, readPacket, toGraphPacket } from '../why/graph-packet.ts';
import { readPastObject, readStory, sendMoments } from './graph-time-line.ts';
import { type RaftFeed, sendRaft } from './graph-raft.ts';
import { fixOf, type GraphReasonOptions, reasonFor, toGraphReason, toGraphReasons } from './graph-reasons.ts';
import { labNameOf } from '../../cluster/lab/lab-name.ts';
import { readLessonTitles } from './lesson-titles.ts';
import { type ReplayWish, sendReplay } from './graph-replay.ts';
import { WhyHost } from './graph-why.ts';
import type { Terminals } from '../terminal/terminals.ts';
import { type DockerFollower, followDocker, runContainerAction } from './follow-docker.ts';
import { followObjects, type ObjectsFollower, type ObjectsWish } from './follow-objects.ts';
import { readPast } from './read-past.ts';
import { savePicture } from './save-picture.ts';

/** The parts of the extension that the graph shows or uses. */
export interface GraphTools extends PanelTools, Reporter, HiddenCauseTools {
  readonly chosen: ChosenCluster;
  readonly trust: MissingTrust;
  readonly planes: ControlPlanes;
  readonly places: ManifestPlaces;
  readonly library: { course(): Promise<Course>; topics(): Promise<Topics> };
  readonly language: LanguageService;
  readonly texts: Texts;
  readonly objects: ObjectActions;
  readonly terminal: Terminals;
  /** Starts the chosen cluster if it is not running. */
  withSession<T>(run: (session: ClusterSession) => Promise<T>): Promise<T>;
}

/** Talks to the page of one graph panel: sends it the cluster, and does what the user asks for there. */
export class GraphHost {
  readonly panel: vscode.WebviewPanel;
  readonly why: WhyHost;
  private readonly tools: GraphTools;
  private readonly page: Page<string>;
  private readonly guidance: () => readonly GraphHostMessage[];
  private readonly liftCover: (lessonId: string) => void;
  /** What was covered when the page was built. */
  private covered: readonly HiddenCause[] = [];
  private readonly isCovered = (object: ObjectAddress): boolean => belongsTo(this.covered, object);
  /** The latest message of each type that waits until the page is ready. */
  private readonly waiting = new Map<string, GraphHostMessage>();
  /** Sends objects. */
  private feed: Disposable | undefined;
  private objects: ObjectsFollower | undefined;
  private objectsWish: ObjectsWish = { isOpen: false };
  private moments: Disposable | undefined;
  private lessonStartMs = 0;
  /** Sends entries and messages while the Raft view is open and in sight. */
  private raft: RaftFeed | undefined;
  private isRaftOpen = false;
  private readonly dockerView: DockerFollower;
  /** Sends what the pods use while the page wants it and is in sight. */
  private usage: Disposable | undefined;
  private wantsUsage = false;
  private readonly events: EventFeed;
  /** Sends the replay while the view *Inside* is open and in sight. */
  private replay: Disposable | undefined;
  private replayWish: ReplayWish = { isOn: false };
  /** The packet that was shown last. */
  private packet: PacketTrace | undefined;
  /** The cluster that the page shows. Undefined: the lab. */
  private choice: Choice | undefined;
  private labId: string | undefined;
  private lookCount = 0;
  private hidesRepair = false;
  /** The lessons that explain reasons. Read when there is the first reason. */
  private lessons: GraphReasonOptions['lessons'] | undefined;

  /** guidance returns the messages about the lesson or the welcome page. Each new page gets them. */
  constructor(
    tools: GraphTools,
    panel: vscode.WebviewPanel,
    guidance: () => readonly GraphHostMessage[],
    liftCover: (lessonId: string) => void,
  ) {
    const { chosen, trust, reasons, planes, places } = tools;
    this.tools = tools;
    this.panel = panel;
    this.guidance = guidance;
    this.liftCover = liftCover;
    this.page = connectPage(tools, 'graph', panel, parseGraphPanelMessage, (message) => this.answer(message));
    this.dockerView = followDocker(
      chosen,
      panel,
      (message) => this.post(message),
      () => this.covered,
    );
    this.events = new EventFeed(
      () => ({ session: chosen.session, disclosure: reasons.disclosure, panel }),
      (message) => this.post(message),
    );
    this.why = new WhyHost(
      tools,
      (message) => this.post(message),
      (reason) => toGraphReason(reason, this.reasonOptions()),
    );
    for (const listener of [
      this.dockerView,
      chosen.onDidChange(({ state, message }) => {
        if (this.choice !== chosen.other?.choice) return this.load();
        if (this.labId !== chosen.labId) return this.changeLab();
        this.sendState(message);
        if (state === 'running') this.startFeed();
        this.followRaft();
        this.events.follow();
      }),
      trust.onDidChange(() => this.sendState(chosen.other?.message)),
      reasons.onDidChange(() => this.followReasons()),
      places.onDidChange(() => this.sendReasons()),
      planes.onDidChange(() => this.sendMembers()),
      panel.onDidChangeViewState(() => {
        this.followRaft();
        this.followUsage();
        this.events.follow();
        if (panel.visible !== (this.replay !== undefined)) this.followReplay();
      }),
      toDisposable(() => this.stopSending()),
    ])
      this.page.disposables.add(listener);
    this.load();
  }

  /** Does nothing unless the page is ready. */
  post(message: GraphHostMessage): void {
    // VS Code copies a message several times on its way. That is much quicker for a text than for objects.
    this.page.post(JSON.stringify(message.type === 'point' ? pointBesideCovers(message, this.covered) : message));
  }

  postWhenReady(message: GraphHostMessage): void {
    if (this.page.isReady) this.post(message);
    else this.waiting.set(message.type, message);
  }

  showPacket(trace: PacketTrace, keepsFocus = false): void {
    this.packet = trace;
    this.postWhenReady({ ...toGraphPacket(trace, t), keepsFocus });
  }

  /** See `GraphPanel`. */
  setLessonStart(timeMs: number): void {
    if (timeMs === this.lessonStartMs) return;
    this.lessonStartMs = timeMs;
    this.followHistory();
  }

  /** Sends all texts and objects again. */
  retell(): void {
    this.panel.title = titleOf(this.tools.chosen);
    this.lessons = undefined;
    if (this.page.isReady) this.begin();
  }

  /** Starts the page anew, so that nothing of another cluster stays on it. */
  private load(): void {
    const { chosen } = this.tools;
    this.choice = chosen.other?.choice;
    this.labId = chosen.labId;
    this.stopSending();
    this.panel.title = titleOf(chosen);
    this.page.load();
    // The objects are listed while VS Code loads the page.
    const { session } = chosen;
    if (session !== undefined)
      for (const resource of coreResourcesIn(session.discovery)) session.objects.informer(resource);
  }

  /** Builds all tabs anew, so that nothing of the last lab stays. This is quicker than loading the page again. */
  private changeLab(): void {
    const { chosen } = this.tools;
    this.labId = chosen.labId;
    this.panel.title = titleOf(chosen);
    this.stopSending();
    this.post({ type: 'forgetLab' });
    if (this.page.isReady) this.begin();
  }

  private stopSending(): void {
    this.why.close();
    this.dockerView.setOpen(false);
    this.wantObjects({ isOpen: false });
    this.followRaft(false);
    this.followUsage(false);
    this.events.follow([]);
    this.followReplay({ isOn: false });
    this.feed?.dispose();
    this.moments?.dispose();
  }

  private answer(message: Asked<GraphPanelMessage>): unknown {
    const { executeCommand } = vscode.commands;
    const { reasons, places, planes, objects, report } = this.tools;
    switch (message.type) {
      case 'ready':
        this.dockerView.setOpen(false);
        this.wantObjects({ isOpen: false });
        this.followUsage(false);
        this.events.follow([]);
        this.followReplay({ isOn: false });
        return this.begin();
      case 'startCluster':
        return executeCommand(this.choice ? 'drydock.reconnect' : 'drydock.startCluster');
      case 'chooseLab':
        return executeCommand('drydock.chooseLab');
      case 'openInBrowser':
        return executeCommand('drydock.openInBrowser');
      case 'trustLab':
        return executeCommand('drydock.trustLab');
      case 'begin':
        return executeCommand(`drydock.${message.with}`);
      case 'learn':
        return executeCommand('drydock.readLesson', lessonReferenceOf(message.lesson), message);
      case 'askPacket':
        return executeCommand('drydock.followPacket', { ref: message.ref });
      case 'askWhy':
        return executeCommand('drydock.why', { ref: message.ref });
      case 'whyAction':
        return report(() => this.why.act(message));
      case 'fix': {
        const fix = fixOf(reasons.current, message, this.reasonOptions().placeOf);
        return fix && report(() => reasons.apply(fix));
      }
      case 'locate': {
        const reason = reasonFor(reasons.current, message);
        return reason && places.find(reason);
      }
      case 'action':
        return this.startAndRun((session) => actOnObject(objects, session, message.action, message.ref));
      case 'hurry':
        return this.startAndRun(({ client }) => setSpeed(client, message.speed));
      case 'takeOffer':
        return this.startAndRun(async ({ client }) => {
          if (message.what !== 'repair') return setControlPlanes(client, message.what === 'one' ? 1 : 3);
          return planes.reason?.fixes[0] && reasons.apply(planes.reason.fixes[0]);
        });
      case 'look':
        return this.ifRunning((session) => this.sendPast(session, message.revision));
      case 'restore':
        return this.ifRunning(async () => {
          if (await executeCommand('drydock.restoreRevision', message.revision)) this.post({ type: 'restored' });
        });
      case 'follow':
        return this.showAnswer(
          (session) => readStory(session, message.revision, this.isCovered),
          (story) => this.post(story),
        );
      case 'openPast':
        return this.ifRunning((session) => this.openPast(session, message.object));
      case 'askPacketAgain': {
        const spec = this.packet?.spec;
        return (
          spec &&
          this.showAnswer(
            ({ client }) => askForPacket(client, spec),
            (trace) => this.showPacket(trace),
          )
        );
      }
      case 'readPacket':
        return this.showAnswer(
          ({ client }) => readPacket(client, message.ref),
          (trace) => trace && this.showPacket(trace, true),
        );
      case 'askChoices':
        return this.showAnswer(
          (session) => findChoices(session, message.ref),
          (choices) => this.post(choices),
        );
      case 'choose':
        return this.ifRunning((session) => choose(session, message.ref, message.id));
      case 'liftCover':
        return this.liftCover(message.lessonId);
      case 'savePicture':
        return report(() => savePicture(message.view, message.svg));
      case 'watchObjects':
        return this.wantObjects(message);
      case 'watchDocker':
        return this.dockerView.setOpen(message.isOpen);
      case 'containerAction':
        return report(() => runContainerAction(this.tools.terminal, message.action, message.name));
      case 'watchUsage':
        return this.followUsage(message.isOn);
      case 'watchEvents':
        return this.events.follow(message.workloads);
      case 'watchReplay':
        return this.followReplay(message);
      case 'watchRaft':
        return this.followRaft(message.isOpen);
      case 'raftDrawn':
        return this.raft?.drawn();
    }
  }

  private ifRunning(run: (session: ClusterSession) => Promise<void>): void {
    const { session } = this.tools.chosen;
    if (session !== undefined) void this.tools.report(() => run(session));
  }

  /** Drops the answer of a cluster that the window has left meanwhile. */
  private showAnswer<T>(ask: (session: ClusterSession) => Promise<T>, show: (answer: T) => void): void {
    this.ifRunning(async (session) => {
      const answer = await ask(session);
      if (session === this.tools.chosen.session) show(answer);
    });
  }

  private startAndRun(run: (session: ClusterSession) => Promise<unknown>): void {
    void this.tools.report(() => this.tools.withSession(run));
  }

  private begin(): void {
    const { state, other } = this.tools.chosen;
    this.followRaft(false); // a new page begins with the cluster's tab
    this.covered = coveredOf(this.tools.reasons.disclosure);
    this.sendCovers();
    this.post({
      type: 'init',
      ...currentLanguage(),
      cluster: state,
      isOtherCluster: other !== undefined,
      context: other?.choice.context,
    });
    this.sendState(other?.message);
    for (const message of this.guidance()) this.post(message);
    this.sendReasons();
    this.sendMembers();
    this.startFeed();
    for (const message of this.waiting.values()) this.post(message);
    this.waiting.clear();
    void this.tools.report(() => this.sendKindLessons());
  }

  private async sendKindLessons(): Promise<void> {
    const { kinds } = await this.tools.library.topics();
    this.post({ type: 'kindLessons', lessons: Object.fromEntries(kinds) });
  }

  /** A newer answer ends this one, so that batches of two never mix. */
  private async sendPast(session: ClusterSession, revision: string): Promise<void> {
    const turn = ++this.lookCount;
    for await (const message of readPast(session, revision, this.objectsWish.isOpen)) {
      if (turn !== this.lookCount || session !== this.tools.chosen.session) return;
      this.post(message);
    }
  }

  private async openPast(session: ClusterSession, wanted: PastObject): Promise<void> {
    const { texts, language } = this.tools;
    const object = await readPastObject(session, wanted);
    if (object === undefined) return;
    const uri = texts.show(`${wanted.name}-${wanted.revision}.yaml`, await language.yamlOf(object), session);
    await vscode.window.showTextDocument(uri, { preview: true, viewColumn: firstTextColumn() });
  }

  private sendState(message: string | undefined): void {
    const { chosen, trust } = this.tools;
    const notice = chosen.other === undefined ? trust.notice : undefined;
    this.post({ type: 'cluster', state: chosen.state, trust: notice, message });
  }

  private sendMembers(): void {
    const { members, wanted } = this.tools.planes;
    this.hidesRepair = this.isRepairHidden();
    this.post({ type: 'members', members, wanted, hidesRepair: this.hidesRepair });
  }

  /** True if a lesson has taken the fix from the reason of the members. */
  private isRepairHidden(): boolean {
    const { planes, reasons } = this.tools;
    return planes.reason !== undefined && reasons.of(planes.reason.object)?.fixes.length === 0;
  }

  private wantObjects(wish: ObjectsWish): void {
    this.objectsWish = wish;
    this.objects?.want(wish);
  }

  private followUsage(isWanted = this.wantsUsage): void {
    this.wantsUsage = isWanted;
    this.usage?.dispose();
    if (isWanted && this.panel.visible)
      this.usage = sendUsage(this.tools.chosen, realClock, (message) => this.post(message));
  }

  private followReplay(wish = this.replayWish): void {
    const { session } = this.tools.chosen;
    this.replayWish = wish;
    this.replay?.dispose();
    // This also runs when the panel closes, and VS Code throws if a closed panel is asked whether it is visible.
    const isVisible = !this.page.disposables.isDisposed && this.panel.visible;
    this.replay = isVisible
      ? session && sendReplay(session, wish, (message) => this.post(message), this.lessonStartMs, this.isCovered)
      : undefined;
  }

  private followRaft(isOpen = this.isRaftOpen): void {
    const { session } = this.tools.chosen;
    this.isRaftOpen = isOpen;
    if (session !== undefined && isOpen && this.panel.visible) {
      this.tools.planes.watchMembers();
      this.raft ??= sendRaft(session.client, realClock, (message) => this.post(message));
      return;
    }
    this.raft?.dispose();
    this.raft = undefined;
  }

  /** A cover that comes or goes builds the page anew, so that no tab keeps what it was told before. */
  private followReasons(): void {
    const isSame = jsonEqual(coveredOf(this.tools.reasons.disclosure), this.covered);
    if (isSame || !this.page.isReady) this.sendReasons();
    else this.begin();
  }

  private sendCovers(): void {
    this.post({ type: 'covers', covers: toCovers(this.covered, this.tools.chosen.session) });
  }

  private sendReasons(): void {
    if (!this.page.isReady) return;
    const { reasons, library, context, report } = this.tools;
    const current = reasons.current.filter(({ object }) => !this.isCovered(object));
    if (this.hidesRepair !== this.isRepairHidden()) this.sendMembers();
    if (current.length > 0 && this.lessons === undefined) {
      this.lessons = new Map();
      void report(async () => {
        const folder = path.join(context.extensionPath, 'dist', 'lessons');
        this.lessons = await readLessonTitles(await library.course(), folder, currentLanguage().language);
        this.sendReasons();
      });
    }
    const outageNode = outageNodeOf(this.tools.chosen.session);
    this.post({ ...toGraphReasons(current, this.reasonOptions()), outageNode });
    this.why.send();
  }

  private reasonOptions(): GraphReasonOptions {
    const { reasons, places } = this.tools;
    return { t, lessons: this.lessons ?? new Map(), placeOf: places.of, isRunning: reasons.isRunning };
  }

  /** Sends all objects again, from the store's watches. */
  private startFeed(): void {
    const { session } = this.tools.chosen;
    if (session === undefined || !this.page.isReady) return;
    this.feed?.dispose();
    const disposables = (this.feed = new DisposableStore());
    this.post(abilitiesOf(session));
    this.sendCovers();
    disposables.add(session.objects.onDidChangeOf([resourceRefs.Namespace], () => this.sendCovers()));
    disposables.add(session.objects.onDidChangeOf([resourceRefs.NodeConfig], () => this.sendReasons()));
    this.objects = disposables.add(followObjects(session, this.panel, (message) => this.post(message), this.tools.log));
    this.objects.want(this.objectsWish);
    this.followHistory();
  }

  private followHistory(): void {
    const { session } = this.tools.chosen;
    this.moments?.dispose();
    if (session === undefined || !this.page.isReady || this.page.disposables.isDisposed) return;
    this.moments = sendMoments(session, (message) => this.post(message), this.lessonStartMs, this.isCovered);
    this.followReplay();
  }
}

const titleOf = ({ other, labId }: ChosenCluster) =>
  other === undefined && labId === undefined
    ? t('Cluster Graph')
    : `${t('Cluster Graph')}: ${other?.choice.context ?? labNameOf(labId)}`;
