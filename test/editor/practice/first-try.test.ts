import { expect, it } from 'vitest';
import { formatExamCode } from '../../../src/editor/practice/index.ts';
import { mergeRecords, noRecord, parseRecord, withExam } from '../../../src/editor/practice/record.ts';

it('keeps the first result of an exam code beside the last ten, also when stored or merged', () => {
  const code = formatExamCode({ tasks: [1], minutes: 45, seed: 7 });
  let record = noRecord;
  for (let at = 0; at < 15; at++)
    record = withExam(record, { code: at % 2 === 1 ? code : undefined, startedAtMs: at, tasks: [] }, [], at);
  for (const { exams } of [record, parseRecord(record), mergeRecords(record, record)])
    expect(exams.map(({ startedAtMs }) => startedAtMs)).toEqual([1, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14]);
});
