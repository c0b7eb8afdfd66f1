import { decodeText, encodeText, fieldsOf, listOf } from '../../base/index.ts';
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

/** In the lab's folder. Only the lab writes it. */
export const runAnswersFile = 'run-answers.json';
const formatVersion = 1;

/** The content of `runAnswersFile`. */
export const encodeStoredAnswers = (answers: readonly RunAnswer[]): Uint8Array =>
  encodeText(JSON.stringify({ formatVersion, answers }));

/** Reads the content of `runAnswersFile`. */
export function parseStoredAnswers(bytes: Uint8Array): readonly RunAnswer[] | 'newer' | 'damaged' {
  try {
    const { formatVersion: version, answers } = fieldsOf(JSON.parse(decodeText(bytes)));
    if (typeof version === 'number' && version > formatVersion) return 'newer';
    return version === formatVersion && Array.isArray(answers) ? parseRunAnswers(answers) : 'damaged';
  } catch {
    return 'damaged';
  }
}
