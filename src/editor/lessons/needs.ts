/** The programs that not every Drydock can run, by their id in `needs` of lesson.yaml. */
const lessonNeedNames = { git: 'Git', python: 'Python', postgresql: 'PostgreSQL', npm: 'npm' } as const;

export type LessonNeed = keyof typeof lessonNeedNames;

/** The ids that `needs` of lesson.yaml takes. */
export const lessonNeeds = Object.keys(lessonNeedNames) as readonly LessonNeed[];

/** The names of the programs that a lesson needs, and that are not among the available ones. */
export function missingNeedsOf(
  { needs = [] }: { readonly needs?: readonly LessonNeed[] },
  available: readonly string[],
): readonly string[] {
  return needs.filter((need) => !available.includes(need)).map((need) => lessonNeedNames[need]);
}
