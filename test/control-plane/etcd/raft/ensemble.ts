import { decodeText, encodeText } from '../../../../src/base/index.ts';
import type { Etcd, Member, StoreError } from '../../../../src/control-plane/etcd/index.ts';
import { type MembersOptions, openMembers } from '../../../../src/control-plane/etcd/raft/index.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';

/** Members in a simulated world, three by default. They are named by their numbers. */
export async function openEnsemble(options: Partial<MembersOptions> = {}, world = createSimulatedWorld(1)) {
  const members = await openMembers({ ...world, count: 3, ...options });
  const { clock } = world;
  const member = (number: number) => members.list().find(({ name }) => name === `etcd-${number}`) as Member;
  const etcd = (number: number) => member(number).etcd;
  /** Lets time pass until the promise has settled. An error gives its message. */
  const outcome = async <T>(promise: Promise<T>): Promise<T | string> => {
    let isSettled = false;
    const settled = promise.catch((error: StoreError) => error.message).finally(() => (isSettled = true));
    await clock.advanceUntil(() => isSettled, 100_000);
    return settled;
  };
  return {
    world,
    clock,
    members,
    member,
    etcd,
    outcome,
    /** Gives the revision, or the message of the error. */
    put: (number: number, key: string, text = 'x') =>
      outcome(
        etcd(number)
          .execute({ type: 'put', key, value: encodeText(text) })
          .then(({ revision }) => revision),
      ),
    /** Like "etcd-1:Leader etcd-2:Follower". */
    roles: () =>
      members
        .list()
        .map(({ name, status }) => `${name}:${status().role}`)
        .join(' '),
    /** What each member has, like "a=1 b=2". */
    states: () => members.list().map((each) => stateOf(each.etcd)),
  };
}

function stateOf(etcd: Etcd): string {
  return etcd
    .contents()
    .items.map(({ key, value }) => `${key}=${decodeText(value.bytes())}`)
    .join(' ');
}
