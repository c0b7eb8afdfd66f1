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
  const shown = 'status' in named ? { ...named, status: translateMessages(named.status, context) } : named;
  await form.describe(out, shown, context);
  const subjects = context.showEvents ? form.subjects(named) : [];
  if (subjects.length > 0)
    writeEvents(out, translateMessages(await eventsOf(subjects, form, context), context), context.nowMs());
  return out.toString();
}

/** A copy of a status or of events, with the hints in their messages translated. */
function translateMessages<Value>(value: Value, context: DescribeContext): Value {
  const { translateServerTexts } = context;
  if (translateServerTexts === undefined || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => translateMessages(item, context)) as Value;
  const isTerminationLog = 'exitCode' in value && !('reason' in value && value.reason === 'StartError');
  const fields = Object.entries(value).map(([key, field]) =>
    typeof field === 'string' && (key === 'message' || key === 'remedy')
      ? [key, translateServerTexts(field, isTerminationLog ? 'program' : 'server')]
      : [key, translateMessages(field, context)],
  );
  return Object.fromEntries(fields);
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
