import path from 'node:path';
import { rm } from '../../../../platform/real/systems/index.ts';
import { saveLabEntries } from '../../../../tools/shared/index.ts';
import { readKubeconfigText, withName } from '../../cluster/connection/kubeconfig.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { type OpenLab, openLab } from '../../cluster/lab/open-lab.ts';
import { secondKubeconfigIn } from './lesson-files.ts';

export interface SecondClusterPlaces {
  readonly cliPath: string;
  /** The learner's folder of the lesson. The cluster's data is kept beside it. */
  readonly folder: string;
  onLog(line: string): void;
}

/** A small cluster beside the lab's, for a lesson about several clusters. */
export interface SecondCluster {
  /** Undefined while it does not run. */
  readonly session: LabSession | undefined;
  /** Starts it, and makes it a context in the lesson's terminals. */
  start(): Promise<void>;
  stop(): Promise<void>;
  /** Stops it and deletes its data. */
  remove(): Promise<void>;
}

/** Prepares a cluster of one node. name: the name of its context. */
export function createSecondCluster(name: string, { cliPath, folder, onLog }: SecondClusterPlaces): SecondCluster {
  const contextFile = secondKubeconfigIn(folder);
  const dataDir = path.dirname(contextFile);
  let lab: OpenLab | undefined;
  return {
    get session() {
      return lab?.session;
    },
    async start() {
      const kubeconfigPath = path.join(dataDir, 'kubeconfig');
      lab ??= await openLab(
        {
          cliPath,
          dataDir,
          kubeconfigPath,
          nodes: 1,
          unknownImages: 'error',
          strictInit: false,
          downloads: false,
          onLog,
        },
        () => undefined,
      );
      await saveLabEntries(contextFile, withName(await readKubeconfigText(kubeconfigPath), name), onLog);
    },
    async stop() {
      lab?.session.dispose();
      await lab?.owned?.stop();
      lab = undefined;
    },
    async remove() {
      await this.stop();
      await rm(dataDir, { recursive: true, force: true });
    },
  };
}
