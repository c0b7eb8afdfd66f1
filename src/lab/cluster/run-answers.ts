import { messageOf } from '../../base/index.ts';
import {
  encodeStoredAnswers,
  parseRunAnswers,
  parseStoredAnswers,
  type RunAnswer,
  runAnswersFile,
  runAnswersPath,
} from '../../formats/messages/index.ts';
import type { Disk } from '../../platform/index.ts';
import { setAsideDamaged } from './set-aside.ts';

/** The oldest answer is forgotten first. */
const answersMax = 1000;

type Log = (line: string) => void;

/** The user's answers to the questions of Run. The lab keeps them, so that the editor and all terminals share them. */
export class RunAnswers {
  readonly path: string = runAnswersPath;
  /** Resolves when all that was received is on the disk, or has failed to get there. */
  saved: Promise<void> = Promise.resolve();
  private answers: readonly RunAnswer[];
  private readonly disk: Disk | undefined;
  private readonly log: Log;

  private constructor(answers: readonly RunAnswer[], disk: Disk | undefined, log: Log) {
    this.answers = answers;
    this.disk = disk;
    this.log = log;
  }

  /** Starts with what the disk has. A file that is newer or can't be read stays as it is, and new answers stay in memory. */
  static async open(disk: Disk | undefined, log: Log): Promise<RunAnswers> {
    try {
      return new RunAnswers(disk === undefined ? [] : await readAnswers(disk, log), disk, log);
    } catch (error) {
      log(`${runAnswersFile} is not used, so Run asks again after each start: ${messageOf(error)}`);
      return new RunAnswers([], undefined, log);
    }
  }

  list(): readonly RunAnswer[] {
    return this.answers;
  }

  receive(body: unknown): void {
    const given = parseRunAnswers(body);
    const isReplaced = (old: RunAnswer): boolean =>
      given.some(({ folder, topic }) => folder === old.folder && topic === old.topic);
    this.answers = [...this.answers.filter((old) => !isReplaced(old)), ...given].slice(-answersMax);
    const bytes = encodeStoredAnswers(this.answers);
    this.saved = this.saved
      .then(() => this.disk?.writeAtomic(runAnswersFile, bytes))
      .catch((error: unknown) => this.log(`${runAnswersFile} is not saved: ${messageOf(error)}`));
  }
}

/** A damaged file gets another name, and counts as empty. Rejects for a newer format. */
async function readAnswers(disk: Disk, log: Log): Promise<readonly RunAnswer[]> {
  const bytes = await disk.read(runAnswersFile);
  if (bytes === undefined) return [];
  const stored = parseStoredAnswers(bytes);
  if (stored === 'newer') throw new Error('a newer Drydock has written it');
  if (stored !== 'damaged') return stored;

  const copy = await setAsideDamaged(disk, runAnswersFile, bytes);
  log(`${runAnswersFile} is damaged, so Run asks again. A copy is in ${copy}`);
  return [];
}
