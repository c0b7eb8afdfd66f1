import { parseStoredAnswers, type RunAnswer, runAnswersFile } from '../../../formats/messages/index.ts';
import { createNodeFiles, type Machine } from '../../../tools/shared/index.ts';

/** These are about the project. The others, such as its finished Jobs, hold only for one cluster. */
const projectTopics: readonly string[] = ['sources', 'images', 'contexts'];

/** What Run has remembered in the user's lab about its projects. It reads that lab's folder, so the lab need not run. */
export async function readLabAnswers({ environment }: Machine): Promise<readonly RunAnswer[]> {
  const labFolder = environment['DRYDOCK_LAB'];
  if (!labFolder) return [];
  // The files of the lab's terminal don't have that folder.
  const bytes = await createNodeFiles(labFolder)
    .read(runAnswersFile)
    .catch(() => undefined);
  const stored = bytes === undefined ? [] : parseStoredAnswers(bytes);
  return typeof stored === 'string' ? [] : stored.filter(({ topic }) => projectTopics.includes(topic));
}
