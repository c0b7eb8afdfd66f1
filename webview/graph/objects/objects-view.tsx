import {
  type Box,
  CallLog,
  type Census,
  type Listing,
  drawnKinds,
  type GraphItem,
  hasBox,
  isListedIn,
  noListing,
  isLookupKind,
  keyOfObject,
  nameObject,
  quietMs,
} from '../../../src/editor/graph/index.ts';
import type {
  GraphHostMessage,
  GraphObjects,
  GraphPoint,
  GraphReason,
  ObjectRef,
  TypedSelector,
} from '../../../src/editor/protocol/index.ts';
import { ReasonIndex } from '../../../src/why/index.ts';
import { translate } from '../../shared/translate.ts';
import { ofReason } from '../box/box-content.ts';
import type { ViewContext, ViewPart } from '../panel-part.ts';
import { actionsOf, menuOf } from './box-actions.ts';
import { DiagramPane } from './diagram-pane.tsx';
import { pointingOf } from './pointing.ts';
import { type DiagramSource, pointingNowhere } from './source.ts';

/** Creates the tab *Objects*. */
export function createObjectsView(root: HTMLElement, context: ViewContext): ViewPart {
  return new ObjectsView(root, context);
}

/** Asks for all kinds while the tab is open, and gives the objects to the pane. */
class ObjectsView implements ViewPart {
  private readonly context: ViewContext;
  private readonly pane: DiagramPane;
  private readonly callLog = new CallLog();
  private isOpen = false;
  /** What the pane draws. It stays until the objects of another moment or another list are complete. */
  private drawn: { readonly census: Census; readonly isPast: boolean } | undefined;
  private reasons: readonly GraphReason[] = [];
  private reasonIndex = new ReasonIndex<GraphReason>();
  private point: GraphPoint | undefined;
  private selected: ObjectRef | undefined;
  private typedSelector: TypedSelector | undefined;
  /** The id of the last selector of an earlier step. The extension sends it again when the tab opens. */
  private oldSelectorId: string | undefined;
  private wantsSelectors = false;
  private pointing = pointingNowhere;
  private sweeper: ReturnType<typeof setTimeout> | undefined;

  constructor(root: HTMLElement, context: ViewContext) {
    this.context = context;
    this.pane = new DiagramPane(root);
  }

  setOpen(isOpen: boolean): void {
    this.isOpen = isOpen;
    // The extension takes the other kinds back, so the next opening has to wait for their new list.
    if (!isOpen && this.drawn?.isPast === false) this.drawn.census.listing = noListing;
    this.wantsSelectors = isOpen && this.point?.showsLabels === true;
    this.context.post({ type: 'watchObjects', isOpen, wantsSelectors: this.wantsSelectors });
    this.showPast();
  }

  /** The past is read once, and has all kinds only if the tab was open then. */
  showPast(): void {
    const revision = this.context.pastRevision();
    const lacksKinds = this.isOpen && !this.context.census().listing.isComplete;
    if (lacksKinds && revision !== undefined) this.context.post({ type: 'look', revision });
    this.followCensus();
    this.observeCalls();
    this.show();
  }

  reset(): void {
    this.selected = undefined;
    this.pane.choose(undefined);
  }

  leaveStep(): void {
    this.selected = undefined;
    this.oldSelectorId = this.typedSelector?.id;
    this.pane.forgetChoices();
  }

  showFilter(): void {
    this.show();
  }

  dispose(): void {
    clearTimeout(this.sweeper);
  }

  key(key: string): boolean {
    return key === 'Escape' && this.pane.close();
  }

  receive(message: GraphHostMessage): void {
    switch (message.type) {
      case 'objects': {
        const isNewCensus = this.followCensus();
        const isDrawn = this.drawn?.census === this.context.census() && !this.drawn.isPast;
        const hasNewCalls = this.observeCalls();
        if (!isDrawn || !(isNewCensus || hasNewCalls || changesBoxes(message))) return;
        break;
      }
      case 'typedSelector':
        this.typedSelector = message;
        break;
      case 'reasons':
        this.reasons = message.reasons;
        this.reasonIndex = indexReasons(message.reasons);
        this.observeCalls();
        break;
      case 'point':
        this.point = message;
        this.pointing = pointingOf(this.point, this.selected);
        break;
      case 'select':
        if (!this.isOpen) return;
        this.selected = message.ref;
        this.pointing = pointingOf(this.point, this.selected);
        this.pane.choose(message.ref && keyOfObject(message.ref));
        break;
      default:
        return;
    }
    this.show();
  }

