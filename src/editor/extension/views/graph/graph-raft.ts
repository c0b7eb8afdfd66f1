import {
  type RaftEntry,
  type RaftMessage,
  raftMessagesSelector,
  resourceRefs,
} from '../../../../kubernetes/api/index.ts';
import type { Disposable } from '../../../../base/index.ts';
import { type Client, createInformerFactory, startReflector } from '../../../../kubernetes/client/index.ts';
import { type EntryItem, type MessageItem, RaftSieve } from '../../../graph/index.ts';
import type { GraphRaft } from '../../../protocol/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { refreshMs } from '../../cluster/connection/object-store.ts';
import { byLesson } from '../../../lessons/index.ts';

/** The messages that are shown, by their type. Proposals and reads that a follower passes on are left out. */
const topics: ReadonlyMap<string, MessageItem['topic']> = new Map([
  ['heartbeat', 'heartbeat'],
  ['append', 'append'],
  ['snapshot', 'append'],
  ['pre-vote', 'preVote'],
  ['vote', 'vote'],
]);

/** Feeds the Raft view. Its watches end when it is disposed. */
export interface RaftFeed extends Disposable {
  /** Call this when the panel has drawn what it got. Until then it gets nothing, so that a slow one never falls behind. */
  drawn(): void;
}

/** Sends the Raft log and the messages between the members to the graph. */
export function sendRaft(client: Client, clock: Clock, post: (message: GraphRaft) => void): RaftFeed {
  const informers = createInformerFactory({ client, clock });
  const log = informers.informer(resourceRefs.RaftEntry);
  const sieve = new RaftSieve();
  let isLogNew = false;
  let isDrawing = false;
  let timer: Disposable | undefined;
  const flushSoon = () => {
    if (!isDrawing) timer ??= clock.schedule(refreshMs, flush);
  };
  const flush = () => {
    const entries = isLogNew
      ? log.lister
          .list()
          .map(toEntryItem)
          .sort((a, b) => a.index - b.index || a.term - b.term)
      : undefined;
    const messages = sieve.take(entries, clock.elapsedMs());
    [timer, isLogNew] = [undefined, false];
    isDrawing = entries !== undefined || messages.length > 0;
    if (isDrawing) post({ type: 'raft', messages, ...(entries && { entries }) });
  };
  log.addEventHandler({
    onBatchEnd() {
      isLogNew = true;
      flushSoon();
    },
  });
  const messages = startReflector({
    resource: client.resource(resourceRefs.RaftMember),
    selection: { fieldSelector: raftMessagesSelector },
    clock,
    target: {
      replace: () => undefined, // a list has no messages
      apply(events) {
        for (const { metadata, status } of events.map(({ object }) => object))
          for (const message of status.messages ?? [])
            for (const item of toMessageItem(metadata.name, message))
              sieve.add(item, message.sequence, clock.elapsedMs());
        flushSoon();
      },
    },
  });
  informers.start();
  return {
    drawn() {
      isDrawing = false;
      flushSoon();
    },
    dispose() {
      timer?.dispose();
      informers.dispose();
      messages.dispose();
    },
  };
}

function toEntryItem({ spec, status }: RaftEntry): EntryItem {
  const { index, term, origin, verb, object, key, command } = spec;
  const what = object === undefined ? key : `${object.resource}/${object.name}`;
  return {
    index,
    term,
    text: origin === 'Raft' ? '' : `${verb ?? ''} ${what ?? ''}`.trim(),
    ...(origin === 'Person' && !command?.startsWith(byLesson) ? { command: command ?? verb ?? '' } : {}),
    holders: status.holders,
    isCommitted: status.committed,
  };
}

function toMessageItem(from: string, { to, type, delayMilliseconds = 0, lost }: RaftMessage): readonly MessageItem[] {
  const [, name = '', end] = /^(.*?)(?:-(answer|refusal))?$/.exec(type) ?? [];
  const topic = topics.get(name);
  if (topic === undefined) return [];
  const answer = end === undefined ? {} : { answer: end === 'answer' ? ('yes' as const) : ('no' as const) };
  return [{ from, to, topic, ...answer, delayMs: delayMilliseconds, isLost: lost === true }];
}
