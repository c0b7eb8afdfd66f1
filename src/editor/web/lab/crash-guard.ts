/** A container's program that takes all memory ends the whole tab, and would do so again at each start. */
import { encodeText, serverText } from '../../../base/index.ts';
import { startBundleWorker, type WebWorker } from '../../../platform/browser/bundles.ts';
import { ask } from '../../extension/ui/ask.ts';
import { t } from '../../extension/ui/l10n.ts';
import { showInformation } from '../../extension/ui/notifications.ts';
import { callPage } from '../call-page.ts';
import type { FromWorker } from '../processes/worker-messages.ts';

const heldText = serverText(
  'drydock: You chose to leave Node.js programs stopped. Fix or delete this one, and then reload the page.',
);
/** As a shell reports a program that it can't run. */
const heldExitCode = 126;

const workers = new Set<WebWorker>();
let answered: Promise<void> = Promise.resolve();
let isHolding = false;

/** Asks whether the programs of containers may run in this visit. Labs wait for the answer. */
export function askAfterCrash(): void {
  const [leave, start] = [t('Leave them stopped'), t('Start them')];
  const question = {
    message: t('The tab ended suddenly while Node.js programs of containers were running.'),
    detail: t('A program that takes too much memory can end the tab again. The rest of the lab starts either way.'),
    choices: [leave, start],
  };
  answered = ask(question).then(async (answer) => {
    isHolding = answer !== start;
    await callPage('notePrograms', false);
    if (!isHolding) return;
    const text = t('Node.js programs of containers stay stopped, so their pods fail. Fix or delete the faulty one.');
    void showInformation(text, start).then((clicked) => (isHolding &&= clicked === undefined));
  });
}

/** Resolves when no question about a crash is open. */
export const untilCrashAnswered = (): Promise<void> => answered;

/** Starts the Worker of one `node`. The page notes that one runs, and so knows of a crash at the next visit. */
export function startNodeWorker(): WebWorker {
  if (isHolding) return createHeldWorker();
  const worker = startBundleWorker('node-worker.js');
  const terminate = worker.terminate.bind(worker);
  if (workers.add(worker).size === 1) void callPage('notePrograms', true);
  worker.terminate = () => {
    terminate();
    if (workers.delete(worker) && workers.size === 0) void callPage('notePrograms', false);
  };
  return worker;
}

/** A stand-in that runs nothing, says why, and ends. */
function createHeldWorker(): WebWorker {
  const worker: WebWorker = { postMessage() {}, terminate() {}, onmessage: null, onerror: null };
  const messages: readonly FromWorker[] = [
    { type: 'print', descriptor: 2, bytes: encodeText(`${heldText}\n`) },
    { type: 'exit', code: heldExitCode },
  ];
  for (const data of messages) setImmediate(() => worker.onmessage?.({ data }));
  return worker;
}