  /** True if another census is drawn from now on. */
  private followCensus(): boolean {
    const census = this.isOpen ? this.context.census() : undefined;
    if (census === this.drawn?.census || census?.listing.isComplete === false) return false;
    this.drawn?.census.forgetPlaces(Date.now());
    this.drawn = census && { census, isPast: this.context.pastRevision() !== undefined };
    return true;
  }

  /** False if there is nothing new to draw. */
  private observeCalls(): boolean {
    const { drawn, context } = this;
    if (drawn?.census !== context.census() || drawn.isPast) return false;
    const miscalled = this.reasons.filter(({ id }) => id === 'call-wrong-port').map(({ object }) => object.uid);
    return this.callLog.observe(drawn.census.all('TrafficFlow'), drawn.census, new Set(miscalled));
  }

  private show(): void {
    const { isOpen } = this;
    const census = this.drawn?.census;
    const wantsSelectors = isOpen && this.point?.showsLabels === true;
    if (wantsSelectors !== this.wantsSelectors) this.context.post({ type: 'watchObjects', isOpen, wantsSelectors });
    this.wantsSelectors = wantsSelectors;
    if (census?.sweep(Date.now()))
      this.sweeper ??= setTimeout(() => {
        this.sweeper = undefined;
        this.show();
      }, quietMs / 4);
    this.pane.show(census && this.sourceOf(census));
  }

  private sourceOf(census: Census): DiagramSource {
    const { post } = this.context;
    const { listing } = census;
    const covers = this.context.covers();
    const isPast = this.context.pastRevision() !== undefined;
    const reasonOf = (box: Box): GraphReason | undefined => (isPast ? undefined : this.reasonOf(box));
    return {
      census,
      point: this.pointing,
      lesson: this.context.lessonFilter().limit,
      covers,
      calls: this.callLog.calls,
      isPreview: false,
      canChange: !isPast,
      events: isPast ? undefined : this.context.events,
      notices: noticesOf(listing),
      emptyText: covers.some(({ presence }) => presence === 'open')
        ? ''
        : translate('Each object that you make appears here as a box, with lines to what it owns, selects and uses.'),
      isListed: (object) => isListedIn(object, listing),
      showsLabels: this.point?.showsLabels,
      typedSelector: this.typedSelector?.id === this.oldSelectorId ? undefined : this.typedSelector,
      reasonOf,
      whyOf: (box) => {
        const reason = reasonOf(box);
        return reason && ofReason(reason, { post });
      },
      // These would open the object as it is now.
      actionsOf: (box) => (isPast ? { buttons: [], links: [] } : actionsOf(box, post)),
      menuOf: (box) => (isPast ? undefined : menuOf(box)),
      save: (svg) => post({ type: 'savePicture', view: 'objects', svg }),
    };
  }

  /** A stack has the reason of the first of its objects that has one. */
  private reasonOf({ items }: Box): GraphReason | undefined {
    for (const item of items) {
      const reason = this.reasonIndex.of(item);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }
}

/** False for a batch with only nodes or the lab's own kinds, such as the counts of requests, which change each second. */
function changesBoxes({ upserted, deleted, listing }: GraphObjects): boolean {
  const decidesLines = (item: GraphItem): boolean => hasBox(item) || isLookupKind(item);
  return listing !== undefined || deleted.length > 0 || upserted.some(decidesLines);
}

/** A refused manifest may give a namespace to a kind that has none, so its object is named as a box is. */
function indexReasons(reasons: readonly GraphReason[]): ReasonIndex<GraphReason> {
  return new ReasonIndex(
    reasons.flatMap((reason) =>
      [reason.object, ...(reason.alike ?? [])].map(
        ({ apiVersion, kind, namespace, name, uid }) =>
          [{ ...nameObject(kind, namespace, name, apiVersion), uid }, reason] as const,
      ),
    ),
  );
}

function noticesOf({ forbidden, tooMany }: Listing): readonly string[] {
  return [
    ...(forbidden.length === 0 ? [] : [translate('Not shown, because you may not list them: {0}', listOf(forbidden))]),
    ...(tooMany.length === 0 ? [] : [translate('Not all are shown, because there are too many: {0}', listOf(tooMany))]),
  ];
}

const namedKindsMax = 12;

/** The best-known kinds come first. */
function listOf(kinds: readonly string[]): string {
  const sorted = [...new Set([...Object.keys(drawnKinds).filter((kind) => kinds.includes(kind)), ...kinds])];
  const rest = sorted.length - namedKindsMax;
  return sorted.slice(0, namedKindsMax).join(', ') + (rest > 0 ? ` (+${rest})` : '');
}
