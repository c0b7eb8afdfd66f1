import { apiVersionOf, type ObjectRef } from '../../../../kubernetes/api/index.ts';
import {
  checkKindOf,
  type FoundObject,
  layoutOf,
  type LessonCheck,
  type LessonState,
  type LessonSubject,
  targetOf,
} from '../../../lessons/index.ts';
import type { GraphPoint, LessonStepView } from '../../../protocol/index.ts';
import { type Discovery, findResource } from '../../cluster/connection/discovery.ts';

/** The lesson speaks of nothing in the graph. */
export const pointNowhere: GraphPoint = { type: 'point', marks: [], apps: [] };

/** A link in a text to an object of the lesson, such as `[①](#old)` or `[kubia](#controller)`. */
const objectLink = /\[([^\]]+)\]\(#([a-z]+)\)/g;
const firstDigit = '①'.charCodeAt(0);

/**
 * What the graph should show for the texts that the learner sees: everything that carries a number, and what the learner
 * points at (`object`). refOf returns undefined for an object that is not there yet.
 */
export function pointAt(
  step: LessonStepView,
  namespace: string,
  object: string | undefined,
  refOf: (object: string) => ObjectRef | undefined,
): GraphPoint {
  const marks = new Map<number, ObjectRef>();
  const apps = new Map<string, ObjectRef>();
  let lit: number | undefined;
  for (const [, text = '', id = ''] of JSON.stringify(step).matchAll(objectLink)) {
    const ref = refOf(id);
    if (ref === undefined) continue;
    const number = text.charCodeAt(0) - firstDigit + 1;
    const isNumber = number >= 1 && number <= 9;
    if (isNumber) marks.set(number, ref);
    if (id !== object) continue;
    if (isNumber) lit = number;
    else apps.set(id, ref);
  }
  return {
    type: 'point',
    marks: [...marks].map(([number, ref]) => ({ number, ref })),
    apps: [...apps.values()],
    ...(lit === undefined ? {} : { lit }),
    namespace,
  };
}

/**
 * The tab of the shown step, and the object that it is about. While the learner points at an object in the text
 * (`pointed`), that one takes its place.
 */
export function stageOf(
  { lesson, step, progress }: Pick<LessonState, 'lesson' | 'step' | 'progress'>,
  pointed: string | undefined,
  discovery: Pick<Discovery, 'resources'> | undefined,
): Pick<GraphPoint, 'tab' | 'about' | 'packet'> {
  const sofar = lesson.steps.slice(0, lesson.steps.findIndex(({ id }) => id === step.id) + 1);
  const view = sofar.findLast((each) => each.view !== undefined)?.view ?? 'apps';
  const namesViews = lesson.steps.some((each) => each.view !== undefined);
  // A reading hides the graph, and leaves it on the tab that the learner has chosen.
  const turnStep = sofar.findLast((each) => each.view !== undefined || layoutOf(lesson, each.id).pane !== 'reading');
  const tab = { view, turn: namesViews ? `${lesson.id}/${(turnStep ?? step).id}` : lesson.id };
  const refOf = (subject: LessonSubject) =>
    typeof subject === 'string' ? refOfFound(progress.found[subject], discovery) : refOfNamed(subject, discovery);
  const own = step.about === undefined ? undefined : refOf(step.about);
  const isPacket = own?.kind === 'PacketTrace';
  const about = (pointed === undefined ? undefined : refOf(pointed)) ?? (isPacket ? undefined : own);
  return { tab, ...(about && { about }), ...(isPacket && { packet: own }) };
}

function refOfNamed(
  { resource, name, namespace }: Exclude<LessonSubject, string>,
  discovery: Pick<Discovery, 'resources'> | undefined,
): ObjectRef | undefined {
  const served = discovery && findResource(discovery, resource);
  if (served === undefined) return undefined;
  return { apiVersion: apiVersionOf(served), kind: served.kind, ...(served.namespaced && { namespace }), name };
}

/** The objects that checks name. Those that they find by a label are left out, and so are those of a second cluster. */
export function checkedObjects(
  checks: readonly LessonCheck[],
  discovery: Pick<Discovery, 'resources'> | undefined,
): readonly ObjectRef[] {
  return checks.flatMap((check) => {
    const target = checkKindOf(check).isPointedAt && targetOf(check);
    if (target === undefined) return [];
    const { name, inSecondCluster } = target;
    const served = discovery && findResource(discovery, target);
    if (name === undefined || served === undefined || inSecondCluster === true) return [];
    return { apiVersion: apiVersionOf(served), kind: served.kind, namespace: check.namespace, name };
  });
}

/** The object in the form that the graph knows. undefined if it was not found, or the server does not have its kind. */
export function refOfFound(
  found: FoundObject | undefined,
  discovery: Pick<Discovery, 'resources'> | undefined,
): ObjectRef | undefined {
  const served = discovery && found && findResource(discovery, found);
  if (found === undefined || served === undefined) return undefined;
  const { namespace, name, uid } = found;
  return {
    apiVersion: apiVersionOf(served),
    kind: served.kind,
    ...(namespace === undefined ? {} : { namespace }),
    name,
    uid,
  };
}
