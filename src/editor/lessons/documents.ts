import { parsePlaces, type Place } from './place.ts';

/** A study document that the course follows, or the part of one below a heading. */
export interface DocumentSection {
  readonly title: string;
  /** What it says before its first subsection: a short description by concept id. Steps list the ids in `covers`. */
  readonly concepts: ReadonlyMap<string, string>;
  readonly sections: readonly DocumentSection[];
}

/** Reads concepts.yaml, with the headings in one language. Throws LessonError. */
export function parseDocuments(source: string, language: 'en' | 'ko'): readonly DocumentSection[] {
  const sectionAt = (place: Place): DocumentSection => {
    place.onlyHas(['title', 'en', 'concepts', 'sections']);
    const concepts = place.at('concepts');
    return {
      title: place.at(language === 'en' && place.has('en') ? 'en' : 'title').text(),
      concepts: new Map(concepts.keys().map((id) => [id, concepts.at(id).text()])),
      sections: place.at('sections').map(sectionAt),
    };
  };
  return parsePlaces(source, 'concepts.yaml').at('documents').map(sectionAt);
}
