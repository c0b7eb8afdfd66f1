import type { LessonCheck } from './check-table.ts';
import type { HostPort } from './host-ports.ts';
import type { LessonResource } from './lesson-check.ts';
import type { LessonNeed } from './needs.ts';

/** A lesson: its structure is from lesson.yaml, its texts are from the file of one language. */
export interface Lesson {
  readonly id: string;
  /** As its author states them, or else estimated. */
  readonly minutes: number;
  readonly title: string;
  readonly summary: string;
  /** Where the lesson happens. A reset deletes it, unless it is `default`. */
  readonly namespace: string;
  /** It is not the course's, so the course's stricter rules don't apply. */
  readonly byTeacher?: true;
  /** Manifests that set the scene, as paths below the lesson's folder. Each waits until the one before it runs. */
  readonly start: readonly string[];
  /** Manifests that come after `start`, and do not have to run. */
  readonly broken: readonly string[];
  /** What has another kind than in a scene that an earlier revision has set. */
  readonly converts?: readonly LessonConversion[];
  /** The lesson fills or adds nodes, or stops parts of the cluster. No other one begins until it is cleaned up. */
  readonly usesWholeCluster: boolean;
  /** It runs in a lab of its own, which a replay can rebuild. The editor sets it for the course's lessons. */
  readonly ownLab?: true;
  /** The programs that it runs, of those that not every Drydock has. Without one of them, it can only be read. */
  readonly needs?: readonly LessonNeed[];
  /** It runs in a lab of its own, whose cluster the learner builds with kubeadm. */
  readonly emptyMachines?: true;
  /** How many control planes it begins with. A reset brings the earlier number back. Undefined: any number will do. */
  readonly controlPlanes: number | undefined;
  /** Only for a lesson that changes the nodes' configuration. A reset restores that. */
  readonly nodes?: LessonNodes | undefined;
  /** The keys of labels that the learner gives to nodes. A reset removes them. */
  readonly nodeLabels: readonly string[];
  /** The name of the context of a second cluster, which runs while the lesson is open. */
  readonly secondCluster: string | undefined;
  /** The folder `files` is a git repository, terminals open in it, and the cluster has the kind Application. */
  readonly repository: boolean;
  /** Its number in the course's project. All milestones share one namespace, and one folder that no reset empties. */
  readonly milestone?: number | undefined;
  /** A kubectl command that fails in the terminal passes no `request` check. */
  readonly needsSuccess: boolean;
  /** The tab *Objects* draws labels and selectors in place of containers and images. */
  readonly showsLabels?: boolean;
  /** The revision of the course that has brought this lesson. See lessonToContinue. */
  readonly added: number;
  readonly steps: readonly LessonStep[];
  /** Other objects that the lesson can create. A reset deletes them, too. */
  readonly resources: readonly LessonResource[];
}

/** A ReplicationController of an earlier revision, and the kind that takes over its name and pods. */
export interface LessonConversion {
  readonly name: string;
  readonly to: 'ReplicaSet' | 'Deployment';
}

/** What a lesson does on the nodes. */
interface LessonNodes {
  readonly setUp: readonly NodeLine[];
  readonly cleanUp: readonly NodeLine[];
  /** The files and directories that it can create. A reset deletes those that it has created. */
  readonly files?: readonly { readonly ssh: string; readonly path: string }[];
}

/** A line of sh on a node. `run` has to succeed at once, and `until` is repeated until it does. */
export type NodeLine = { readonly ssh: string } & ({ readonly run: string } | { readonly until: string });

/**
 * - predict: choose an answer before it happens. Every answer counts.
 * - read: an explanation. It is done once it is shown.
 * - do, repair: the checks pass.
 * - observe: find a value in the cluster, or the right answer.
 * - explain: write a sentence, then compare.
 * - recap: the end of the lesson.
 */
export type StepType = (typeof stepTypes)[number];

/** All types of steps, in the order in which a lesson uses them. */
export const stepTypes = ['predict', 'read', 'do', 'observe', 'explain', 'repair', 'recap'] as const;

