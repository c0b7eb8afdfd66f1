import { serverText } from '../../base/index.ts';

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

/** Refuses a folder that is not trusted, and says how to trust it. The terminal's language is not known here. */
export function refuseUntilTrusted(message: string): never {
  const way = serverText('In VS Code, press F1 and run "Workspaces: Manage Workspace Trust" (작업 영역 신뢰 관리)');
  return refuse(403, `${message}. ${way}`);
}

/** Throws a DockerError. */
export function refuse(status: number, message: string): never {
  throw new DockerError(status, message);
}
