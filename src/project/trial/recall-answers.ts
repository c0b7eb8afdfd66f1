import { parseRunAnswers, parseStoredAnswers, type RunAnswer, runAnswersFile } from '../../formats/messages/index.ts';
import { createNodeFiles, type Machine } from '../../tools/shared/index.ts';
import { jobsTopic } from '../plan/finished-jobs.ts';
import { createRunMemory, type RunMemory } from '../clusters/run-memory.ts';

/**
 * What Run has remembered in the user's lab. It is read from that lab's folder, because the lab need not run. New
 * answers last only as long as the trial.
 */
export async function recallAnswers({ files, environment }: Machine): Promise<RunMemory> {
  const labFolder = environment['DRYDOCK_LAB'];
  // The files of the lab's terminal don't have that folder.
  const bytes = labFolder
    ? await createNodeFiles(labFolder)
        .read(runAnswersFile)
        .catch(() => undefined)
    : undefined;
  const stored = bytes === undefined ? [] : parseStoredAnswers(bytes);

  // A Job that has run in the user's lab has yet to run in this one.
  const answers: RunAnswer[] = typeof stored === 'string' ? [] : stored.filter(({ topic }) => topic !== jobsTopic);
  return createRunMemory(files, async (_, posted) => {
    answers.unshift(...parseRunAnswers(posted));
    return answers;
  });
}
