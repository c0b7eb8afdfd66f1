import { type Disposable, Emitter, toDisposable } from '../../../base/index.ts';
import {
  type Etcd,
  isSharedStore,
  type Member,
  type Members,
  type MessageView,
  StoreError,
} from '../../../control-plane/etcd/index.ts';
import type { EtcdHome, EtcdWorld } from './etcd-home.ts';

/** The members of the lab's own etcd, whose number can change. */
export class Ensemble {
  /** There are new ones after each change between one member and more. */
  members: Members;
  private readonly home: EtcdHome;
  private readonly world: EtcdWorld;
  private readonly replaced = new Emitter<void>();

  constructor(home: EtcdHome, world: EtcdWorld, members: Members) {
    this.home = home;
    this.world = world;
    this.members = members;
  }

  get hasRaft(): boolean {
    return this.members.list().some(({ etcd }) => isSharedStore(etcd));
  }

  /** The member with the most changes. Throws StoreError no-leader without a quorum. */
  newest(): Etcd {
    const etcd = newestOf(this.members);
    if (etcd === undefined) throw new StoreError('no-leader');
    return etcd;
  }

  /** As Members.observe, but it goes on with new members. */
  observe(listener: (message?: MessageView) => void): Disposable {
    let observing = this.members.observe(listener);
    const replacing = this.replaced.event(() => {
      observing.dispose();
      observing = this.members.observe(listener);
    });
    return toDisposable(() => {
      replacing.dispose();
      observing.dispose();
    });
  }

  /** True if resize() replaces all members. No API server may run then. */
  needsMove(count: number): boolean {
    const needsRaft = count > 1;
    return needsRaft !== this.hasRaft;
  }

  /** Changes the number of members. Under Raft, they come and go one by one, and `leave` is called before each goes. */
  async resize(count: number, leave: (member: Member) => Promise<void>): Promise<void> {
    if (this.needsMove(count)) return this.move(count);
    const { members } = this;
    for (const { name } of members.list().filter((member) => member.status().role === 'Learner'))
      await members.remove(name);
    while (members.list().length < count) await members.promote((await members.add()).name);
    while (members.list().length > count) {
      const member = members.list().at(-1) as Member;
      await leave(member);
      await members.remove(member.name);
    }
  }

  /** The contents must have every write that is ever acknowledged, also to etcdctl while the members close. */
  private async move(count: number): Promise<void> {
    await this.newest().confirm?.();
    const etcd = this.newest();
    // Raft acknowledges nothing after the call of close, but forgets its keys. A single store finishes its writes.
    const early = this.hasRaft ? etcd.contents() : undefined;
    try {
      await this.members.close();
      this.members = await this.home.move(this.world, early ?? etcd.contents(), count);
    } catch (error) {
      this.members = await this.home.open(this.world);
      throw error;
    } finally {
      this.replaced.fire();
    }
  }
}

/** The member with the most changes, of those that are in touch with a quorum. */
export function newestOf(members: Members): Etcd | undefined {
  const reachable = members.list().filter((member) => member.status().isReachable);
  return reachable.map(({ etcd }) => etcd).sort((a, b) => b.status().revision - a.status().revision)[0];
}
