// Makes one fault one problem, and puts each cause before what follows from it.
import { addTo } from '../base/index.ts';
import { type ObjectRef, refKey } from '../kubernetes/api/index.ts';
import { explainsEffect, isNeededName, mayComeFrom } from './causes/properties.ts';
import { causeOf } from './causes/table.ts';
import { isProblem, type Reason } from './reason.ts';

const subjectOf = ({ object, writtenAs = object }: Reason): string | undefined => writtenAs.uid;

/** Joins the reasons of failed requests with the others. Apart from causes, the order stays. */
export function causesFirst<R extends Reason>(found: readonly R[]): readonly R[] {
  const reasons = merged(found);
  const related = new Map<string | undefined, R[]>();
  for (const reason of reasons) {
    const { object, alike = [], affects = [] } = reason;
    for (const uid of new Set([object.uid, subjectOf(reason), ...alike.map((each) => each.uid), ...affects]))
      addTo(related, uid, reason);
  }
  const started = new Set<R>();
  const listed = new Map<R, R>();
  /** Returns true if the reason is a problem, or follows from one. In a circle, the last one reached is the problem. */
  const list = (reason: R): boolean => {
    if (started.has(reason)) return listed.has(reason) && reason.health !== 'none';
    started.add(reason);
    const subject = subjectOf(reason);
    const isPlain = reason.id === 'request-failed';
    const before = reason.cause
      ? related.get(reason.cause.uid)?.filter(({ object }) => object.kind === reason.cause?.kind)
      : related.get(mayComeFrom(reason, 'failed-call') ? subject : '')?.filter((other) => mayExplain(other, isPlain));
    const ofServer = related.get(reason.server ?? '')?.filter(({ advice }) => advice === undefined) ?? [];
    const [cause] = [...ofServer, ...(before ?? [])].filter(list);
    if (isPlain && (cause !== undefined || reason.health === 'none')) return false;
    const follows = cause !== undefined && isProblem(reason) && subjectOf(cause) !== subject;
    listed.set(reason, follows ? { ...reason, cause: cause.object } : reason);
    return reason.health !== 'none' && (reason.cause === undefined || cause !== undefined);
  };
  for (const reason of reasons) list(reason);
  return [...listed.values()];
}

/** A reason, its cause, the cause of that, and so on. */
export function causeChain<R extends Reason>(reason: R, reasonAbout: (ref: ObjectRef) => R | undefined): readonly R[] {
  const chain = new Map([[refKey(reason.object), reason]]);
  for (const { cause } of chain.values()) {
    const next = cause && reasonAbout(cause);
    if (next && !chain.has(refKey(next.object))) chain.set(refKey(next.object), next);
  }
  return [...chain.values()];
}

const mayExplain = ({ affects, advice, id }: Reason, isPlain: boolean): boolean =>
  id !== 'request-left' && (isPlain ? advice !== 'forecast' : affects !== undefined && id !== 'request-failed');

/** Many requests fail for one reason, which its object may have by itself too. */
function merged<R extends Reason>(found: readonly R[]): readonly R[] {
  // A 404 is not recorded, but nginx logs it.
  const failing = new Set(found.filter(({ id }) => id === 'log-repeats').map(subjectOf));
  const reasons = found.map((reason): R | undefined =>
    explainsEffect(reason, 'repeated-error') && reason.health === 'none' && failing.has(subjectOf(reason))
      ? { ...reason, health: 'warning' }
      : reason,
  );
  for (const [index, { affects, id, advice, object }] of found.entries()) {
    const reason = reasons[index];
    if (affects === undefined || reason === undefined) continue;
    const find = (test: (other: Reason) => boolean): number =>
      reasons.findIndex((other, at) => at !== index && other && subjectOf(other) === subjectOf(reason) && test(other));
    // A note that says why the home page is missing takes the place of the failed request.
    const lacksPage = id === 'home-page' || (id === 'request-failed' && reason.health === 'none');
    const at = find((other) => {
      if (lacksPage) return explainsEffect(other, 'missing-page');
      if (advice === undefined && other.advice === undefined) return other.object.kind === object.kind;
      const isOtherName =
        causeOf(reason).class === 'lookup' && other.sentence.values?.[0] !== reason.sentence.values?.[0];
      return other.id === id && !isOtherName;
    });
    const twin = reasons[at];
    if (twin !== undefined) {
      const kept = !lacksPage && twin.health === 'none' && reason.health !== 'none' ? reason : twin;
      const all = new Set([...(twin.affects ?? []), ...(reason.affects ?? [])]);
      reasons[index] = undefined;
      reasons[at] = { ...kept, affects: [...all], ...(lacksPage && kept.health === 'none' && { health: 'warning' }) };
      continue;
    }

    const waiting = find((other) => waitsForName(other, reason));
    const symptom = reasons[waiting];
    if (symptom !== undefined) {
      reasons[index] = undefined;
      reasons[waiting] = inPlaceOf(symptom, reason);
    } else if (advice !== undefined && find((other) => other.advice === undefined && other.health !== 'none') >= 0)
      reasons[index] = { ...reason, health: 'none' };
  }
  return reasons.filter((reason) => reason !== undefined);
}

/** True if a pod fails its probe while its own lookup fails. Advice about the probe would then mislead. */
function waitsForName(symptom: Reason, lookup: Reason): boolean {
  const podsOf = ({ object, alike = [] }: Reason) => [object, ...alike].map(({ uid }) => uid);
  return (
    isNeededName(lookup) &&
    isProblem(symptom) &&
    mayComeFrom(symptom, 'unknown-name') &&
    podsOf(symptom).some((uid) => podsOf(lookup).includes(uid))
  );
}

function inPlaceOf<R extends Reason>({ object, alike, health, sentence, more }: R, lookup: R): R {
  const { advice: _, alike: __, affects: ___, facts = [], ...rest } = lookup;
  return {
    ...rest,
    object,
    ...(alike && { alike }),
    health,
    facts: [sentence, more ?? [], facts].flat(),
  } as unknown as R;
}
