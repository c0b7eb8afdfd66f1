import type { Difference, DifferenceNote } from '../../../base/index.ts';
import type { Process } from './process.ts';

/** A script can cause notes without end, and they must not crowd out the pod's other events. */
const eventsMax = 10;
const rememberedMax = 100;

/** The notes of each container, by its table of processes and then by its id: the containers of a pod may share a table. */
const reported = new WeakMap<object, Map<string, Set<string>>>();

/**
 * Prints a program's note, once in a container unless the note is repeated. The pod gets it as an event, which *Why?* and
 * Run show. `print` is for a server whose log has a format of its own.
 */
export function reportDifference(
  process: Process,
  note: DifferenceNote,
  print = (text: string): void => {
    process.complain(text).catch(() => undefined);
  },
): void {
  const { system } = process;
  const known = notesOf(process);
  const isNew = !known.has(note.text);
  if (isNew && known.size < eventsMax) system.noteDifference(note.textInEvent ?? note.text);
  if (known.size < rememberedMax) known.add(note.text);

  if (isNew || note.isRepeated) print((system.spec.isBuildStep ? note.textInBuild : undefined) ?? note.text);
}

function notesOf({ system: { spec, table } }: Process): Set<string> {
  const containers = reported.get(table) ?? new Map<string, Set<string>>();
  const notes = containers.get(spec.id) ?? new Set<string>();
  reported.set(table, containers.set(spec.id, notes));
  return notes;
}

/** Prints what the original prints when it fails. The pod gets the cause as an event, because a probe's output is not seen. */
export async function failAsOriginal(process: Process, failure: Difference, stream: 1 | 2): Promise<void> {
  noteCause(process, failure);
  await (stream === 1 ? process.print(failure.text) : process.complain(failure.text));
}

/** Gives the pod the cause of a failure as an event. */
export function noteCause(process: Process, failure: Difference): void {
  if (failure.class === 'fails' && failure.cause !== undefined) process.system.noteDifference(failure.cause);
}
