import { createMutexByKey, type Disposable } from '../../base/index.ts';
import { hasReason, type Machine, machines, nodes } from '../../kubernetes/api/index.ts';
import type { Client, InformerFactory } from '../../kubernetes/client/index.ts';

export interface MachineRunnerOptions {
  readonly client: Client;
  readonly informers: InformerFactory;
  /** Adds a machine and switches it on, or returns why it can't. isNew: if it exists, restarts it. */
  readonly add: (name: string, isNew: boolean) => string | undefined;
  /** Removes a machine. Returns false if the cluster cannot be without it. */
  readonly remove: (name: string) => Promise<boolean>;
  readonly onError: (error: unknown) => void;
}

/** Carries out the Machine objects: each is a node more. They are still there after a restart of the cluster. */
export function runMachines({ client, informers, add, remove, onError }: MachineRunnerOptions): Disposable {
  const start = async (machine: Machine) => {
    const isNew = machine.status?.phase !== 'Running';
    const refusal = add(machine.metadata.name, isNew);
    if (!isNew && refusal === undefined) return;
    const status = { phase: refusal === undefined ? 'Running' : 'Failed', message: refusal ?? null };
    await client.resource(machines).patch(machine.metadata, { status }, { subresource: 'status' });
  };
  /** Kubernetes: the Cluster API deletes the Node of a deleted Machine, too. */
  const end = async ({ metadata: { name } }: Machine) => {
    if (await remove(name)) await client.resource(nodes).delete({ name });
  };
  const inTurnOf = createMutexByKey();
  /** Handles the changes of each name in order: a new Machine may have the name of one that is still being removed. */
  const inTurn = (handle: (machine: Machine) => Promise<void>) => (machine: Machine) =>
    void inTurnOf(machine.metadata.name, () => handle(machine)).catch((error: unknown) => {
      if (!hasReason(error, 'NotFound')) onError(error);
    });
  /** Clearing the status restarts a machine with its disk, so that it registers a deleted Node again. */
  const onUpdate = (old: Machine, machine: Machine) => {
    if (old.status?.phase !== undefined && machine.status?.phase === undefined) inTurn(start)(machine);
  };
  return informers.informer(machines).addEventHandler({ onAdd: inTurn(start), onUpdate, onDelete: inTurn(end) });
}
