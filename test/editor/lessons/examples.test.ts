import { expect, it } from 'vitest';
import { examplesOf, readLesson } from '../../../src/editor/lessons/index.ts';

async function examplesWith(examples: readonly string[] | undefined): Promise<readonly object[]> {
  const checks = [{ id: 'a', object: 'pods/a' }];
  const steps = [
    { id: 'idea', type: 'read' },
    { id: 'write', type: 'do', solution: ['solutions/a.yaml'], checks, examples },
  ];
  const files = new Map([
    ['lesson.yaml', JSON.stringify({ id: 'a', steps })],
    [
      'en.md',
      '# A\n\nA.\n\n## idea: Idea\n\nSee:\n\n```yaml\nkind: Pod\n```\n\n## write: Write\n\nA.\n\n- check a: A\n',
    ],
    ['files/job.yaml', 'kind: Job\n'],
    ['solutions/a.yaml', 'kind: Secret\n'],
  ]);
  const lesson = await readLesson(
    { name: 'a', paths: [...files.keys()], read: async (path) => files.get(path) ?? '' },
    'en',
  );
  return lesson.steps.flatMap((step) => examplesOf(lesson, step, [lesson]));
}

const ofStep = { title: 'Idea', body: '```yaml\nkind: Pod\n```' };
const ofFile = { title: 'job.yaml', body: '~~~~yaml\nkind: Job\n~~~~' };

it.each([
  [undefined, [ofStep]],
  [[], []],
  [
    ['files/job.yaml', 'idea'],
    [ofFile, ofStep],
  ],
  [['lesson:a/idea', 'lesson:unknown/idea'], [ofStep]],
  [['lesson:a/write'], []],
])('a step with the examples %j shows their code', async (declared, shown) => {
  expect(await examplesWith(declared)).toEqual(shown);
});

it('rejects an example that is no earlier step and no file', async () => {
  await expect(examplesWith(['write'])).rejects.toThrow('"write" is neither an earlier step');
});
