import { type RaftEntry, type RaftMessage, raftMessagesSelector, resourceRefs } from '../api/index.ts';
import { type Disposable, toDisposable } from '../base/index.ts';
import { type Client, createInformerFactory, startReflector } from '../client/index.ts';
import type { EntryItem, MessageItem } from '../graph/index.ts';
import type { GraphRaft } from '../protocol/index.ts';
import type { Clock } from '../world/index.ts';
import { refreshMs } from './object-store.ts';
import { byLesson } from './send-manifest.ts';

/** The messages that are shown, by their type. Proposals and reads that a follower passes on are left out. */
const topics: ReadonlyMap<string, MessageItem['topic']> = new Map([
  ['heartbeat', 'heartbeat'],
  ['append', 'append'],
  ['snapshot', 'append'],
  ['pre-vote', 'preVote'],
  ['vote', 'vote'],
]);

/** Sends the Raft log and the messages between the members to the graph. Its watches end when it is disposed. */
export function sendRaft(client: Client, clock: Clock, post: (message: GraphRaft) => void): Disposable {
  const informers = createInformerFactory({ client, clock });
  const log = informers.informer(resourceRefs.RaftEntry);
  let sent: (RaftMessage & { readonly from: string })[] = [];
  let isLogNew = false;
  let timer: Disposable | undefined;
  const flush = () => {
    const messages = sent.sort((a, b) => a.sequence - b.sequence).flatMap((each) => toMessageItem(each.from, each));
    const entries = isLogNew
      ? [...log.lister.list()].map(toEntryItem).sort((a, b) => a.index - b.index || a.term - b.term)
      : undefined;
    [timer, sent, isLogNew] = [undefined, [], false];
    post({ type: 'raft', messages, ...(entries && { entries }) });
  };
  log.addEventHandler({
    onBatchEnd() {
      isLogNew = true;
      timer ??= clock.schedule(refreshMs, flush);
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
          for (const message of status.messages ?? []) sent.push({ ...message, from: metadata.name });
        timer ??= clock.schedule(refreshMs, flush);
      },
    },
  });
  informers.start();
  return toDisposable(() => {
    timer?.dispose();
    informers.dispose();
    messages.dispose();
  });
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
