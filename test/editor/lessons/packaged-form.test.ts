import { expect, it } from 'vitest';
import { lessonsFolder, readLessons } from '../../../scripts/lesson/course.ts';
import { parsePlaces, readLesson } from '../../../src/editor/lessons/index.ts';
import { decodeTextFile } from '../../../src/formats/index.ts';
import { openTextFolder } from '../../../src/platform/real/index.ts';

it('reads each lesson the same from the JSON that the build makes of its lesson.yaml', async () => {
  const lessons = await readLessons('en');
  expect(lessons.length).toBeGreaterThan(50);
  const differing: string[] = [];
  for (const { id } of lessons) {
    const folder = await openTextFolder(`${lessonsFolder}/${id}`, decodeTextFile);
    const json = JSON.stringify(parsePlaces(await folder.read('lesson.yaml')).value);
    const packaged = { ...folder, read: async (name: string) => (name === 'lesson.yaml' ? json : folder.read(name)) };
    const [source, built] = await Promise.all([readLesson(folder, 'en'), readLesson(packaged, 'en')]);
    if (JSON.stringify(source) !== JSON.stringify(built)) differing.push(id);
  }
  expect(differing).toEqual([]);
});