export interface LessonStep {
  readonly id: string;
  readonly type: StepType;
  /** The learner may skip it, together with the optional steps that follow it. */
  readonly isOptional?: true;
  readonly title: string;
  /** Markdown. */
  readonly body: string;
  /** True if the last paragraph of the body is the task. */
  readonly hasTask: boolean;
  /** The pictures that the body shows. */
  readonly figures: readonly LessonPicture[];
  readonly questions: readonly LessonQuestion[];
  /** Values that the learner chooses. Texts, commands and checks contain them as `{{id}}`. */
  readonly asks: readonly LessonAsk[];
  readonly commands: readonly LessonCommand[];
  /** They bring back what the step needs of earlier steps, and what a restart of the lab ends. */
  readonly afterRestart: readonly LessonCommand[];
  /** The fixed ports of the computer that its commands open. See portsOf. */
  readonly ports?: readonly number[];
  /** The ports of the computer that it opens, and that may be any free ones. */
  readonly hostPorts?: readonly HostPort[];
  /** Paths below the lesson's folder. */
  readonly files: readonly string[];
  readonly checks: readonly LessonCheck[];
  /** What has to stay true. While one fails, the learner sees its text, and the step does not pass. */
  readonly invariants: readonly LessonCheck[];
  /** Wrong turns. While one passes, the learner sees its text. */
  readonly mistakes: readonly LessonCheck[];
  /** What the learner may delete on the way, although no command or check says so. */
  readonly deletes?: readonly LessonResource[];
  /** Commands of this or earlier steps. The step may not work if one of them has run more often than shown. */
  readonly assumesOnce?: readonly string[];
  /** The learner's own objects that the texts speak of, from this step on. */
  readonly objects: readonly LessonObject[];
  /** From "where to look" to the whole answer, which is the last one. */
  readonly hints: readonly string[];
  /** Markdown that appears when the step is done. */
  readonly result: string | undefined;
  /** Markdown for the box "Then and now": what older texts say, and what holds today. It follows the result. */
  readonly today: string | undefined;
  /** Side facts. They are folded, and appear when the step is done. */
  readonly notes: readonly LessonNote[];
  /** Its texts without directions for the screen, if they have any. */
  readonly inBook?: StepTexts;
  /** A predict step shows its picture at once, all others with the result. */
  readonly picture: LessonPicture | undefined;
  /** The tab of the graph that opens when the step begins. Undefined: that of the step before. */
  readonly view: StepView | undefined;
  /** The object that stands out in the graph. */
  readonly about: LessonSubject | undefined;
  /** Where its work happens. See layoutOf for the default. */
  readonly layout?: StepPane;
  /** The terminal rows that its output needs. See layoutOf for the default. */
  readonly rows?: number;
  /** `top`: the step is about the first lines of an output, so the terminal scrolls back to them. */
  readonly scroll?: 'top';
  /** The ids of the reasons that Why? may report during this step, such as `image-tag`. */
  readonly problems?: readonly string[];
  /** Those of `problems` that are about a request which the step lets fail, although nothing is broken. */
  readonly provokes?: readonly string[];
  /** The ids of the concepts in concepts.yaml that this step teaches. */
  readonly covers: readonly string[];
  /** An answer in other words. The learner sees it after writing one. */
  readonly compare: string | undefined;
  /** The id of the predict step whose guess this step confirms or refutes. */
  readonly guess: string | undefined;
  /** It causes a problem that the next step is about. No view tells its cause or offers a fix. */
  readonly leavesHiddenCause: boolean;
  /** The step's question is not about a problem, so the graph tells causes and offers fixes. */
  readonly showsCauses: boolean;
  /** The revision of the lesson that has brought this step. 0: it has always been there. */
  readonly added: number;
  /** The manifests that the last hint shows, as paths below the lesson's folder. */
  readonly solution: readonly string[];
  /** What the learner can look at while writing. See examplesOf for the default. */
  readonly examples?: readonly LessonExample[];
}

/** A file as the lesson ships it, or a step that shows code. Without `lessonId`, that is an earlier step of this lesson. */
export type LessonExample =
  { readonly path: string; readonly text: string } | { readonly lessonId?: string; readonly stepId: string };

