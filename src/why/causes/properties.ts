import type { Reason } from '../reason.ts';
import type { Effect, LessonStepId, Origin } from './cause.ts';
import { causeOf } from './table.ts';

/** The lesson and step that explain a reason. */
export function lessonOf(reason: Reason): LessonStepId | undefined {
  if (reason.isIntended) return undefined;
  const { lesson, lessonByKind } = causeOf(reason);
  return lessonByKind?.[reason.object.kind] ?? lesson;
}

/** True if a reason's row says that this origin may lie behind it. */
export const mayComeFrom = (reason: Pick<Reason, 'id'>, origin: Origin): boolean =>
  causeOf(reason).mayComeFrom?.includes(origin) === true;

/** True if a reason's row says that it explains this failure. */
export const explainsEffect = (reason: Pick<Reason, 'id'>, effect: Effect): boolean =>
  causeOf(reason).explains?.includes(effect) === true;

/** True for the note about a placeholder that harms nobody. */
export const isPlaceholderNote = (reason: Reason): boolean =>
  causeOf(reason).class === 'placeholder' && reason.health === 'none';

/** True if a pod needs a name that does not resolve, and no pod that is on its way will get that name. */
export const isNeededName = (reason: Reason): boolean =>
  causeOf(reason).class === 'lookup' && reason.health !== 'none' && reason.server === undefined;

/** True if waiting does not end a problem. A server that rejects its probe with a 4xx has finished its start. */
export function isPermanent(reason: Reason): boolean {
  const { health, advice, proof } = reason;
  if (health === 'none' || advice !== undefined) return false;
  return (
    !mayComeFrom(reason, 'slow-start') ||
    /statuscode: 40[0-5]/.test(proof?.parts.map(({ text }) => text).join('') ?? '')
  );
}
