/** The engine refuses a request. `status` is the HTTP status, and the message has Docker's own words if it has some. */
export class DockerError extends Error {
  readonly status: number;
  constructor(status: number, message: string) {
    super(message);
    this.name = 'DockerError';
    this.status = status;
  }
}

/** A RUN of a build has failed. `docker build` ends with the same exit code. */
export class CommandFailed extends DockerError {
  readonly exitCode: number;
  constructor(command: string, exitCode: number) {
    super(400, `The command '${command}' returned a non-zero code: ${exitCode}`);
    this.exitCode = exitCode;
  }
}

/** Throws a DockerError. */
export function refuse(status: number, message: string): never {
  throw new DockerError(status, message);
}
