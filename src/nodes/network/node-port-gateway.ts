import { type ByteDuplex, type Disposable, isPortClosed, type PortProblem, portProblemText } from '../../base/index.ts';
import type { Clock, ComputerPorts, PortClaim } from '../../platform/index.ts';
import { forwardConnection } from './forward-connection.ts';
import type { RuleTable } from './proxy/rule-table.ts';

/** Opens node ports on the real machine's loopback. Each port has one listener for the whole cluster. */
export interface NodePortGateway extends Disposable {
  /** Sets the current rules of a node. This is cheap if nodes share one table object. */
  setTable(nodeName: string, table: RuleTable): void;
}

/** A node port that another program or lab has on the real machine. */
export interface NodePortProblem {
  /** The first node whose rules contain the port. */
  readonly nodeName: string;
  readonly port: number;
  readonly servicePortName: string;
  readonly message: string;
  readonly problem: PortProblem;
  /** True once the port is free, no longer wanted, or has another problem. */
  readonly isOver: () => boolean;
}

export interface NodePortGatewayOptions {
  readonly computerPorts: ComputerPorts;
  readonly clock: Clock;
  /** Connects to a node's port like a client outside the cluster. */
  readonly connect: (port: number, isCheck: boolean) => Promise<ByteDuplex>;
  readonly onProblem: (problem: NodePortProblem) => void;
}

interface OpenPort {
  claim: PortClaim | undefined;
  closed: boolean;
}

/** Creates a gateway without open ports. dispose() closes all ports. */
export function createNodePortGateway({
  computerPorts,
  clock,
  connect,
  onProblem,
}: NodePortGatewayOptions): NodePortGateway {
  const tables = new Map<string, RuleTable>();
  const users = new Map<RuleTable, number>();
  const ports = new Map<number, OpenPort>();
  let disposed = false;

  const open = async (nodeName: string, port: number, servicePortName: string) => {
    const entry: OpenPort = { claim: undefined, closed: false };
    ports.set(port, entry);
    const report = (): void => {
      const problem = entry.claim?.problem;
      if (problem === undefined) return;
      const name = `port "nodePort for ${servicePortName}" (127.0.0.1:${port}/tcp4)`;
      const what = isPortClosed(problem) ? `can't open ${name}, skipping it` : name;
      const isOver = (): boolean => entry.closed || entry.claim?.problem !== problem;
      onProblem({ nodeName, port, servicePortName, message: `${what}: ${portProblemText(problem)}`, problem, isOver });
    };
    const forward = (outside: ByteDuplex) =>
      void forwardConnection(outside, clock, (isCheck) => connect(port, isCheck));
    entry.claim = await computerPorts.claim(port, forward, report);
    if (entry.closed) entry.claim.dispose();
    else report();
  };
  const close = (port: number, entry: OpenPort) => {
    ports.delete(port);
    entry.closed = true;
    entry.claim?.dispose();
  };
  return {
    setTable(nodeName, table) {
      const old = tables.get(nodeName);
      if (disposed || old === table) return;
      tables.set(nodeName, table);
      const newUsers = (users.get(table) ?? 0) + 1;
      users.set(table, newUsers);
      const oldUsers = old === undefined ? 0 : (users.get(old) ?? 1) - 1;
      if (old !== undefined && oldUsers === 0) users.delete(old);
      else if (old !== undefined) users.set(old, oldUsers);
      if (newUsers > 1 && (old === undefined || oldUsers > 0)) return; // same tables, so same ports
      const wanted = new Map<number, string>();
      for (const one of users.keys())
        for (const [port, ports] of one.byNodePort)
          for (const { protocol, name } of ports) if (protocol === 'TCP') wanted.set(port, name);
      for (const [port, entry] of [...ports]) if (!wanted.has(port)) close(port, entry);
      for (const [port, name] of wanted) if (!ports.has(port)) void open(nodeName, port, name);
    },
    dispose() {
      disposed = true;
      for (const [port, entry] of [...ports]) close(port, entry);
    },
  };
}
