import { controllerOf, isSystemNamespace, type ObjectRef } from '../kubernetes/api/index.ts';
import { findDifferences, objectPortabilityRules } from '../kubernetes/portability/index.ts';
import { sourceOf } from './pod-source.ts';
import { type HealthView, refOf, viewedResources } from './viewed-objects.ts';

/** A place where the lab may hide what a real cluster would do. */
export interface DifferenceNote {
  /** The first object that has it. For a pod, what a person has written. */
  readonly object: ObjectRef;
  /** A server text. */
  readonly text: string;
}

const checkedKinds = [
  'CronJob',
  'DaemonSet',
  'Deployment',
  'HorizontalPodAutoscaler',
  'Ingress',
  'Job',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'Pod',
  'Service',
  'StatefulSet',
] as const;

/** The differences of the user's objects, each once. `isChosen` gets the objects, and what people have written for pods. */
export function differenceNotes(view: HealthView, isChosen: (object: ObjectRef) => boolean): readonly DifferenceNote[] {
  if (view.isOtherCluster) return [];
  const objectsByText = new Map<string, ObjectRef>();
  const add = (object: ObjectRef, text = ''): void => {
    if (!objectsByText.has(text) && !isSystemNamespace(object.namespace)) objectsByText.set(text, object);
  };

  for (const kind of checkedKinds)
    for (const object of view.list(kind) ?? []) {
      const ref = refOf(object, kind);
      if (controllerOf(object) !== undefined || !isChosen(ref)) continue;
      const found = findDifferences(objectPortabilityRules, viewedResources[kind], object, view);
      for (const { text } of found.filter((each) => each.class === 'note')) add(ref, text);
    }

  for (const pod of view.list('Pod') ?? []) {
    const events = view.differencesOf(pod);
    if (events.length === 0 || pod.metadata.deletionTimestamp !== undefined) continue;
    const own = refOf(pod, 'Pod');
    const written = sourceOf(pod, view)?.ref ?? own;
    if (isChosen(own) || isChosen(written)) for (const { message } of events) add(written, message);
  }
  return Array.from(objectsByText, ([text, object]) => ({ object, text }));
}
