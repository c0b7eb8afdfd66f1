import type { UserInfo } from '../../../control-plane/apiserver/index.ts';
import type { Client, Transport } from '../../../kubernetes/client/index.ts';
import type { Disks } from '../../../nodes/containers/index.ts';
import type { Network } from '../../../nodes/network/index.ts';
import type { Clock, World } from '../../../platform/index.ts';
import type { ClusterSpec } from '../cluster-spec.ts';
import type { ControlPlanes } from '../control-planes/index.ts';
import type { Keyring } from '../keyring.ts';
import type { restoreObjects } from '../restore/restore-objects.ts';

/** The parts of a running cluster that the nodes' files act on. */
export interface ClusterHandles {
  /** Its clock is the cluster's. */
  readonly world: World;
  readonly machineClock: Clock;
  readonly spec: ClusterSpec;
  readonly network: Network;
  readonly disks: Disks;
  readonly planes: ControlPlanes;
  readonly keyring: Keyring;
  readonly restores: ReturnType<typeof restoreObjects>;
  /** Acts as the lab itself. */
  readonly labClient: Client;
  /** Connects a component to the API server. */
  transportFor(user: UserInfo): Transport;
}
