import { type Disposable, jsonEqual } from '../../base/index.ts';
import type { JsonObject, ObjectRef } from '../../kubernetes/api/index.ts';
import { findLabAccess, type LabAccess } from '../../tools/docker/index.ts';
import { loadKubeconfig, type Machine, noLabError } from '../../tools/shared/index.ts';
import { createImageHost, type ImageHost } from '../images/index.ts';
import type { ProjectFile } from '../files/project-files.ts';
import { connectLab, type LabConnection } from '../clusters/connection.ts';
import type { KnownRendering } from '../render/part.ts';

/** What lasts from one run to the next. It serves one run at a time, and holds only what the last one has used. */
export interface RunHost extends Disposable {
  readonly machine: Machine;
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
  /** The lab as its administrator. Rejects with LabUnreachable if there is no lab. A stopped one fails at a request. */
  connect(): Promise<LabConnection>;
}

/** A manifest, and the live object as it was when a write of that manifest would have changed nothing. */
interface SettledObject {
  readonly body: JsonObject;
  readonly live: JsonObject;
}

/** Connects at the first run. The machine's KUBECONFIG must be the lab's own file, unless it has `labAccess`. */
export function createRunHost(machine: Machine & { readonly labAccess?: LabAccess }): RunHost {
  const images = createImageHost(machine);
  let connection: LabConnection | undefined;
  return {
    machine,
    images,
    projectFiles: [],
    renderings: new Map(),
    settled: new Map(),
    listedKinds: new Map(),
    kept: new Set(),
    postponedCleanUps: 0,
    async connect() {
      // A lab that has started again may have another port, and a new one has other certificates.
      const { apiServer } = await findLabAccess(machine).catch(async () => {
        throw noLabError(await loadKubeconfig(machine, ''), machine.errors.t);
      });
      if (connection !== undefined && jsonEqual(connection.server, apiServer)) return connection;
      connection?.dispose();
      connection = connectLab(machine, apiServer);
      return connection;
    },
    dispose() {
      connection?.dispose();
      images.dispose();
    },
  };
}
