import { crc32c } from '../../../../base/index.ts';
import { writeBackup } from '../../backup/index.ts';
import { pacer } from '../../backup/pace.ts';
import { afterAllKeys, StoreError } from '../../store.ts';
import { keyToBytes } from '../keys.ts';
import { enums, type Sent } from '../messages.ts';
import { type Handlers, headerOf, type Served } from './served.ts';

/** The version of etcd whose answers these are. */
export const version = '3.4.23';
const noSpace = enums.alarmType.indexOf('NOSPACE');
/** About what a snapshot or a hash holds for each key while it is made. */
const bytesPerKey = 128;

/** etcd's service Maintenance. etcd: api/v3rpc/maintenance.go. */
export function maintenanceService(
  served: Served,
): Handlers<'alarm' | 'status' | 'defragment' | 'hash' | 'hashKV' | 'snapshot'> {
  const { member, members, room } = served;
  const { etcd } = member;
  // The alarm is that of the whole store, so it always names the first member.
  const alarms = () => (etcd.isFull() ? [{ memberId: members.list()[0]?.id, alarm: noSpace }] : []);
  return {
    async alarm(request) {
      const action = enums.alarmAction[request.action];
      const before = alarms();
      if (action === 'get') return { alarms: before };
      if (request.alarm !== noSpace) return {};
      await etcd.execute({ type: 'alarm', isRaised: action === 'activate' });
      return { alarms: action === 'activate' ? alarms() : before };
    },
    async status() {
      const { role, term, leader, commitIndex, appliedIndex } = member.status();
      const size = BigInt(etcd.status().diskBytes);
      return {
        header: headerOf(served),
        version,
        dbSize: size,
        dbSizeInUse: size,
        leader: members.list().find(({ name }) => name === leader)?.id,
        raftIndex: BigInt(commitIndex),
        raftTerm: BigInt(term),
        raftAppliedIndex: BigInt(appliedIndex),
        isLearner: role === 'Learner',
        errors: [
          ...(leader === undefined ? [new StoreError('no-leader').message] : []),
          ...alarms().map(({ memberId }) => `memberID:${memberId} alarm:NOSPACE `),
        ],
      };
    },
    // The store's files have no holes: it replaces them by itself when they have grown.
    defragment: async () => ({}),
    hash: () => hashOf(served, 0),
    hashKV: ({ revision }) => hashOf(served, Number(revision)),
    async *snapshot() {
      await room.turn();
      const giveBack = holdKeys(served);
      try {
        const { lengthBytes, chunks } = await writeBackup(etcd.contents(), room.turn);
        let remainingBytes = lengthBytes;
        for await (const blob of chunks) {
          remainingBytes -= blob.length;
          yield { blob, remainingBytes: BigInt(remainingBytes) };
        }
      } finally {
        giveBack();
      }
    },
  };
}

/** Members that agree have the same hash. Unlike etcd's, it covers the keys at one revision and not their history. */
async function hashOf(served: Served, revision: number): Promise<Sent<'HashResponse'>> {
  const { member, room } = served;
  await room.turn();
  const giveBack = holdKeys(served);
  try {
    const all = { type: 'read', key: '\0', rangeEnd: afterAllKeys, revision } as const;
    const answer = await member.etcd.execute(all, { isLocal: true });
    const spend = pacer(room.turn);
    let hash = 0;
    for (const { key, value, modRevision } of answer.items) {
      for (const bytes of [keyToBytes(`${key}\0${modRevision}\0`), value.bytes()])
        hash = crc32c(bytes, 0, bytes.length, hash);
      await spend(bytesPerKey + key.length + value.bytes().length);
    }
    const compactRevision = BigInt(member.etcd.status().compactRevision || -1);
    return { header: headerOf(served, answer.revision), hash, compactRevision };
  } finally {
    giveBack();
  }
}

/** Takes the room for a list of all keys, or throws. Returns how to give it back. */
function holdKeys({ member, room }: Served): () => void {
  const bytes = member.etcd.status().keyCount * bytesPerKey;
  if (!room.take('bytes', bytes)) throw new StoreError('too-many-requests');
  return () => room.give('bytes', bytes);
}
