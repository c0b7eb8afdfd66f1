import { replicationControllerKind } from '../replicaset/kind.ts';
import { startReplicaController } from '../replicaset/controller.ts';
import type { StartController } from '../shared/context.ts';

/** Kubernetes: the replicationcontroller controller. It works like the replicaset controller, for another kind. */
export const startReplicationController: StartController = (context) =>
  startReplicaController(context, replicationControllerKind);
