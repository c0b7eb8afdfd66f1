import { formatTime, type Secret } from '../../../kubernetes/api/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';

const lastUsedLabel = 'kubernetes.io/legacy-token-last-used';
const dayMs = 86_400_000;

/** Notes on a Secret the day of its token's last use. Kubernetes: patchSecretWithLastUsedDate. */
export function labelLastUse({ metadata }: Secret, transport: Transport, clock: Clock): void {
  const dayOf = (timeMs: number) => formatTime(timeMs).slice(0, 10);
  const [today, tomorrow] = [dayOf(clock.nowMs()), dayOf(clock.nowMs() + dayMs)];
  const lastUsed = metadata.labels?.[lastUsedLabel];
  if (lastUsed === today || lastUsed === tomorrow) return;
  // The user of the token does not wait for this write. If it fails, the next use of the token writes it.
  transport
    .request({
      verb: 'patch',
      group: '',
      version: 'v1',
      resource: 'secrets',
      namespace: metadata.namespace ?? '',
      name: metadata.name,
      patchType: 'application/merge-patch+json',
      body: { metadata: { uid: metadata.uid, labels: { [lastUsedLabel]: today } } },
    })
    .catch(() => undefined);
}
