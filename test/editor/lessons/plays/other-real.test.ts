// @module-tag isolated
import { playLessons } from './play-lessons.ts';

await playLessons('other', 'real');
