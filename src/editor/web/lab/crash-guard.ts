/** A container's program that takes all memory ends the whole tab, and would do so again at each start. */
import type * as vscode from 'vscode';
import { encodeText, programHeldCode, serverText } from '../../../base/index.ts';
import { startBundleWorker, type WebWorker } from '../../../platform/browser/bundles.ts';
import { realClock } from '../../../platform/real/clock.ts';
import { ask } from '../../extension/ui/ask.ts';
import { t } from '../../extension/ui/l10n.ts';
import { showInformation } from '../../extension/ui/notifications.ts';
import type { FromWorker } from '../processes/worker-messages.ts';
import { countEarlyEnds, type EarlyEnds } from './early-ends.ts';

const heldText = serverText(
  'drydock: You chose to leave Node.js programs stopped. Fix or delete this one, and then reload the page.',
);
/** As a shell reports a program that it can't run. */
const heldExitCode = 126;

/** A key of the global state, which reaches the disk at once. */
const earlyEndsKey = 'drydock.earlyEnds';

const workers = new Set<WebWorker>();
let answered: Promise<void> = Promise.resolve();
let isHolding = false;
let earlyEnds: EarlyEnds | undefined;

/** Call it before a lab starts. `wasClosed` is true if the last tab was closed or reloaded in order. */
export function guardAgainstCrashes(globalState: vscode.Memento, wasClosed: boolean): void {
  const stored = {
    get: () => Number(globalState.get(earlyEndsKey)) || 0,
    set: (count: number) => void Promise.resolve(globalState.update(earlyEndsKey, count)).catch(() => undefined), // the tab is full
  };
  earlyEnds = countEarlyEnds(stored, realClock, wasClosed);
  if (earlyEnds.isSuspect) askAfterCrash();
}

/** Asks whether the programs of containers may run in this visit. Labs wait for the answer. */
function askAfterCrash(): void {
  const [leave, start] = [t('Leave them stopped'), t('Start them')];
  const question = {
    message: t('The tab has ended twice in a row, soon after Node.js programs of containers started.'),
    detail: t('A program that takes too much memory can end the tab again. The rest of the lab starts either way.'),
    choices: [leave, start],
  };
  answered = ask(question).then((answer) => {
    isHolding = answer !== start;
    if (!isHolding) return;
    const text = t('Node.js programs of containers stay stopped, so their pods fail. Fix or delete the faulty one.');
    void showInformation(text, start).then((clicked) => (isHolding &&= clicked === undefined));
  });
}

/** Resolves when no question about a crash is open. */
export const untilCrashAnswered = (): Promise<void> => answered;

/** Starts the Worker of one `node`. It notes the start, so that the next visit knows of a crash. */
export function startNodeWorker(): WebWorker {
  if (isHolding) return createHeldWorker();
  const worker = startBundleWorker('node-worker.js');
  const terminate = worker.terminate.bind(worker);
  workers.add(worker);
  earlyEnds?.noteStart();
  worker.terminate = () => {
    terminate();
    if (workers.delete(worker) && workers.size === 0) earlyEnds?.noteIdle();
  };
  return worker;
}

/** A stand-in that runs nothing, says why, and ends. */
function createHeldWorker(): WebWorker {
  const worker: WebWorker = { postMessage() {}, terminate() {}, onmessage: null, onerror: null };
  const messages: readonly FromWorker[] = [
    { type: 'print', descriptor: 2, bytes: encodeText(`${heldText} (${programHeldCode})\n`) },
    { type: 'exit', code: heldExitCode },
  ];
  for (const data of messages) setImmediate(() => worker.onmessage?.({ data }));
  return worker;
}
