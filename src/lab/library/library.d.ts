export interface ClusterOptions {
  /** How many nodes, from 1 to 5,000. Default: 3. */
  readonly nodes?: number;
  /** A folder in which the cluster keeps its data for a later start. Default: it keeps nothing. */
  readonly dataDir?: string;
  /**
   * As in Linux, a container's PID 1 ignores a signal that it has no handler for, and is killed after the grace period.
   * With false, such a signal ends it at once, which is simulated. Default: true.
   */
  readonly strictInit?: boolean;
}

export interface Cluster {
  /** The path of an administrator's kubeconfig. */
  readonly kubeconfig: string;
  /**
   * Ends the cluster and its containers. Without `dataDir`, its files are deleted. It can be called again. Rejects with
   * the cause if the cluster could not save its state, as on a full disk. The cluster has ended then too.
   */
  stop(): Promise<void>;
}

/**
 * Starts a Kubernetes cluster in a process of its own, on a free port of 127.0.0.1. Resolves when all nodes are Ready
 * and the system's pods run, and rejects with the reason if it can't start. A cluster that is not stopped ends with
 * this process. Windows kills it then, and the next cluster deletes its temporary files.
 */
export declare function startCluster(options?: ClusterOptions): Promise<Cluster>;
