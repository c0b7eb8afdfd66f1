/** A lesson, or one of its passages. */
export interface PassageLink {
  readonly lessonId: string;
  readonly step: string | undefined;
}

/** Reads the target of a link, such as `lesson:helm` or `lesson:debugging/events`. Undefined for any other target. */
export function parsePassageLink(target: string): PassageLink | undefined {
  const [, lessonId, step] = /^lesson:((?:teacher\.)?[a-z0-9-]+)(?:\/([a-z0-9-]+))?$/.exec(target) ?? [];
  return lessonId === undefined ? undefined : { lessonId, step };
}
