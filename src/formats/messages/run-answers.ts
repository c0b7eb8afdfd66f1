import { listOf } from '../../base/index.ts';
import { parseFields, parseText } from './parse.ts';

/** What the user has answered to a question of a run. */
export interface RunAnswer {
  /** The computer's path of the project. */
  readonly folder: string;
  /** Names the question, such as `sources`. */
  readonly topic: string;
  /** JSON that only the asker reads. */
  readonly value: unknown;
}

/** On the lab's HTTPS port. GET answers with a list of RunAnswer. POST takes such a list, which replaces older answers. */
export const runAnswersPath = '/lab.drydock.dev/run-answers';

/** Throws ProtocolError. */
export function parseRunAnswers(list: unknown): readonly RunAnswer[] {
  return listOf(list)
    .map(parseFields)
    .map((fields) => ({
      folder: parseText(fields, 'folder'),
      topic: parseText(fields, 'topic'),
      value: fields['value'],
    }));
}
