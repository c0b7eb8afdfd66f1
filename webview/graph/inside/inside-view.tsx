import { type JSX, render } from 'preact';
import { describeCluster, diagramSize, nodesThatFit, ReplayPlayer } from '../../../src/editor/graph/index.ts';
import type {
  GraphHostMessage,
  GraphMembers,
  GraphPoint,
  GraphReason,
  GraphReplay,
} from '../../../src/editor/protocol/index.ts';
import { addStyles, element } from '../../shared/dom.ts';
import { toSvgFile } from '../../shared/save-svg.ts';
import { translate } from '../../shared/translate.ts';
import type { ViewContext, ViewPart } from '../panel-part.ts';
import { Diagram } from './diagram.tsx';
import { type InsideScene, replaySoFar, type Selection } from './inside-scene.ts';
import { insideStyles } from './inside-styles.ts';
import { IconButton, ReplayCaption, ReplayControls } from './replay-caption.tsx';
import { SelectionCaption } from './selection-caption.tsx';
import { TextForm } from './text-form.tsx';

/** While it plays, each step is shown for so long, however long it really took. */
const stepMs = 3000;

addStyles(insideStyles);

/** What the user has chosen. It lasts for one step of a lesson. */
interface InsideChoices {
  selection?: Selection | undefined;
  /** A node that is drawn even if there are too many. */
  pinnedNode?: string;
}

/** Creates the tab *Inside*: the parts of the cluster, and the way of the user's latest command through them. */
export const createInsideView = (root: HTMLElement, context: ViewContext): ViewPart => new InsideView(root, context);

class InsideView implements ViewPart {
  private readonly context: ViewContext;
  private readonly player = new ReplayPlayer();
  private readonly canvas = element('div', { class: 'inside-canvas' });
  private readonly bar = element('div', { class: 'inside-bar' });
  private room = { width: 0, height: 0 };
  private point: GraphPoint | undefined;
  private offered: GraphReplay['replay'];
  private members: GraphMembers['members'] = [];
  private reasons: readonly GraphReason[] = [];
  private chosen: InsideChoices = {};
  private isOpen = false;
  private isOtherCluster = false;
  private showsText = false;
  /** The step and size for which the subject was scrolled into view. Afterwards the user may scroll away. */
  private revealedFor = '';
  private animationFrame = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(root: HTMLElement, context: ViewContext) {
    this.context = context;
    root.append(this.canvas, this.bar);
    new ResizeObserver(() => {
      // With the scroll bars, so that their coming and going changes nothing.
      this.room = { width: this.canvas.offsetWidth, height: this.canvas.offsetHeight - 1 };
      this.draw();
    }).observe(this.canvas, { box: 'border-box' });
  }

  receive(message: GraphHostMessage): void {
    switch (message.type) {
      case 'init':
        this.isOtherCluster = message.isOtherCluster === true;
        break;
      case 'replay':
        if (message.replay?.id !== this.player.replay?.id) {
          this.stopTimer();
          if (message.isFresh) this.chosen.selection = undefined;
        }
        this.offered = message.replay;
        this.player.load(this.offered, message.isFresh);
        break;
      case 'point':
        this.point = message;
        break;
      case 'members':
        this.members = message.members;
        break;
      case 'reasons':
        this.reasons = message.reasons;
        break;
      case 'objects':
        if (message.more) return;
        break;
      default:
        return;
    }
    if (this.isOpen && this.animationFrame === 0) this.animationFrame = requestAnimationFrame(() => this.draw());
  }

  setOpen(isOpen: boolean): void {
    this.isOpen = isOpen;
    this.revealedFor = '';
    if (!isOpen) this.stopTimer();
    this.askForReplay();
    this.draw();
  }

  showPast(): void {
    this.change(() => this.player.close());
    if (this.isOpen) this.askForReplay();
  }

  key(key: string): boolean {
    const hasReplay = this.player.replay !== undefined;
    if (key === ' ' && hasReplay) this.playOrPause();
    else if ((key === ',' || key === '.') && hasReplay) this.step(key === ',' ? -1 : 1);
    else if (key === 'Escape' && (this.chosen.selection !== undefined || this.player.frame !== undefined)) this.close();
    else return false;
    return true;
  }

  leaveStep(): void {
    this.chosen = {};
  }

  leaveLesson(): void {
    this.player.close();
  }

  showFilter(): void {
    this.draw();
  }

  private askForReplay(): void {
    this.context.post({ type: 'watchReplay', isOn: this.isOpen, revision: this.context.pastRevision() });
  }

  /** Does what the user has asked for. A step that is shown afterwards gets its full time. */
  private change(run: () => void): void {
    this.stopTimer();
    run();
    this.draw();
  }

  private stopTimer(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }

  private readonly playOrPause = (): void =>
    this.change(() => {
      this.chosen.selection = undefined;
      if (this.player.isRunning) this.player.pause();
      else this.player.play();
    });