/** A side fact under a title. Both are Markdown. */
export interface LessonNote {
  readonly title: string;
  readonly body: string;
}

/** The texts of a step that can have directions for the screen. */
export type StepTexts = Pick<LessonStep, 'body' | 'hasTask' | 'hints' | 'result' | 'today' | 'compare' | 'notes'>;

/** The tabs of the graph that a step can open. */
export const stepViews = ['docker', 'apps', 'objects', 'inside', 'request', 'etcd'] as const;
export type StepView = (typeof stepViews)[number];

/** Where a step's work can happen. A reading takes the whole window. */
export const stepPanes = ['reading', 'graph', 'editor', 'terminal'] as const;
export type StepPane = (typeof stepPanes)[number];

/** The id of a LessonObject, or an object by its name. */
export type LessonSubject =
  string | { readonly resource: LessonResource; readonly name: string; readonly namespace: string };

export interface LessonPicture {
  /** Below the lesson's folder: a diagram in YAML, or an SVG file. */
  readonly path: string;
  /** The content of that file. See drawPicture. */
  readonly source: string;
  /** What it shows, for those who can't see it. */
  readonly description: string;
}

export interface LessonQuestion {
  readonly id: string;
  /** Empty if the step's body asks the question. */
  readonly text: string;
  readonly options: readonly LessonOption[];
}

export interface LessonOption {
  readonly id: string;
  readonly text: string;
  readonly isRight: boolean;
  /** The answer to a wrong choice. Empty for the right one. */
  readonly reply: string;
}

/**
 * A live object that texts can name: `{{id}}` stands for its name, `{{id.status.podIP}}` for a value, and a link to
 * `#id` shows it in the graph.
 */
export interface LessonObject {
  readonly id: string;
  readonly resource: LessonResource;
  readonly namespace: string;
  /** new: it appeared after the step had begun. gone: it was there then, and is no longer. */
  readonly which: 'any' | 'new' | 'gone';
  /** CEL that chooses among several objects. It sees one as `object`, and all as `others`. */
  readonly prefer?: string;
  /** Its values stay as they were in its step. Others are read again after a restart. */
  readonly isSnapshot?: boolean;
  /** The paths of the values that the texts contain. */
  readonly paths: readonly string[];
}

export interface LessonAsk {
  readonly id: string;
  readonly text: string;
  /** A regular expression. The whole value has to match it. */
  readonly pattern: string;
  /** A value that is in use, such as `{{old}}`. With it, the step would pass without any work. */
  readonly except?: string | undefined;
  fits(value: string): boolean;
}

export interface LessonCommand {
  readonly run: string;
  /** What the learner sees of a command to type: all of it, a text with a gap, or nothing. */
  readonly shown: string;
  /** True: the panel has a button for it. False: the learner types it, because it is new. */
  readonly hasButton: boolean;
  /** True: the command runs until the learner stops it, so it gets its own terminal. */
  readonly keepsRunning: boolean;
  /** True: it is a line for the program that an earlier command has started. Undefined: see isInputFor. */
  readonly isInput?: boolean;
  /** The step's result describes its output, and so waits until it has run. */
  readonly isQuoted?: true;
  /** Only in `afterRestart`: the command is left out once the learner has typed this line in the step. */
  readonly unless?: string;
  /** It has a `…` for a value that is not known yet, so it must not be run. */
  readonly lacksValue?: boolean;
}

/** Everything that a step asks the cluster. */
export function allChecksOf({ checks, invariants, mistakes }: LessonStep): readonly LessonCheck[] {
  return [...checks, ...invariants, ...mistakes];
}

/** The ports of the computer that these steps declare with an id. */
export const hostPortsOf = ({ steps }: Pick<Lesson, 'steps'>): readonly HostPort[] =>
  steps.flatMap(({ hostPorts = [] }) => hostPorts);

/** True for a broken cluster: only a symptom is told, and the learner finds the way. */
export function isBrokenCluster({ steps }: Lesson): boolean {
  return steps.length === 1 && steps[0]?.type === 'repair';
}
