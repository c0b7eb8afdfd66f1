export interface PackageOptions {
  /** Where downloads are kept. */
  readonly cacheFolder: string;
  /** Where npm works. The caller removes it at the end. */
  readonly scratchFolder: string;
  /** If false, no other Node.js is fetched or used, and npm and pip have only their caches. */
  readonly downloads: boolean;
  /** The user's variables, which say where npm and the registry are. */
  readonly environment: NodeJS.ProcessEnv;
}
