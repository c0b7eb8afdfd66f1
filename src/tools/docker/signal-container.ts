import { say, type Translate } from '../../base/index.ts';
import { explainStopWait, type SignalNote, signalNotesHeader } from '../../kubernetes/api/index.ts';
import type { Docker } from './docker-command.ts';
import { DaemonError, type Query, streamLines } from './engine-client.ts';

/** Stops, restarts or kills a container, and prints why that takes time or has no effect. Rejects with DaemonError. */
export async function signalContainer(
  { engine, machine, warn }: Docker,
  action: 'stop' | 'restart' | 'kill',
  { Id, name }: { readonly Id: string; readonly name: string },
  query: Query = {},
): Promise<void> {
  const headers = { [signalNotesHeader]: '1' };
  const answer = await engine.open('POST', `/containers/${Id}/${action}`, { query, headers });
  for await (const line of streamLines(answer.body)) {
    const { note, error } = JSON.parse(line) as { readonly note?: SignalNote; readonly error?: string };
    if (error !== undefined) throw new DaemonError(500, error);
    // A script that has chosen the quick end needs no reminder.
    if (note === undefined || (note.type === 'simulated' && !machine.errors.isTerminal)) continue;
    await warn(hintOf(note, name, machine.errors.t));
  }
}

function hintOf(note: SignalNote, name: string, t: Translate): string {
  switch (note.type) {
    case 'waits': {
      const { sentence, more } = explainStopWait(note.wait);
      return `hint: ${name}: ${say(sentence, t)} ${say(more, t)}`;
    }
    case 'ignored':
      return t(
        'hint: {0}: PID 1 has no handler for {1}, so it ignores the signal. Handle it in the program, or use docker run --init.',
        name,
        `SIG${note.signal}`,
      );
    case 'simulated':
      return t(
        'hint: {0}: The quick end is simulated. PID 1 has no handler for the signal, so real Docker would wait, then kill it.',
        name,
      );
  }
}
