import { apiVersionOf, type Event, type KubernetesObject, type ResourceRef } from '../../../kubernetes/api/index.ts';
import type { DescribeContext } from './context.ts';
import { Description } from './description-writer.ts';
import { type EventSubject, readEvents, writeEvents } from './events.ts';
import { formOf, type KindForm } from './kinds.ts';

/**
 * The text of `kubectl describe` for an object, byte for byte. Rejects with StatusError if the server refuses a list
 * that this kind needs. Kubernetes: kubectl/pkg/describe.
 */
export async function describeObject(
  object: KubernetesObject,
  resource: ResourceRef<KubernetesObject>,
  context: DescribeContext,
): Promise<string> {
  const { group, version, kind } = resource;
  // The items of lists have no apiVersion and kind.
  const named = { ...object, apiVersion: object.apiVersion ?? apiVersionOf({ group, version }), kind };
  const form = formOf(group, kind);
  const out = new Description(context.timeZone);
  await form.describe(out, named, context);
  const subjects = context.showEvents ? form.subjects(named) : [];
  if (subjects.length > 0) writeEvents(out, await eventsOf(subjects, form, context), context.nowMs());
  return out.toString();
}

/** Reads the object's events. If they can't be read, returns none, or throws if the kind needs them. */
async function eventsOf(
  subjects: readonly EventSubject[],
  { needsEvents }: KindForm,
  context: DescribeContext,
): Promise<readonly Event[]> {
  const parts: Event[] = [];
  for (const subject of subjects) {
    const events = readEvents(context, subject);
    parts.push(...(await (needsEvents ? events : events.catch(() => []))));
  }
  return parts;
}
