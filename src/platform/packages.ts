/** The port to the npm registry. It is the only way in which the lab fetches something from other computers. */
export interface Packages {
  /** The version of the Node.js that runs the lab, e.g. 24.1.0. */
  readonly ownNodeVersion: string;
  /**
   * Fetches a version of Node.js such as 18.20.8, unless it is there already. If the registry does not have it for this
   * machine, takes the newest one of the same major version. Rejects with the reason, after a minute at the latest.
   */
  fetchNode(version: string, onProgress: DownloadProgress): Promise<NodeBinary>;
  /** Looks for what fetchNode has fetched. 'missing': it was asked for, but is not there. Never downloads. */
  findNode(version: string): Promise<NodeBinary | 'missing' | undefined>;
  /**
   * Runs the machine's npm in a new folder, without the scripts of packages. Resolves with its exit code, or with
   * undefined if the machine has no npm. The caller must check the files and arguments: npm has the user's rights.
   */
  runNpm(job: NpmJob): Promise<number | undefined>;
}

/** totalBytes is 0 if the server does not tell it. */
export type DownloadProgress = (doneBytes: number, totalBytes: number) => void;

/** A Node.js on the machine's disk. */
export interface NodeBinary {
  readonly path: string;
  readonly version: string;
  /** The flags that it knows. */
  readonly flags: readonly string[];
  /** True if it has a permission model, which keeps a program away from the user's files. */
  readonly canConfine: boolean;
}

export interface NpmJob {
  readonly args: readonly string[];
  /** The texts of package.json and package-lock.json, by these names. */
  readonly files: ReadonlyMap<string, string>;
  /** npm's output shows this path instead of the machine's folder. */
  readonly shownFolder: string;
  readonly signal: AbortSignal;
  onOutput(descriptor: 1 | 2, line: string): void;
  /** Called for each file in the folder after npm has succeeded. Paths are relative, with `/`. May throw to stop. */
  onFile(path: string, bytes: Uint8Array): void;
}
