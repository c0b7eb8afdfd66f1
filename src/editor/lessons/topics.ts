import { parsePlaces } from './place.ts';

/** Which lesson teaches what. The values of all maps are lesson ids. */
export interface Topics {
  readonly kinds: ReadonlyMap<string, string>;
  /** By `field`, `Kind.field` or `parent.field`. */
  readonly fields: ReadonlyMap<string, string>;
  /** Other search words: short names, statuses, commands and synonyms. */
  readonly words: ReadonlyMap<string, string>;
}

/** Reads topics.yaml. Throws LessonError, also for an entry that two lessons claim. */
export function parseTopics(source: string): Topics {
  const file = parsePlaces(source, 'topics.yaml');
  const topics = {
    kinds: new Map<string, string>(),
    fields: new Map<string, string>(),
    words: new Map<string, string>(),
  };
  for (const lessonId of file.keys()) {
    file.at(lessonId).onlyHas(Object.keys(topics));
    for (const [name, lessons] of Object.entries(topics)) {
      const list = file.at(lessonId).at(name);
      for (const entry of list.optionalText()?.split(/,\s*/) ?? []) {
        if (lessons.has(entry)) list.fail(`"${entry}" already belongs to ${lessons.get(entry)}`);
        lessons.set(entry, lessonId);
      }
    }
  }
  return topics;
}

/** All kinds, fields and words of one lesson. */
export function keywordsOf({ kinds, fields, words }: Topics, lessonId: string): readonly string[] {
  const keywords: string[] = [];
  // forEach makes no pair for each entry. The course map calls this for all lessons.
  for (const map of [kinds, fields, words]) map.forEach((id, keyword) => id === lessonId && keywords.push(keyword));
  return keywords;
}

/** The lesson about a field in a manifest of the given kind. The most specific entry wins. */
export function lessonOfField({ fields }: Topics, kind: string, parent: string, field: string): string | undefined {
  return fields.get(`${kind}.${field}`) ?? fields.get(`${parent}.${field}`) ?? fields.get(field);
}
