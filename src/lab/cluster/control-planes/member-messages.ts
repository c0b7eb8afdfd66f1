import { type Disposable, toDisposable } from '../../../base/index.ts';
import type { RaftMember, RaftMessage } from '../../../kubernetes/api/index.ts';
import type { WatchEvent } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { ControlPlanes } from './control-planes.ts';
import { tellMs } from './live-objects.ts';

/** One event has at most this many messages of a member: the first ones, so that no election is cut off. */
const messagesMax = 40;

/** Tells one watcher what the members send: ten times a second, an event for each member that has sent something. */
export function watchMessages(
  planes: ControlPlanes,
  clock: Clock,
  list: () => readonly RaftMember[],
  listener: (events: readonly WatchEvent[]) => void,
): Disposable {
  let sent = new Map<string, RaftMessage[]>();
  let sequence = 0;
  let timer: Disposable | undefined;
  const tell = () => {
    const events = list().flatMap((member) => {
      const messages = sent.get(member.metadata.name);
      const object = { ...member, status: { ...member.status, messages } };
      return messages === undefined ? [] : { type: 'MODIFIED' as const, object };
    });
    [sent, timer] = [new Map(), undefined];
    listener(events);
  };
  const observing = planes.observeMessages(({ from, to, type, term, delayMs, isLost }) => {
    const messages = sent.get(from) ?? [];
    const trouble = { ...(delayMs > 0 && { delayMilliseconds: Math.round(delayMs) }), ...(isLost && { lost: isLost }) };
    if (messages.length < messagesMax) messages.push({ sequence: ++sequence, to, type, term, ...trouble });
    sent.set(from, messages);
    timer ??= clock.schedule(tellMs, tell);
  });
  return toDisposable(() => {
    observing?.dispose();
    timer?.dispose();
  });
}
