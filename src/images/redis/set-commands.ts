import type { Work } from '../../linux/lib/index.ts';
import { type Call, type RedisCommands, gather, toCount } from './redis-command.ts';
import type { Reply } from './resp.ts';
import { ScanSet } from './scan-index.ts';

/** Redis: t_set.c. */
export const setCommands: RedisCommands = {
  sadd: [-3, 'adds', add],
  srem: [-3, 'changes', remove],
  smove: [4, 'adds', move],
  scard: [2, 'reads', ({ keys }, key) => keys.read(key, 'set').size],
  smembers: [2, 'reads', combine],
  sismember: [3, 'reads', has],
  smismember: [-3, 'reads', (call, key, ...members) => members.map((member) => has(call, key, member))],
  'sunion sinter sdiff': [-2, 'reads', combine],
  'sunionstore sinterstore sdiffstore': [-3, 'adds', combineInto],
  spop: [-2, 'changes', draw],
  srandmember: [-2, 'reads', draw],
};

function has({ keys }: Call, key: string, member: string): number {
  return Number(keys.read(key, 'set').has(member));
}

function add({ keys }: Call, key: string, ...members: string[]): number {
  const set = keys.read(key, 'set');
  const before = set.size;
  for (const member of members) set.add(member);
  if (set.size > before) keys.store(key, 'set', set, 'sadd');
  return set.size - before;
}

function remove({ keys }: Call, key: string, ...members: string[]): number {
  const set = keys.read(key, 'set');
  const removed = members.filter((member) => set.delete(member)).length;
  if (removed > 0) keys.store(key, 'set', set, 'srem');
  return removed;
}

function move(call: Call, from: string, to: string, member: string): Reply {
  call.keys.read(to, 'set'); // a wrong type must not lose the member
  if (remove(call, from, member) === 0) return 0;
  add(call, to, member);
  return 1;
}

function* combined({ keys, name }: Call, names: readonly string[]): Work<ScanSet> {
  const result = new ScanSet();
  for (const [index, key] of names.entries()) {
    const set = keys.read(key, 'set');
    const isAdded = index === 0 || name.startsWith('sunion');
    for (const member of isAdded ? set : result) {
      if (isAdded) result.add(member);
      else if (set.has(member) === name.startsWith('sdiff')) result.delete(member);
      yield;
    }
  }
  return result;
}

function* combine(call: Call, ...names: string[]): Work<Reply> {
  return { kind: 'set', items: [...(yield* combined(call, names))] };
}

function* combineInto(call: Call, key: string, ...names: string[]): Work<Reply> {
  const set = yield* combined(call, names);
  if (set.size === 0) call.keys.remove(key, 'del');
  else call.keys.put(key, { type: 'set', value: set }, call.name);
  yield* call.server.measure(); // the arguments don't show how much was added
  return set.size;
}

function* draw(call: Call, key: string, count?: string): Work<Reply> {
  const { random } = call.server.process.system.host;
  const set = call.keys.read(key, 'set');
  const members = [...set];
  const turns = members.slice(0, toCount(count ?? '1'));
  const items = yield* gather(turns, () => members.splice(Math.floor(random.next() * members.length), 1));
  if (call.name === 'spop' && items.length > 0) {
    call.repeatAs = [];
    for (const member of items) {
      set.delete(member);
      call.server.repeatLater(call.session.database, ['srem', key, member]);
      yield;
    }
    call.keys.store(key, 'set', set, 'spop');
  }
  if (count === undefined) return items[0] ?? null;
  return call.name === 'spop' ? { kind: 'set', items } : items;
}
