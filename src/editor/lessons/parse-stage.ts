import { fields } from './lesson-fields.ts';
import { type LessonObject, type LessonSubject, type StepView, stepViews } from './lesson.ts';
import { resourceAt } from './parse-check.ts';
import type { Place } from './place.ts';

/** Reads a step's `view`. Throws LessonError. */
export function parseView(place: Place): StepView | undefined {
  const text = place.optionalText();
  if (text === undefined) return undefined;
  return stepViews.find((view) => view === text) ?? place.fail(`"${text}" is not one of ${stepViews.join(', ')}`);
}

/** Reads a step's `about`. known: the objects of this step and of those before it. Throws LessonError. */
export function parseSubject(
  place: Place,
  namespace: string,
  known: readonly LessonObject[],
): LessonSubject | undefined {
  if (place.value === undefined) return undefined;
  if (typeof place.value !== 'string') {
    place.onlyHas(fields.about);
    return parseNamed(place.at('object'), place.at('namespace').optionalText() ?? namespace);
  }
  const text = place.text();
  if (text.includes('/')) return parseNamed(place, namespace);
  if (known.some(({ id }) => id === text)) return text;
  return place.fail(`"${text}" is neither an id in "objects" of this or an earlier step, nor like "services/web"`);
}

function parseNamed(place: Place, namespace: string): LessonSubject {
  const resource = resourceAt(place);
  const name = resource.name ?? place.fail(`"${place.text()}" has to name one object, like "services/web"`);
  if (resource.resource === 'packettraces') place.fail('a PacketTrace has to stand in "objects". Write its id here');
  return { resource, name, namespace };
}
