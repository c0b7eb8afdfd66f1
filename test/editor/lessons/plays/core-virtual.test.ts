// @module-tag core
// @module-tag virtual-time
import { playLessons } from './play-lessons.ts';

await playLessons('core', 'virtual');
