/*
 * A test states the facts of a reason in its own source, where UPDATE=1 can't change them. The wording is in the
 * file's golden file in __snapshots__, which UPDATE=1 rewrites.
 */
import { expect } from 'vitest';
import { blamedFieldOf, type CauseId, type Fix, type Health, type Reason } from '../../src/why/index.ts';
import { kindAndName, tell } from './clinic.ts';

/** What a reason claims, without its wording. */
export interface CauseFacts {
  readonly id: CauseId;
  readonly health: Health;
  /** Such as `Pod web-…`. */
  readonly object: string;
  /** Where the manifest opens, or else the blamed field. One of another object is `Deployment web: spec.replicas`. */
  readonly field?: string;
  /** What each button does, apart from those that only open something. */
  readonly fixes?: readonly object[];
}

/** Checks the facts of a reason, and then its wording. */
export function expectCause(reason: Reason | undefined, facts: CauseFacts, wording = reason && tell(reason)): void {
  expect(reason && factsOf(reason)).toStrictEqual(facts);
  expect(wording).toMatchSnapshot();
}

/** Checks the facts of all reasons in their order, and then their wording. */
export function expectCauses(
  reasons: readonly Reason[],
  facts: readonly CauseFacts[],
  wording: string = reasons.map(tell).join('\n'),
): void {
  expect(reasons.map(factsOf)).toStrictEqual(facts);
  expect(wording).toMatchSnapshot();
}

/** Waits until a clinic or a terminal has a reason with the id of the facts. Checks it, and returns it. */
export async function awaitCause(
  cluster: { reason(id: string, limitMs?: number): Promise<Reason> },
  facts: CauseFacts,
  limitMs?: number,
): Promise<Reason> {
  const reason = await cluster.reason(facts.id, limitMs);
  expectCause(reason, facts);
  return reason;
}

/** The facts of a reason, for a test that compares several lists at once. */
export function factsOf(reason: Reason): CauseFacts {
  const object = kindAndName(reason.object);
  const field = describeField(reason)?.replace(`${object}: `, '');
  const fixes = reason.fixes.filter(({ kind }) => kind !== 'open').map(effectOf);
  return { id: reason.id, health: reason.health, object, ...(field && { field }), ...(fixes.length > 0 && { fixes }) };
}

function describeField(reason: Reason): string | undefined {
  const opened = reason.fixes.find((fix) => fix.kind === 'open' && fix.what === 'manifest');
  const place = opened?.kind === 'open' ? opened : blamedFieldOf(reason);
  return place && [kindAndName(place.object), place.field?.join('.')].filter(Boolean).join(': ');
}

function effectOf(fix: Fix): object {
  const { title: _, kind, ...details } = fix;
  if (fix.kind === 'create') return { create: fix.manifest };
  if (fix.kind !== 'change') return { kind, ...details, ...('object' in fix && { object: kindAndName(fix.object) }) };
  const set = Object.fromEntries(fix.changes.map(({ path, value }) => [path.join('.'), value]));
  return { change: kindAndName(fix.object), set, ...(fix.restart && { restart: kindAndName(fix.restart) }) };
}
