/** Receives the changes below a watched folder. Paths are absolute. */
export interface TreeListener {
  /** False for a file or a folder whose changes are of no interest. It must then be false for all below it. */
  matters(path: string): boolean;
  /** Something was written, created, renamed or removed. A folder stands for all that is in it. */
  onChange(path: string): void;
  /** A folder can't be watched, as when the system's limit is reached. The others still are. */
  onError(error: unknown): void;
}
