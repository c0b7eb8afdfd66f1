import { inEnglish, type Message, say } from './message.ts';
import { serverMessage } from './server-text.ts';

/** The file in a running lab's folder that lists the computer's ports of its Services and containers. */
export const openPortsFile = 'open-ports';

/** The variable in which a window tells a lab its name, for the messages of other labs. */
export const labNameVariable = 'DRYDOCK_LAB_NAME';

/** Why a port of the computer does not lead to what has asked for it. */
export type PortProblem = { readonly port: number } & (
  | { readonly cause: 'Lab'; readonly lab: string }
  /** `Released`: no window shows the lab. `Privileged`: the port needs root. */
  | { readonly cause: 'SameLab' | 'Program' | 'Reserved' | 'Privileged' | 'Released' }
  /** The port is open at 127.0.0.1, but another program listens at ::1, or at all IPv4 addresses. */
  | { readonly cause: 'SharedIpv6' | 'SharedIpv4' }
);

/** False if the port is open at 127.0.0.1, even though another program has it too. */
export function isPortClosed(problem: PortProblem | undefined): boolean {
  return problem !== undefined && problem.cause !== 'SharedIpv6' && problem.cause !== 'SharedIpv4';
}

/** Says who holds a port. */
export function portProblemMessage(problem: PortProblem): Message {
  const { port } = problem;
  switch (problem.cause) {
    case 'Lab':
      return serverMessage('Port {0} of this computer is used by the lab “{1}”.', port, problem.lab);
    case 'SameLab':
      return serverMessage('Port {0} of this computer is used by another container or Service of this lab.', port);
    case 'Program':
      return serverMessage('Port {0} of this computer is used by another program.', port);
    case 'Reserved':
      return serverMessage(
        'Port {0} is reserved by the system, as Windows does for Hyper-V and WSL. To see such ports there, run “{1}”.',
        port,
        'netsh interface ipv4 show excludedportrange protocol=tcp',
      );
    case 'Privileged':
      return serverMessage('Port {0} needs root on this computer, like all ports below 1024.', port);
    case 'Released':
      return serverMessage('Port {0} is closed until a window shows this lab again.', port);
    case 'SharedIpv6':
      return serverMessage(
        'Another program listens on port {0} over IPv6, so localhost:{0} leads to that program. Use 127.0.0.1:{0}, or another port.',
        port,
      );
    case 'SharedIpv4':
      return serverMessage(
        'Another program listens on port {0} too, and 127.0.0.1:{0} now leads to the lab instead. To reach both, use another port.',
        port,
      );
  }
}

/** The same as a server text, for an event, an error or a warning. */
export function portProblemText(problem: PortProblem): string {
  return say(portProblemMessage(problem), inEnglish);
}
