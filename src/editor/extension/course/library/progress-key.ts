/** Begins the key of each lesson's progress in the global state. */
export const progressKeyPrefix = 'lesson.';
