import { type Message, message, say, withoutControls } from '../../../base/index.ts';
import type { RunEvent, ScenarioKey, TrialEvent, TrialResult } from '../../../formats/messages/index.ts';
import { titleOfScenario } from '../../../why/index.ts';
import type { Machine } from '../../../tools/shared/index.ts';
import { cutToWidth } from './columns.ts';
import { countRequests } from './report.ts';
import { verdictWords } from './print-report.ts';

/** Shows on the errors what a trial is doing: in one line that changes at a terminal, and elsewhere in a line for each step. */
export interface Progress {
  event(event: TrialEvent): void;
  /** Prints lines that stay. */
  tell(lines: readonly Message[]): Promise<void>;
  /** Removes the changing line. After a failed build, it prints the end of that build's output. */
  end(result: TrialResult): Promise<void>;
}

const outputLinesMax = 20;
const clearLine = '\r\u001b[K';

/** It leaves out the commands of the run, because a user who typed them would change their own lab. */
export function createProgress({ errors, environment }: Machine): Progress {
  const isLive = errors.isTerminal && environment['TERM'] !== 'dumb';
  let queue = Promise.resolve();
  let planned: readonly ScenarioKey[] = [];
  let endedCount = 0;
  let isInScenario = false;
  let stepOutput = '';
  // Several sources of one folder have steps with the same title.
  const shownSteps = new Set<string>();

  const write = (text: string): Promise<void> =>
    (queue = queue.then(() => errors.write(isLive ? clearLine + text : text)));
  const print = (text: string): Promise<void> => write(text.split(/\r?\n/).map(withoutControls).join('\n'));
  const tell = (lines: readonly Message[]): Promise<void> =>
    print(lines.map((line) => `${say(line, errors.t)}\n`).join(''));
  const show = (line: Message): void =>
    void (isLive ? write(cutToWidth(withoutControls(say(line, errors.t)), errors.columns - 1)) : tell([line]));
  const numbered = (key: ScenarioKey): Message =>
    message('{0} {1}', `[${endedCount + 1}/${planned.length}]`, titleOfScenario(key));

  function onRunEvent(event: RunEvent): void {
    if (event.type === 'note') void tell([event.text]);
    else if (event.type === 'output')
      stepOutput = (stepOutput + event.text)
        .split('\n')
        .slice(-outputLinesMax - 1)
        .join('\n');
    else {
      stepOutput = '';
      const title = say(event.title, errors.t);
      if (isLive || !shownSteps.has(title)) show(event.title);
      shownSteps.add(title);
    }
  }

  return {
    event(event) {
      if (event.type === 'run') onRunEvent(event.event);
      else if (event.type === 'step') show(event.title);
      else if (event.type === 'planned') {
        planned = event.scenarios;
        void tell(event.targets.map(({ url }) => message('Sending requests to {0}', url)));
      } else if (event.type === 'progress') {
        const { record } = event;
        const { lost, sent } = countRequests(record);
        const seconds = Math.round(record.durationMs / 1000);
        if (isLive) show(message('{0}: {1} s, {2} of {3} requests lost', numbered(record.key), seconds, lost, sent));
        else if (!isInScenario) show(numbered(record.key));
        isInScenario = true;
      } else {
        const { record, verdict } = event.result;
        void tell([message('{0}: {1}', numbered(record.key), verdictWords[verdict])]);
        endedCount++;
        isInScenario = false;
      }
    },
    tell,
    end: ({ verdict, scenarios }) => print(verdict === 'failed' && scenarios.length === 0 ? stepOutput : ''),
  };
}