  private readonly seek = (index: number): void =>
    this.change(() => {
      this.chosen.selection = undefined;
      this.player.seek(index);
    });

  private readonly step = (by: -1 | 1): void => this.seek((this.player.frame?.index ?? -1) + by);

  private readonly select = (selection: Selection): void =>
    this.change(() => {
      this.player.pause();
      this.chosen.selection =
        JSON.stringify(selection) === JSON.stringify(this.chosen.selection) ? undefined : selection;
    });

  private readonly close = (): void =>
    this.change(() => {
      if (this.chosen.selection === undefined) this.player.close();
      this.chosen.selection = undefined;
    });

  private readonly showNode = (name: string): void =>
    this.change(() => {
      this.chosen.pinnedNode = name;
      this.chosen.selection = { type: 'node', name };
    });

  private readonly explainChoice = (revision: string): void => {
    this.player.pause();
    this.context.post({ type: 'follow', revision });
    this.context.show('request');
  };

  private readonly save = (): void => {
    const picture = this.canvas.querySelector('svg');
    for (const animation of picture?.getAnimations({ subtree: true }) ?? []) animation.finish();
    if (picture !== null) this.context.post({ type: 'savePicture', view: 'inside', svg: toSvgFile(picture) });
  };

  private draw(): void {
    cancelAnimationFrame(this.animationFrame);
    this.animationFrame = 0;
    if (!this.isOpen || this.room.width === 0) return;
    const { player, select, seek } = this;
    const size = diagramSize(this.room.width, this.room.height);
    const scene = this.describe(nodesThatFit(size));
    render(
      this.showsText ? (
        <TextForm scene={scene} select={select} replay={player.replay} seek={seek} />
      ) : (
        <Diagram scene={scene} select={select} size={size} />
      ),
      this.canvas,
    );
    render(this.barOf(scene), this.bar);
    this.revealSubject();
    if (!player.isRunning) this.stopTimer();
    else this.timer ??= setTimeout(() => this.change(() => player.advance()), stepMs);
  }

  private revealSubject(): void {
    const subject = this.canvas.querySelector<SVGElement>('[data-subject]');
    const now = JSON.stringify([this.point?.step, this.point?.about, this.room, subject?.style.transform]);
    if (now === this.revealedFor) return;
    this.revealedFor = now;
    // A pod slides to its node.
    const moves = subject?.getAnimations().map(({ finished }) => finished) ?? [];
    void Promise.allSettled(moves).then(() => subject?.scrollIntoView({ block: 'nearest', inline: 'nearest' }));
  }

  private describe(nodesMax: number): InsideScene {
    const { player, point, context, isOtherCluster } = this;
    const { pinnedNode, selection } = this.chosen;
    const { frame } = player;
    const isNow = context.pastRevision() === undefined;
    const about = point?.about;
    // Nobody knows how the members were in the past.
    const members = isNow ? this.members : [];
    const showsLivePods = isNow && player.isAtOutcome;
    const cluster = describeCluster(context.census(), {
      frame,
      showsLivePods,
      about,
      nodesMax,
      pinnedNode,
      reasons: isNow ? this.reasons : [],
      members,
      hiddenApps: context.hiddenApps(),
      isCovered: context.isCovered,
    });
    return {
      cluster,
      frame,
      ...replaySoFar(cluster, frame),
      members: members.length > 1 ? members : [],
      about,
      selection,
      isOtherCluster,
    };
  }

  private barOf(scene: InsideScene): JSX.Element {
    const { player, showsText } = this;
    const { selection } = this.chosen;
    return (
      <>
        {player.replay && <ReplayControls player={player} step={this.step} playOrPause={this.playOrPause} />}
        <div class="inside-caption" aria-live="polite">
          {selection === undefined ? (
            <ReplayCaption scene={scene} offered={player.replay} explainChoice={this.explainChoice} />
          ) : (
            <SelectionCaption scene={scene} selection={selection} post={this.context.post} showNode={this.showNode} />
          )}
        </div>
        <div class="extras">
          <IconButton
            name="text"
            label={translate('Show as text')}
            path="M2 4h1M5 4h9M2 8h1M5 8h9M2 12h1M5 12h9"
            isPressed={showsText}
            onClick={() => this.change(() => (this.showsText = !showsText))}
          />
          <IconButton
            name="close"
            label={translate('Close')}
            path="M4 4l8 8M12 4l-8 8"
            isDisabled={selection === undefined && scene.frame === undefined}
            onClick={this.close}
          />
          <IconButton
            name="save"
            label={translate('Save as SVG')}
            path="M8 2v8M5 7l3 3 3-3M3 13h10"
            isDisabled={showsText}
            onClick={this.save}
          />
        </div>
      </>
    );
  }
}
