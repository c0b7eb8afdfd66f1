import { listOf, type Message, message } from '../../base/index.ts';
import type { RunChoice } from '../../formats/messages/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { Blocker } from '../check/find-blockers.ts';
import { type Selection, skipNameOf, without } from '../render/project-objects.ts';
import { askChoice, type Run, RunEnd } from '../run/run.ts';

/** The objects that the user has left out, and those that may run a placeholder. Each is named as for `--skip`. */
const topics = { skipped: 'skipped', placeholders: 'placeholders' } as const;

/**
 * Asks one question about all that the cluster can't run, and resolves with what is to run. The answer is remembered, and
 * holds for an object only while it is blocked.
 */
export async function askAboutBlockers(run: Run, wanted: Selection, blockers: readonly Blocker[]): Promise<Selection> {
  if (blockers.length === 0) return wanted;
  const { root, choosesAgain } = run.request;
  const { memory } = run.cluster;
  const recall = async (topic: string): Promise<readonly unknown[]> =>
    choosesAgain ? [] : listOf(await memory.read(root, topic));
  const [skipped, tolerated] = await Promise.all([recall(topics.skipped), recall(topics.placeholders)]);

  let left: readonly Blocker[] = blockers.filter((blocker) => skipped.includes(nameOf(blocker)));
  const isAnswered = (blocker: Blocker): boolean =>
    left.includes(blocker) || (blocker.type === 'placeholder' && tolerated.includes(nameOf(blocker)));
  if (!blockers.every(isAnswered)) {
    left = await askWhatToLeave(run, blockers);
    await memory.write(root, topics.skipped, namesOf(left));
    await memory.write(root, topics.placeholders, namesOf(blockers.filter((blocker) => !left.includes(blocker))));
  }
  return without(
    wanted,
    left.map(({ object }) => object),
  );
}

/** One line for each blocker. */
export const describeBlockers = (blockers: readonly Blocker[]): readonly Message[] =>
  blockers.map(({ object, reason }) => message('{0} · {1}', titleOfRef(object.ref), reason));

/** The flags that leave these objects out. */
export const skipFlagsOf = (blockers: readonly Blocker[]): string =>
  namesOf(blockers)
    .map((name) => `--skip ${name}`)
    .join(' ');

async function askWhatToLeave(run: Run, blockers: readonly Blocker[]): Promise<readonly Blocker[]> {
  const { isSimulated } = run.cluster;
  const move: RunChoice = { title: message('Run on a Real Cluster'), flag: '--context NAME' };
  const skip: RunChoice = { title: message('Run the Rest'), flag: skipFlagsOf(blockers) };
  const tolerate: RunChoice = { title: message('Run with Placeholders'), flag: '--yes' };
  const areAllPlaceholders = blockers.every(({ type }) => type === 'placeholder');
  const answer = await askChoice(
    run,
    isSimulated
      ? message('The lab cannot run all of this project.')
      : message('This cluster cannot run all of this project.'),
    describeBlockers(blockers),
    [...(isSimulated ? [move] : []), skip, ...(areAllPlaceholders ? [tolerate] : [])],
  );
  if (answer === move) throw new RunEnd({ type: 'outgrown' });
  return answer === skip ? blockers : [];
}

const nameOf = ({ object }: Blocker): string => skipNameOf(object.body);

const namesOf = (blockers: readonly Blocker[]): readonly string[] => [...new Set(blockers.map(nameOf))];
