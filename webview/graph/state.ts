import { type App, AppColours, Census, keyOfObject, type Level, type Plan } from '../../src/editor/graph/index.ts';
import {
  belongsTo,
  type Cover,
  type GraphAbilities,
  type GraphHostMessage,
  type GraphMoment,
  type GraphObjects,
  type GraphPoint,
  type GraphReasons,
  type GraphUsage,
  type GraphView,
  type ObjectRef,
} from '../../src/editor/protocol/index.ts';
import { newProblemBoxes, OpenBoxes, type ProblemBoxes } from './box/open-boxes.ts';
import { LessonFilter } from './lesson-filter.ts';
import { Reasons } from './reasons.ts';
import type { ShownPacket } from './scene.ts';

/** What lasts until the window shows another lab. */
export interface LabState {
  /** The cluster as it is now. */
  census: Census;
  readonly reasons: Reasons;
  readonly colours: AppColours;
  /** False while a list of objects is incomplete. */
  isLoaded: boolean;
  isRunning: boolean;
  /** True from a change of the cluster until its objects arrive. Empty machines send none. */
  hasOldObjects: boolean;
  /** Empty machines have no API server, so their list of objects never ends. */
  hasNoCluster: boolean;
  /** True while the API server is down. */
  hasOutage: boolean;
  abilities: Omit<GraphAbilities, 'type'>;
  filter: Filter;
  /** The level that the user has chosen. */
  level: Level | undefined;
  /** Undefined: the extension has not been asked for it. */
  usage: GraphUsage | undefined;
  /** The learner's latest changes, oldest first. */
  changes: readonly GraphMoment[];
  /** The revision of the main change of the learner's latest command, or 0. */
  latestChange: number;
  /** The revision whose story the page has, or has asked for. */
  toldChange: number;
}

/** What lasts until another lesson opens, or this one closes. The time without a lesson has such a record too. */
export interface LessonState {
  readonly id: string | undefined;
  readonly filter: LessonFilter;
  readonly problems: ProblemBoxes;
  /** The open tab. */
  view: GraphView;
  /** True once the user or the extension has asked for a tab. Until then, a large app opens in the overview. */
  hasChosenView: boolean;
  /** The turn for which the lesson has last opened its tab. See GraphPoint. */
  turn: string | undefined;
  /** The user's choice in the menu. Undefined: the lesson decides. */
  showsCpu: boolean | undefined;
  /** What the time line shows instead of the cluster as it is now. */
  past: { readonly census: Census; readonly revision: string } | undefined;
  packet: ShownPacket | undefined;
  /** The uid of the lesson's PacketTrace that the page has asked for. */
  packetUid: string | undefined;
}

/** What lasts until the lesson shows another step. */
export interface StepState {
  /** What the step's text speaks of. It also changes within a step, such as under the pointer. */
  point: GraphPoint;
  readonly boxes: OpenBoxes;
  /** The ids of the apps whose rows show more than the others. */
  readonly unfolded: Set<string>;
  /** The id of the app that the user has opened up close. */
  closeUpId: string | undefined;
  /** The row of the node without a problem whose box the user has opened last. */
  nodeRow: App | undefined;
  /** An object to show as soon as it is there. */
  wanted: ObjectRef | undefined;
  /** True while the grid keeps the step's subject in sight. It ends when the user scrolls, clicks or types. */
  followsSubject: boolean;
  /** The level that did fit in the last picture. See `holdLevel`. */
  fittingLevel: Plan['choice'] | undefined;
}

/** Which apps the user wants to see. */
export interface Filter {
  /** Namespaces that the user has hidden. */
  readonly hidden: ReadonlySet<string>;
  /** Also shows what belongs to the cluster itself. */
  readonly showsSystem: boolean;
}

/** What the page has to do after a message, apart from drawing a frame. */
export interface Effects {
  readonly isNewLesson?: boolean;
  /** Also true for a new lesson. */
  readonly isNewStep?: boolean;
  /** Show `lesson.view`, even if it is open already. */
  readonly opensTab?: boolean;
  /** Something has changed that all rows show. */
  readonly changesRows?: boolean;
  readonly scrollsToTop?: boolean;
}

const noPoint: GraphPoint = { type: 'point', marks: [], apps: [] };
const noObjects: GraphObjects = { type: 'objects', reset: true, upserted: [], deleted: [], more: false };

/**
 * What the graph knows and what the user has chosen, in one record for each lifetime. A record is replaced whole when
 * its lifetime ends, and so are the shorter ones. Callers change fields, and must not hold on to a record.
 */
export class GraphState {
  lab: LabState = newLab();
  lesson: LessonState = newLesson(noPoint);
  step: StepState = newStep(this.lesson);
  /** True while the welcome page or a lesson guides the user. It is about the window, so it outlasts a lab. */
  isGuided = false;
  /** What no tab may draw. It outlasts a lab, so that nothing shows before the next message about it. */
  covers: readonly Cover[] = [];

  /** True if one of an app's workloads or Services lies under a cover. */
  readonly isCovered = ({ workloads, services }: App): boolean =>
    this.covers.length > 0 && [...workloads, ...services].some((part) => belongsTo(this.covers, part));

  /** The objects that the tabs show: those of the past, or else those of now. */
  get census(): Census {
    return this.lesson.past?.census ?? this.lab.census;
  }

  get isNow(): boolean {
    return this.lesson.past === undefined;
  }

  get showsCpu(): boolean {
    return this.lesson.showsCpu ?? this.step.point.showsCpu === true;
  }

