// @module-tag isolated
import { it } from 'vitest';
import { begunInWindow, finishInWindow } from '../../../releases/begun-in-window.ts';
import { playLessons } from './play-lessons.ts';

const program = await playLessons('core', 'real');

// After the plays, because a stored lab needs the same ports of the computer.
for (const begun of begunInWindow)
  it(`finishes the lesson ${begun.name} that ${begun.release} has begun`, () => finishInWindow(program, begun));
