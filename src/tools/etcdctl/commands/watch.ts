import { enums, type Received } from '../../../control-plane/etcd/wire/index.ts';
import { flag } from '../../shared/index.ts';
import { command } from '../command.ts';
import { onlyRequest } from '../connection.ts';
import { badArguments, EtcdctlExit, lacking } from '../exit.ts';
import { headerJson, omitEmpty, pairJson, pairLines, type Shown, show } from '../output.ts';
import { rangeOf } from './keys.ts';

export const watch = command({
  usage: '<key> [range_end]',
  summary: 'Prints every change of a key, or of a range of keys, until you press Ctrl-C',
  flags: {
    interactive: flag.boolean('', { short: 'i', hidden: true }),
    prefix: flag.boolean('all keys that begin with this one'),
    'prev-kv': flag.boolean('also prints each key as it was before'),
    rev: flag.integer('begins with the changes of this revision'),
  },
  async run(call, { interactive, prefix, 'prev-kv': prevKv, rev, hex }) {
    const { args } = call;
    if (interactive || args.length > 2) throw lacking('watch -i, or a command to run for each change');
    if (args.length === 0) throw badArguments('bad number of arguments');
    if (args.length === 2 && prefix) throw badArguments('`range_end` and `--prefix` are mutually exclusive');
    const request = { ...rangeOf('watch', args, { prefix, fromKey: false }), prevKv };
    /** Another member goes on from here, so that no change is lost or printed twice. */
    let startRevision = BigInt(rev);
    await call.etcd.follow(async (etcd) => {
      for await (const answer of etcd.watch(onlyRequest({ createRequest: { ...request, startRevision } }))) {
        const { header, events, created, canceled, compactRevision, cancelReason } = answer;
        if (created && startRevision === 0n) startRevision = (header?.revision ?? 0n) + 1n;
        for (const { kv } of events) startRevision = (kv?.modRevision ?? 0n) + 1n;
        const reason = compactRevision > 0n ? 'etcdserver: mvcc: required revision has been compacted' : cancelReason;
        if (canceled) await call.warn(`watch was canceled (${reason})`);
        if (canceled || events.length > 0) await show(call, shownChanges(answer, hex));
        if (canceled) return;
      }
    });
    throw new EtcdctlExit('interrupted', 'watch is canceled by the server');
  },
});

function shownChanges(answer: Received<'WatchResponse'>, isHex: boolean): Shown {
  const { events, compactRevision, canceled, created } = answer;
  return {
    simple: events.flatMap(({ type, prevKv, kv }) => [
      enums.eventType[type]?.toUpperCase() ?? '',
      ...[prevKv, kv].flatMap((pair) => (pair === undefined ? [] : pairLines(pair, isHex))),
    ]),
    json: {
      Header: headerJson(answer),
      Events: events.map(({ type, kv, prevKv }) => omitEmpty({ type, kv: pairJson(kv), prev_kv: pairJson(prevKv) })),
      CompactRevision: compactRevision,
      Canceled: canceled,
      Created: created,
    },
  };
}
