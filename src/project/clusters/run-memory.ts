import { parseRunAnswers, runAnswersPath } from '../../formats/messages/index.ts';
import type { Files } from '../../tools/shared/index.ts';
import { comparablePath } from '../files/paths.ts';

/** The user's answers to the questions of earlier runs, by a project's folder and a topic. */
export interface RunMemory {
  /** Undefined if there is no answer. The caller checks its form. */
  read(folder: string, topic: string): Promise<unknown>;
  /** The value is JSON. Its paths must be relative to the folder, because terminals may see it at another place. */
  write(folder: string, topic: string, value: unknown): Promise<void>;
}

/** Reads the list at a path of the lab, or posts one. Resolves with undefined if the lab does not have it. */
export type CallLabList = (path: string, posted?: readonly object[]) => Promise<unknown>;

/** The memory that the lab keeps. */
export function createRunMemory(files: Files, call: CallLabList): RunMemory {
  const keyOf = async (folder: string): Promise<string> => {
    const real = await files.realPath(folder);
    return comparablePath((await files.computerPath?.(real)) ?? real);
  };
  return {
    async read(folder, topic) {
      const key = await keyOf(folder);
      const answers = parseRunAnswers(await call(runAnswersPath));
      return answers.find((answer) => answer.folder === key && answer.topic === topic)?.value;
    },
    async write(folder, topic, value) {
      await call(runAnswersPath, [{ folder: await keyOf(folder), topic, value }]);
    },
  };
}
