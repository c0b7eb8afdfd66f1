import type { Disposable } from '../../base/index.ts';
import type { JsonObject, ObjectRef } from '../../kubernetes/api/index.ts';
import type { Machine } from '../../tools/shared/index.ts';
import type { ClusterAdapter } from '../clusters/cluster.ts';
import { createLabCluster } from '../clusters/lab/lab-cluster.ts';
import type { ProjectFile } from '../files/project-files.ts';
import { createImageHost, type ImageHost } from '../images/image-host.ts';
import type { KnownRendering } from '../render/part.ts';

/** What lasts from one run to the next. It serves one run at a time, and holds only what the last one has used. */
export interface RunHost extends Disposable {
  readonly machine: Machine;
  readonly cluster: ClusterAdapter;
  readonly images: ImageHost;
  projectFiles: readonly ProjectFile[];
  /** By the source as JSON. */
  renderings: ReadonlyMap<string, KnownRendering>;
  /** By `refKey`: the objects that a run has written, or has found as their manifests want them. */
  readonly settled: Map<string, SettledObject>;
  /** The kinds that the last plan has listed, each with its namespace. */
  readonly listedKinds: Map<string, Omit<ObjectRef, 'name'>>;
  /** By uid: the objects that have left the sources, and that the user wants to keep. */
  readonly kept: Set<string>;
  /** So many runs in a row have left their clean-up to the next one. */
  postponedCleanUps: number;
}

/** A manifest, and the live object as it was when a write of that manifest would have changed nothing. */
interface SettledObject {
  readonly body: JsonObject;
  readonly live: JsonObject;
}

/** Connects at the first run, and disposes of the cluster with itself. */
export function createRunHost(machine: Machine, cluster: ClusterAdapter = createLabCluster(machine)): RunHost {
  return {
    machine,
    cluster,
    images: createImageHost(machine),
    projectFiles: [],
    renderings: new Map(),
    settled: new Map(),
    listedKinds: new Map(),
    kept: new Set(),
    postponedCleanUps: 0,
    dispose: () => cluster.dispose(),
  };
}

/** A host for a context of the user's kubeconfig, or without one for the lab. */
export async function createHostFor(machine: Machine, context: string | undefined): Promise<RunHost> {
  if (context === undefined) return createRunHost(machine);
  const { createLocalCluster } = await import('../clusters/local/local-cluster.ts');
  return createRunHost(machine, createLocalCluster(machine, context));
}
