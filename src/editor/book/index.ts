export { readBookLesson } from './book-lesson.ts';
export { findPassage } from './find-passage.ts';
export { arrangeHandbook } from './handbook.ts';
export { passageText, plain, toSearchPassages } from './passage-text.ts';
export { toPassages } from './passages.ts';
