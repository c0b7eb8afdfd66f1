import { type Disposable, toDisposable } from '../../base/index.ts';
import { clockName, clocks, formatTime, hasReason, type LabClock } from '../../kubernetes/api/index.ts';
import type { Client, InformerFactory } from '../../kubernetes/client/index.ts';
import type { AdjustableClock, Clock } from '../../platform/index.ts';

export interface ClockRunnerOptions {
  readonly client: Client;
  readonly informers: InformerFactory;
  readonly clock: AdjustableClock;
  /** The clock of the real machine. */
  readonly machineClock: Clock;
  /** Called after each change of the clock's speed. */
  readonly onSpeed: () => void;
  readonly onError: (error: unknown) => void;
}

/** Lets the cluster's time pass as the Clock object says. The object always exists. */
export function runClock({ client, informers, clock, machineClock, onSpeed, onError }: ClockRunnerOptions): Disposable {
  const resource = client.resource(clocks);
  let isFirst = true;
  const setSpeed = (speed: number) => {
    if (speed === clock.speed) return;
    clock.setSpeed(speed);
    onSpeed();
  };
  const create = () =>
    resource
      .create({
        apiVersion: 'lab.drydock.dev/v1alpha1',
        kind: 'Clock',
        metadata: { name: clockName },
        spec: { speed: 1 },
      })
      .catch((error: unknown) => {
        if (!hasReason(error, 'AlreadyExists')) onError(error);
      });
  const follow = (object: LabClock) => {
    const wasFirst = isFirst;
    isFirst = false;
    const { speed = 1 } = object.spec;
    // A new start begins slowly. Otherwise somebody who comes back after a week would find time racing.
    if (wasFirst && speed !== 1) return resource.patch({ name: clockName }, { spec: { speed: 1 } }).catch(onError);
    setSpeed(speed);
    // After a start, the cluster may be less far ahead than before.
    if (!wasFirst && object.status?.speed === speed) return;
    return writeClockStatus(client, clock, machineClock).catch(onError);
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
export function writeClockStatus(client: Client, clock: AdjustableClock, machineClock: Clock): Promise<LabClock> {
  const status = { speed: clock.speed, time: formatTime(clock.nowMs()), realTime: formatTime(machineClock.nowMs()) };
  return client.resource(clocks).patch({ name: clockName }, { status }, { subresource: 'status' });
}
