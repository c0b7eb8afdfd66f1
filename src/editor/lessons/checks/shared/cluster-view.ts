import {
  type Event,
  type KubernetesObject,
  parseLabelSelector,
  type Pod,
  type RequestTrace,
} from '../../../../kubernetes/api/index.ts';
import type { BaseCheck, LessonKind, LessonResource } from '../../lesson-check.ts';
import { matchText, slot } from '../../match-command.ts';
import type { Project } from '../../project.ts';
import { findBuiltinKind } from './kind-names.ts';

/** What checks can ask about the cluster. All answers are known already, so that checks send no requests. */
export interface ClusterView {
  /** All known objects of a resource in a namespace. */
  list(resource: LessonKind, namespace: string): readonly KubernetesObject[];
  /** What the API server calls a kind, and whether it has namespaces. */
  refOf?(kind: LessonKind): { readonly kind: string; readonly namespaced: boolean } | undefined;
  /** True if the objects of a kind could not be read yet, because the API server is down. */
  lacksObjects?(kind: LessonKind): boolean;
  /** The lines of a pod's log that have been read so far. */
  logLines(podUid: string): readonly string[];
  /** True if a pod has started, but every read of its log has failed. */
  isLogUnreadable?(podUid: string): boolean;
  /** The latest requests to the API server that a check asks for, oldest first. */
  requests(checkId: string): readonly RequestTrace[];
  /** See Lesson. */
  readonly needsSuccess?: boolean;
  /** See ExitCodeTracker. */
  awaitedCommand?(check: BaseCheck, requestKeys: readonly string[]): string | undefined;
  /** What was answered to the question of a check: a page, a number of series, or `yes` and `no`. */
  answer(checkId: string): string | undefined;
  /** The saved text of a file of the lesson. See LessonReach. */
  fileText?(path: string): string | undefined;
  readonly project?: Pick<Project, 'state'> | undefined;
  /** True if a container or Service of this lab has a port of the computer. Undefined unless it is a HostPort's. */
  isOwnPort?(port: number): boolean | undefined;
  /** What the learner has written for a check. */
  written(checkId: string): string | undefined;
}

/** How checks reach what no watch of an object shows. */
export interface LessonReach {
  /** Reads a pod's log from a time on, with the time before each line. Rejects if there is none yet. */
  readLog(namespace: string, pod: string, sinceTime: string | undefined, container: string): Promise<string>;
  /**
   * The saved text of a file in the learner's folder, or undefined. It is not awaited: with an older text, a build
   * that follows a save would seem to have come first.
   */
  readFile?(path: string): string | undefined;
  /** Reads a page from this machine. Rejects if nothing answers. */
  readPage(url: string): Promise<string>;
  /** True if a program could have this port of the computer for itself now. Never rejects. */
  isPortFree(port: number): Promise<boolean>;
  /** Asks the Prometheus of a namespace how many series a query finds now. Rejects if it does not answer. */
  countSeries(namespace: string, query: string): Promise<number>;
  /** Runs a command in a pod. Resolves with its output. Rejects if it fails. */
  runInPod(namespace: string, pod: string, command: readonly string[], container?: string): Promise<string>;
  /** The same for a line of sh on a node, which is ended after this time. It needs no API server. */
  runOnNode?(node: string, line: string, secondsMax: number): Promise<string>;
}

export const podKind = { group: '', resource: 'pods' } as const;
export const eventKind = { group: '', resource: 'events' } as const;

/** Selects the pods with a label. */
export const podsWith = (labelSelector: string): LessonResource => ({ ...podKind, name: undefined, labelSelector });

/** Selects one object of the core group. */
export const coreObject = (resource: string, name: string): LessonResource => ({
  group: '',
  resource,
  name,
  labelSelector: undefined,
});

/** The pods with a label. */
export function podsOf(view: ClusterView, namespace: string, labelSelector: string): readonly Pod[] {
  return selected(view.list(podKind, namespace) as readonly Pod[], labelSelector);
}

/** The objects that a lesson means by a resource with a name or a label. */
export function objectsOf(
  view: Pick<ClusterView, 'list'>,
  resource: LessonResource,
  namespace: string,
): readonly KubernetesObject[] {
  const all = view.list(resource, namespace);
  if (resource.name === undefined) return selected(all, resource.labelSelector ?? '');
  const named = all.find(({ metadata }) => metadata.name === resource.name);
  return named === undefined ? [] : [named];
}

/** The events about an object, oldest first. about: see EventCheck. */
export function eventsAbout(view: ClusterView, namespace: string, about: string | undefined): readonly Event[] {
  const events = view.list(eventKind, namespace) as readonly Event[];
  return events
    .filter((event) => about === undefined || isAbout(event, about))
    .toSorted((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion));
}

/** An event that happens again has another key. */
export const eventKey = ({ metadata }: KubernetesObject): string => `${metadata.uid}/${metadata.resourceVersion}`;

function isAbout({ involvedObject: { kind = '', name = '' } }: Event, about: string): boolean {
  const [resource = '', wanted = ''] = about.split('/');
  const isWanted = wanted.endsWith('-') ? name.startsWith(wanted) : name === wanted;
  return isWanted && (`${kind.toLowerCase()}s` === resource || findBuiltinKind(resource)?.kind === kind);
}

function selected<T extends KubernetesObject>(objects: readonly T[], labelSelector: string): readonly T[] {
  if (labelSelector.includes('…')) return []; // it has a value that the learner has not chosen yet
  const selector = parseLabelSelector(labelSelector);
  return objects.filter((object) => selector.matches(object.metadata.labels));
}

/** The value at a path such as spec.template.spec.containers.0.image. A dot within a key is written `\.`. */
export function valueAt(object: object, path: string): unknown {
  let value: unknown = object;
  for (const key of path.split(/(?<!\\)\./).map((part) => part.replaceAll('\\.', '.'))) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return undefined;
    value = (value as Record<string, unknown>)[key];
  }
  return value;
}

/** Reads the values that the cluster has in place of a check's `slot`. */
export type SlotReader = (view: ClusterView) => readonly (string | undefined)[];

/** Reads a slot in a resource's name from the names of all objects, oldest first. Undefined if the name has none. */
export function nameReader(resource: LessonResource, namespace: string): SlotReader | undefined {
  const { name = '' } = resource;
  if (!name.includes(slot)) return undefined;
  return (view) =>
    view
      .list(resource, namespace)
      .toSorted((a, b) => Date.parse(a.metadata.creationTimestamp) - Date.parse(b.metadata.creationTimestamp))
      .map(({ metadata }) => matchText(name, metadata.name));
}
