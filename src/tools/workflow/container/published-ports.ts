import { createDeferred } from '../../../base/index.ts';
import { type EngineClient, ifFound } from '../../docker/index.ts';
import type { Print } from './agent-calls.ts';
import { fileEntry, type JobContainer, runnerFolder } from './job-container.ts';

const program = `${runnerFolder}/forward`;

interface Inspected {
  readonly State: { readonly Running: boolean };
  readonly NetworkSettings: {
    /** In the default network. Empty if the container is not in it. */
    readonly IPAddress: string;
    readonly Ports: Readonly<Record<string, readonly { readonly HostPort: string }[] | null>> | null;
  };
}

interface Forward {
  readonly containerId: string;
  stop(): Promise<unknown>;
}

/**
 * On GitHub, a step and Docker share one machine, so `docker run -p` opens a port at the step's localhost. Here a program
 * in the job's container passes such a port on. It ends with that container at the latest.
 */
export class PublishedPorts {
  private readonly engine: EngineClient;
  private readonly job: JobContainer;
  private readonly forwards = new Set<Forward>();

  constructor(engine: EngineClient, job: JobContainer) {
    this.engine = engine;
    this.job = job;
  }

  /** Opens the ports of a container that has just started. `print` gets the reason if one can't be opened. */
  async open(containerId: string, print: Print): Promise<void> {
    await this.closeUnused();
    const { IPAddress = '', Ports } = (await this.inspect(containerId))?.NetworkSettings ?? {};
    if (IPAddress === '') return;
    for (const [target, bindings] of Object.entries(Ports ?? {}))
      for (const { HostPort } of bindings ?? [])
        await this.forward(containerId, [HostPort, IPAddress, target.replace('/tcp', '')], print);
  }

  /** Closes the ports of containers that have ended. */
  async closeUnused(): Promise<void> {
    for (const forward of this.forwards)
      if ((await this.inspect(forward.containerId))?.State.Running !== true) await forward.stop();
  }

  private inspect(containerId: string): Promise<Inspected | undefined> {
    return ifFound(this.engine.get<Inspected>(`/containers/${containerId}/json`));
  }

  private async forward(containerId: string, args: readonly string[], printError: Print): Promise<void> {
    await this.job.put([fileEntry(program, '#!drydock workflow-forward\n', 0o755)]);
    const stopping = new AbortController();
    const listening = createDeferred<void>();
    const print: Print = async (descriptor, data) => (descriptor === 1 ? listening.resolve() : printError(2, data));
    const ended = this.job
      .run({ args: [program, ...args], folder: '/', environment: {}, print }, stopping.signal)
      .catch(() => undefined) // the job's container is gone
      .then(() => this.forwards.delete(forward));
    const forward: Forward = {
      containerId,
      stop() {
        stopping.abort();
        return ended;
      },
    };
    this.forwards.add(forward);
    await Promise.race([listening.promise, ended]);
  }
}
