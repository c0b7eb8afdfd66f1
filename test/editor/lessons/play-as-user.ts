/** play-as-user.ts NODE LESSON: plays a lesson as the owner of its folder, with the lab, the terminal and the editor's part. */
import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { playLesson } from '../../../scripts/lesson/play-lesson.ts';
import { buildProgram } from '../../support/program.ts';

const [nodePath = '', lesson = ''] = process.argv.slice(2);
// Root gives up its rights only after the imports, because the user may not be allowed to read the checkout.
if (process.getuid?.() === 0) {
  const { uid, gid } = statSync(lesson);
  process.setgroups?.([]);
  process.setgid?.(gid);
  process.setuid?.(uid);
}
assert.notEqual(process.getuid?.(), 0);
process.execPath = nodePath;
await playLesson(lesson, { program: await buildProgram(), time: 'real' });
console.log('finished');
process.exit(0);
