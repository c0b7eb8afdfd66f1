import { type Disposable, toDisposable } from '../../base/index.ts';
import { clockName, clocks, formatTime, type LabClock } from '../../kubernetes/api/index.ts';
import {
  type Client,
  ignoring,
  type InformerFactory,
  type RetriedWrites,
  unlessGone,
} from '../../kubernetes/client/index.ts';
import type { AdjustableClock, Clock } from '../../platform/index.ts';

export interface ClockRunnerOptions {
  readonly client: Client;
  readonly writes: RetriedWrites;
  readonly informers: InformerFactory;
  readonly clock: AdjustableClock;
  /** The clock of the real machine. */
  readonly machineClock: Clock;
  /** Called after each change of the clock's speed. */
  readonly onSpeed: () => void;
  readonly onError: (error: unknown) => void;
}

/** Lets the cluster's time pass as the Clock object says. The object always exists. */
export function runClock(options: ClockRunnerOptions): Disposable {
  const { client, writes, informers, clock, onSpeed, onError } = options;
  const resource = client.resource(clocks);
  let isFirst = true;
  const setSpeed = (speed: number) => {
    if (speed === clock.speed) return;
    clock.setSpeed(speed);
    onSpeed();
  };
  const initial = {
    apiVersion: 'lab.drydock.dev/v1alpha1',
    kind: 'Clock',
    metadata: { name: clockName },
    spec: { speed: 1 },
  } as const;
  const create = () =>
    writes.run(`Clock ${clockName}`, () => ignoring(['AlreadyExists'], resource.create(initial))).catch(onError);
  const resetSpeed = () => unlessGone(resource.patch({ name: clockName }, { spec: { speed: clock.speed } }));
  const follow = (object: LabClock) => {
    const wasFirst = isFirst;
    isFirst = false;
    const { speed = 1 } = object.spec;
    // A new start begins slowly. Otherwise somebody who comes back after a week would find time racing.
    if (wasFirst && speed !== 1) return writes.run("The Clock's speed", resetSpeed).catch(onError);
    setSpeed(speed);
    // After a start, the cluster may be less far ahead than before.
    if (!wasFirst && object.status?.speed === speed) return;
    return writeClockStatus(options).catch(onError);
  };
  const informer = informers.informer(clocks);
  void informer.waitForSync().then(() => {
    if (informer.lister.get('', clockName) === undefined) void create();
  });
  const registration = informer.addEventHandler({
    onAdd: (object) => void follow(object),
    onUpdate: (_old, object) => void follow(object),
    onDelete() {
      setSpeed(1);
      void create();
    },
  });
  return toDisposable(() => {
    registration.dispose();
    clock.setSpeed(1);
  });
}

/** Writes the speed and both times into the Clock object. Its readers compute the cluster's time from them. */
export function writeClockStatus(
  options: Pick<ClockRunnerOptions, 'client' | 'writes' | 'clock' | 'machineClock'>,
): Promise<void> {
  const { client, writes, clock, machineClock } = options;
  return writes.run("The Clock's status", () => {
    const status = { speed: clock.speed, time: formatTime(clock.nowMs()), realTime: formatTime(machineClock.nowMs()) };
    return unlessGone(client.resource(clocks).patch({ name: clockName }, { status }, { subresource: 'status' }));
  });
}
