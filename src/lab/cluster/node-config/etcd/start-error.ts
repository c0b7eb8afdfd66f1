/** Ends etcd before it serves. */
export class StartError extends Error {
  /** The `msg` of etcd's last log line. The error's own message is the field `error`. */
  readonly step: string;

  constructor(step: string, message: string) {
    super(message);
    this.step = step;
  }
}
