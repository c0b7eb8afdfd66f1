export { readBookLesson } from './book-lesson.ts';
export { findPassage } from './find-passage.ts';
export { arrangeHandbook } from './handbook.ts';
export { passageText, plain, toSearchPassages } from './passage-text.ts';
export { commandsInBook, toPassages } from './passages.ts';
export {
  lineSigns,
  type RecordedCommand,
  type RecordedLine,
  type Recording,
  readRecording,
  recordingFile,
  recordingHeader,
} from './recording.ts';
