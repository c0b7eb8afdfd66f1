import { parsePlaces, type Place } from './place.ts';

/** The order of all lessons, and what is said about those that do not exist yet. */
export interface Course {
  /** The chapters, one for each document that the course follows. */
  readonly chapters: readonly CourseGroup[];
  /** The recommended order, in parts. */
  readonly path: readonly CourseGroup[];
  /** The ids of the lessons that a beginner needs, in the order of the path. */
  readonly core: readonly string[];
  /** The ids of the lessons that one who knows Docker can skip. */
  readonly docker: readonly string[];
  /** For each lesson that can be taken in several variants: those variants. Path and chapters list only one of them. */
  readonly variants: readonly (readonly Variant[])[];
  /** The earlier lessons whose ideas a lesson uses without explaining them. All are usual variants. */
  readonly buildsOn: ReadonlyMap<string, readonly string[]>;
  /** The question that each lesson's recap repeats, as `lesson/question`. Both lessons are usual variants. */
  readonly recalls: ReadonlyMap<string, string>;
  /** Lessons that do not exist yet, by id. */
  readonly coming: ReadonlyMap<string, ComingLesson>;
}

export interface Variant {
  /** The id of its lesson. */
  readonly id: string;
  /** What its button says, in every language. */
  readonly name: string;
}

export interface Explanation {
  readonly lesson: string;
  /** The id of a step. Undefined: the whole lesson. */
  readonly step?: string | undefined;
}

export interface CourseGroup {
  readonly title: string;
  /** The ids of its lessons. */
  readonly lessons: readonly string[];
}

export interface ComingLesson {
  readonly title: string;
  /** What the cluster still lacks. */
  readonly needs: string;
  /** The ids of the concepts in concepts.yaml that it will teach. */
  readonly covers: readonly string[];
}

/** Reads course.yaml in one language. Throws LessonError, which says where the mistake is. */
export function parseCourse(source: string, language: 'en' | 'ko'): Course {
  const course = parsePlaces(source, 'course.yaml');
  course.onlyHas(['chapters', 'path', 'core', 'docker', 'ways', 'buildsOn', 'recalls', 'coming']);
  const textAt = (place: Place) => {
    place.onlyHas(['en', 'ko']);
    return place.at(language).text();
  };
  const groupsAt = (place: Place) =>
    place.map((group): CourseGroup => {
      group.onlyHas(['title', 'lessons']);
      return { title: textAt(group.at('title')), lessons: group.at('lessons').texts() };
    });
  const comingAt = (lesson: Place): ComingLesson => {
    lesson.onlyHas(['title', 'needs', 'covers']);
    return {
      title: textAt(lesson.at('title')),
      needs: textAt(lesson.at('needs')),
      covers: lesson.at('covers').texts(),
    };
  };
  const coming = course.at('coming');
  const buildsOn = course.at('buildsOn');
  const recalls = course.at('recalls');
  return {
    chapters: groupsAt(course.at('chapters')),
    path: groupsAt(course.at('path')),
    core: course.at('core').texts(),
    docker: course.at('docker').texts(),
    variants: course.at('ways').map((variants) => variants.keys().map((id) => ({ id, name: variants.at(id).text() }))),
    buildsOn: new Map(buildsOn.keys().map((id) => [id, buildsOn.at(id).texts()])),
    recalls: new Map(recalls.keys().map((id) => [id, recalls.at(id).text()])),
    coming: new Map(coming.keys().map((id) => [id, comingAt(coming.at(id))])),
  };
}

/** All lessons in the recommended order. The variants of a lesson follow each other. */
export function inPathOrder<T extends { readonly id: string }>(course: Course, lessons: readonly T[]): readonly T[] {
  const withVariants = (id: string) =>
    course.variants.find(([usual]) => usual?.id === id)?.map((variant) => variant.id) ?? id;
  const order = course.path.flatMap((part) => part.lessons).flatMap(withVariants);
  const place = ({ id }: T) => (order.includes(id) ? order.indexOf(id) : order.length);
  return lessons.toSorted((a, b) => place(a) - place(b));
}