  /** Takes over a message from the extension. */
  receive(message: GraphHostMessage, nowMs: number): Effects {
    const { lab } = this;
    switch (message.type) {
      case 'forgetLab':
        this.lab = newLab();
        this.lesson = newLesson(noPoint);
        this.step = newStep(this.lesson);
        // An empty picture is drawn at once, because the next lab may load for long.
        return this.takeObjects(noObjects, nowMs);
      case 'init':
        lab.isRunning = message.cluster === 'running';
        return {};
      case 'cluster':
        lab.isRunning = message.state === 'running';
        lab.hasOldObjects ||= !lab.isRunning;
        return {};
      case 'objects':
        return this.takeObjects(message, nowMs);
      case 'reasons':
        return this.takeReasons(message, nowMs);
      case 'abilities':
        lab.abilities = message;
        return { changesRows: true };
      case 'usage':
        if (lab.usage === undefined || JSON.stringify(message) === JSON.stringify(lab.usage)) return {};
        lab.usage = message;
        return { changesRows: this.showsCpu };
      case 'guided':
        this.isGuided = message.isGuided;
        return {};
      case 'covers':
        this.covers = message.covers;
        return { changesRows: true };
      case 'showView':
        this.lesson.hasChosenView = true;
        return this.open(message.view);
      case 'select':
        return this.select(message.ref);
      case 'point':
        return this.takePoint(message, nowMs);
      default:
        return {};
    }
  }

  private takeObjects({ reset, upserted, deleted, more, listing }: GraphObjects, nowMs: number): Effects {
    const { lab } = this;
    lab.hasOldObjects = false;
    if (reset) {
      lab.census = new Census();
      lab.census.hold(markedKeysOf(this.step.point), nowMs);
    }
    lab.census.update(upserted, deleted, nowMs);
    if (listing !== undefined) lab.census.listing = listing;
    lab.isLoaded = !more || lab.hasNoCluster;
    if (lab.isLoaded) this.lesson.filter.follow(lab.census, nowMs);
    return {};
  }

  private takeReasons(message: GraphReasons, nowMs: number): Effects {
    const { lab } = this;
    lab.reasons.set(message);
    lab.hasNoCluster = message.reasons.some(({ id }) => id === 'no-cluster');
    const isWiped = lab.hasOldObjects && lab.hasNoCluster;
    if (isWiped) this.takeObjects(noObjects, nowMs);

    const isNewOutage = message.outageNode !== undefined && !lab.hasOutage;
    const lacksObjects = isWiped || (isNewOutage && !lab.isLoaded);
    lab.hasOutage = message.outageNode !== undefined;
    lab.isLoaded ||= lab.hasNoCluster;
    // Only Inside has something to show without objects.
    return { changesRows: true, ...(lacksObjects && this.open('inside')) };
  }

  private takePoint(point: GraphPoint, nowMs: number): Effects {
    const { point: before, followsSubject } = this.step;
    const isNewLesson = point.lesson !== this.lesson.id;
    const isNewStep = isNewLesson || point.step !== before.step;
    if (isNewLesson) this.lesson = newLesson(point);
    if (isNewStep) this.step = newStep(this.lesson);

    const { lab, lesson, step } = this;
    step.point = point;
    lesson.filter.follow(lab.isLoaded ? lab.census : undefined, nowMs, point);
    lab.census.hold(markedKeysOf(point), nowMs);

    const isNewSubject = isNewStep || JSON.stringify(subjectsOf(point)) !== JSON.stringify(subjectsOf(before));
    if (isNewSubject) step.followsSubject = subjectsOf(point).length > 0;
    // The next subject may be in a row above.
    const scrollsToTop = point.namespace !== before.namespace || (isNewSubject && followsSubject);
    return { isNewLesson, isNewStep, opensTab: isNewLesson, changesRows: true, scrollsToTop };
  }

  private select(ref: ObjectRef | undefined): Effects {
    if (ref?.kind === 'RaftMember') return this.open('etcd');
    if (ref?.kind === 'DockerContainer') return this.open('docker');
    this.step.wanted = ref;
    return this.lesson.view === 'objects' ? {} : this.open('apps');
  }

  private open(view: GraphView): Effects {
    this.lesson.view = view;
    return { opensTab: true };
  }
}

/** What a step is about, and then the objects that it checks. */
export const subjectsOf = ({ about, checked = [] }: GraphPoint): readonly ObjectRef[] =>
  about === undefined ? checked : [about, ...checked];

const markedKeysOf = ({ marks }: GraphPoint): ReadonlySet<string> => new Set(marks.map(({ ref }) => keyOfObject(ref)));

function newLab(): LabState {
  return {
    census: new Census(),
    reasons: new Reasons(),
    colours: new AppColours(),
    isLoaded: false,
    isRunning: false,
    hasOldObjects: false,
    hasNoCluster: false,
    hasOutage: false,
    abilities: { canBreak: false, canHurry: false },
    filter: { hidden: new Set(), showsSystem: false },
    level: undefined,
    usage: undefined,
    changes: [],
    latestChange: 0,
    toldChange: 0,
  };
}

function newLesson({ lesson, tab }: GraphPoint): LessonState {
  return {
    id: lesson,
    filter: new LessonFilter(),
    problems: newProblemBoxes(),
    view: tab?.view ?? 'apps',
    hasChosenView: lesson !== undefined,
    turn: undefined,
    showsCpu: undefined,
    past: undefined,
    packet: undefined,
    packetUid: undefined,
  };
}

function newStep({ problems }: LessonState): StepState {
  return {
    point: noPoint,
    boxes: new OpenBoxes(problems),
    unfolded: new Set(),
    closeUpId: undefined,
    nodeRow: undefined,
    wanted: undefined,
    followsSubject: false,
    fittingLevel: undefined,
  };
}
