import { messageOf } from '../../../base/index.ts';
import {
  type ControlPlane,
  controlPlaneName,
  type DiskTrouble,
  forbidden,
  formatTime,
  newInvalidError,
} from '../../../kubernetes/api/index.ts';
import type { ComputedResource } from '../../../control-plane/apiserver/index.ts';
import type { ControlPlanes } from './control-planes.ts';
import type { EtcdWorld } from './etcd-home.ts';
import { labObject, liveObjects } from './live-objects.ts';

/** No event says that a disk has become full, or has room again. */
const diskPollMs = 2_000;

/** The resource controlplanes. It answers at once, and then changes the number. */
export function controlPlaneObject(
  planes: ControlPlanes,
  { clock, machineClock }: EtcdWorld,
  diskTrouble: () => DiskTrouble | undefined,
): ComputedResource {
  let written: Pick<ControlPlane, 'apiVersion' | 'kind' | 'metadata'> = labObject(
    'ControlPlane',
    controlPlaneName,
    formatTime(clock.nowMs()),
  );
  /** Undefined while no change is going on. */
  let wanted: number | undefined;
  let message: string | undefined;

  const make = (): readonly ControlPlane[] => {
    const { quorum, hasQuorum, planes: all } = planes;
    const readyReplicas = all.filter((plane) => planes.isServing(plane) && plane.isReachable).length;
    const disk = diskTrouble();
    const status = {
      replicas: all.length,
      readyReplicas,
      quorum,
      hasQuorum,
      ...(message && { message }),
      ...(disk && { disk }),
    };
    return [{ ...written, spec: { replicas: wanted ?? all.length }, status }];
  };
  const live = liveObjects({ clock: machineClock, make, planes, pollMs: diskPollMs });
  /** The wish may change again meanwhile. */
  const follow = async () => {
    try {
      while (wanted !== undefined && wanted !== planes.planes.length) await planes.scale(wanted);
    } catch (error) {
      message = `The number of control planes could not be changed to ${wanted}: ${messageOf(error)}`;
    }
    wanted = undefined;
    live.list();
  };

  return Object.assign(live, {
    async update(object, isDryRun) {
      const { spec, status, ...rest } = object as ControlPlane;
      const refusal = spec.replicas === status.replicas ? undefined : planes.refusal();
      if (refusal !== undefined)
        throw newInvalidError('lab.drydock.dev', 'ControlPlane', controlPlaneName, [
          forbidden('spec.replicas', refusal),
        ]);
      if (isDryRun) return object;
      const isFollowing = wanted !== undefined;
      [written, wanted, message] = [rest, spec.replicas, undefined];
      if (!isFollowing) void follow();
      return live.get(controlPlaneName) ?? object;
    },
  } satisfies Partial<ComputedResource>);
}
