import { type Message, message, say, type Translate, withoutColours, withoutControls } from '../../../base/index.ts';
import { commandText, type SourcePlace } from '../../../formats/index.ts';
import {
  isRunSuccess,
  labelOfLog,
  type LogEntry,
  logSigns,
  type RunEvent,
  type RunOutcome,
} from '../../../formats/messages/index.ts';
import { type Machine, type Output, relaying } from '../../../tools/shared/index.ts';
import { showPath } from '../../../tools/why/index.ts';
import { titleOfRef } from '../../apply/index.ts';
import { describeAddresses } from '../describe-forward.ts';

/** Prints a run in the order of the calls. Progress and success go to the output, and all else to the errors. */
export interface RunPrinter {
  event(event: RunEvent): void;
  outcome(outcome: RunOutcome): Promise<void>;
  /** Prints to the output, each line after its pod's name. */
  logs(entries: readonly LogEntry[]): Promise<void>;
  /** Prints lines to the errors. */
  tell(lines: readonly Message[]): Promise<void>;
}

/** By the index of a pod's colour, as in the editor. Red is left to failures. */
const podColours = [34, 32, 35, 33, 36, 90];

/** Names and logs may have control characters, so no text reaches the terminal with them. */
export function createPrinter(machine: Machine): RunPrinter {
  const { output, errors, platform } = machine;
  let queue = Promise.resolve();
  const write = (stream: Output, text: string): Promise<void> => (queue = queue.then(() => stream.write(text)));
  const linesOf = (text: string): string => text.split(/\r?\n/).map(withoutControls).join('\n');
  const print = (stream: Output, lines: readonly Message[]): Promise<void> =>
    write(stream, lines.map((line) => `${linesOf(say(line, stream.t))}\n`).join(''));
  const placeLines = async (place: SourcePlace | undefined): Promise<readonly Message[]> =>
    place === undefined ? [] : [message('Location: {0}', `${await showPath(machine, place.file)}:${place.line}`)];

  return {
    event(event) {
      if (event.type === 'note') void print(output, [event.text]);
      else if (event.type === 'output') void write(relaying(output, 'program'), linesOf(event.text));
      else if (event.type === 'step') {
        const line = linesOf(
          event.command === undefined ? say(event.title, output.t) : `$ ${commandText(event.command, platform)}`,
        );
        void write(output, output.isTerminal ? `\u001b[1m${line}\u001b[0m\n` : `${line}\n`);
      }
    },
    async outcome(outcome) {
      if (isRunSuccess(outcome))
        return print(output, [
          outcome.type === 'ready'
            ? message('The app is ready.')
            : message('All is applied, but not all was seen to work.'),
          ...describeAddresses(outcome.addresses),
          ...(outcome.warnings ?? []),
        ]);
      if (outcome.type === 'outgrown') return;
      if (outcome.type === 'cancelled') return print(errors, [message('The run has stopped.')]);
      const lines =
        outcome.type === 'failed'
          ? [message('{0} {1}', 'error:', outcome.reason)]
          : [
              message('{0} {1}', 'error:', message('{0} has not become ready.', titleOfRef(outcome.object))),
              outcome.cause,
            ];
      return print(errors, [...lines, ...(await placeLines(outcome.place))]);
    },
    logs(entries) {
      const text = entries.map((entry) => formatLogEntry(entry, output.t)).join('');
      const hasColours = output.isTerminal && !machine.environment['NO_COLOR'];
      return write(relaying(output, 'program'), hasColours ? text : withoutColours(text));
    },
    tell: (lines) => print(errors, lines),
  };
}

/** Each line resets the colours, so that none reaches the next pod's line. */
function formatLogEntry({ type, source, text }: LogEntry, t: Translate): string {
  const label = source && `\u001b[${podColours[source.colour]}m${labelOfLog(source)}\u001b[0m `;
  if (type === 'line') return `${label}${text}\u001b[0m\n`;
  return `${label ?? ''}\u001b[${type === 'failed' ? 31 : 2}m${logSigns[type]} ${withoutControls(say(text, t))}\u001b[0m\n`;
}
