import { message } from '../../base/index.ts';
import { nameOfPath } from '../files/paths.ts';
import { askChoice, type Run } from '../run/run.ts';

const topic = 'consent';

/** Asks before a project first runs on a cluster of the user, and again when that cluster or its Docker is another. */
export async function askConsent(run: Run): Promise<void> {
  const { consent, memory } = run.cluster;
  const { root, isAfterSave } = run.request;
  if (consent === undefined) return;
  const earlier = await memory.read(root, topic);
  if (earlier === consent.key) return;
  await askChoice(run, message('Run {0} on {1}?', nameOfPath(root), consent.context), consent.details, [
    // --context names no Docker, and was typed for the cluster of that moment.
    {
      title: message('Run'),
      flag: earlier === undefined ? '--context' : '--yes',
      ...(isAfterSave && { needsPerson: true }),
    },
  ]);
  await memory.write(root, topic, consent.key);
}
