import { fromEveryPanel, type PanelCluster, type PanelInit } from './panel.ts';
import { type MessageOf, oneOf, parseMessage, parseText } from '../../formats/messages/index.ts';

/** The state of the learner's first app. */
export interface WelcomeApp {
  readonly type: 'app';
  /** trouble: the pod does not start, or the app could not be created. */
  readonly state: 'none' | 'starting' | 'running' | 'trouble';
  /** True if the user has no pods in the cluster yet. */
  readonly isClusterEmpty: boolean;
  readonly nodeCount: number;
  /** The nodes of its pods, once the scheduler has chosen them: `node-1, node-2`. */
  readonly nodes?: string;
  /** What is wrong, for the state trouble. */
  readonly message?: string;
}

/** Where a learner who has begun the course goes on. */
export interface WelcomeBack {
  /** Undefined if all lessons are done. */
  readonly lesson: { readonly id: string; readonly title: string; readonly isBegun: boolean } | undefined;
  /** How many reviews are offered beside it. */
  readonly dueCount: number;
}

/** Extension → welcome page. */
export type WelcomeHostMessage =
  | PanelInit
  | PanelCluster
  | WelcomeApp
  /** Comes before `init`. `back` is undefined until the learner has done a step of a lesson. */
  | { readonly type: 'course'; readonly back: WelcomeBack | undefined };

const fromPanel = {
  ...fromEveryPanel,
  /** Apply the first app's manifest. */
  startApp: {},
  /** Show the first app's page in the browser. */
  openApp: {},
  /** Open the graph's tab Inside. */
  showInside: {},
  openManifest: {},
  /** Begin the course. */
  next: {},
  /** Begin the course after the lessons about Docker. */
  skipDocker: {},
  openLesson: { lessonId: parseText },
  review: {},
  openCourse: {},
  setLanguage: { language: oneOf('en', 'ko') },
};

/** Welcome page → extension. */
export type WelcomePanelMessage = MessageOf<typeof fromPanel>;

/** Checks a message from the welcome page. Throws ProtocolError. */
export const parseWelcomePanelMessage = (message: unknown): WelcomePanelMessage => parseMessage(fromPanel, message);
