import { describe, expect, it } from 'vitest';
import { formatLessonsFile, parseLessonsFile } from '../../../src/editor/lessons/index.ts';

const file = (folder: string, path: string, content = Buffer.from('가')) => ({ folder, path, content });

describe('the file of a site’s lessons', () => {
  it('keeps texts and other bytes', () => {
    const files = [file('week-1', 'ko.md'), file('week-1', 'files/a.bin', Buffer.from([0xff, 0]))];
    expect(parseLessonsFile(formatLessonsFile(files))).toEqual({ type: 'files', files });
  });

  it.each([
    ['..', 'lesson.yaml', '..'],
    ['a/b', 'lesson.yaml', 'a/b'],
    ['a', '../../dist/lessons/helm/ko.md', '../../dist/lessons/helm/ko.md'],
    ['a', '/home/learner/x', '/home/learner/x'],
  ])('refuses the lesson %s with the file %s', (folder, name, path) => {
    expect(parseLessonsFile(formatLessonsFile([file(folder, name)]))).toEqual({ type: 'refusedPath', path });
  });

  it.each([
    ['', 'damaged'],
    ['null', 'damaged'],
    ['{"formatVersion":1,"files":[]}', 'damaged'],
    [formatLessonsFile([file('a', 'ko.md')]).slice(0, -9), 'damaged'],
    ['{"format":"drydock-lessons","formatVersion":2}', 'newer'],
  ])('calls %j %s', (text, type) => expect(parseLessonsFile(text)).toEqual({ type }));
});
