import { defineScp, steps } from '../../../linux/commands/scp/index.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import type { NodeAccess } from './node-access.ts';
import { runRemote } from './remote-session.ts';

/** Copies files between nodes. */
export const scp = (node: NodeAccess): Program =>
  defineScp({
    runRemote: (process, login, { kind, path }, transfer) =>
      runRemote(node, process, login, (remote) => steps[kind](remote, path, transfer).then(() => 0), { tty: false }),
  });
