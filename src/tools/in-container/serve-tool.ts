import type { ByteReader } from '../../base/index.ts';
import type { FromTool, ToolStart, ToTool } from '../../formats/messages/index.ts';
import { encodeFrame, readFrames } from '../../platform/real/index.ts';
import { runHelm } from '../helm/index.ts';
import { runKubectl } from '../kubectl/index.ts';
import { createRemoteMachine, type Machine, type RemoteMachine, withLanguage } from '../shared/index.ts';
import { createContainerMachine } from './container-machine.ts';

/**
 * Runs one command line of a container. The lab's messages come from `input`, and the tool's go to `write`. Resolves
 * when the input ends, and rejects if the tool crashes. The lab ends the tool after its message `exit`.
 */
export function serveContainerTool(input: ByteReader, write: (frame: Uint8Array) => void): Promise<void> {
  const send = (message: FromTool): void => write(encodeFrame(message));
  return new Promise((resolve, reject) => {
    const start = (message: ToolStart): RemoteMachine => {
      const [name, ...args] = message.args;
      const remote = createRemoteMachine(message, send);
      withLanguage(createContainerMachine(remote))
        .then((machine) => run(name, machine, args))
        .then((exitCode) => send({ type: 'exit', exitCode }))
        .catch(reject);
      return remote;
    };
    receive(input, start).then(resolve, reject);
  });
}

async function receive(input: ByteReader, start: (message: ToolStart) => RemoteMachine): Promise<void> {
  let remote: RemoteMachine | undefined;
  for await (const message of readFrames(input) as AsyncIterable<ToTool>) {
    if (message.type === 'start') remote = start(message.start);
    else remote?.receive(message);
  }
}

async function run(name: string | undefined, machine: Machine, args: readonly string[]): Promise<number> {
  if (name === 'kubectl') return runKubectl(machine, args);
  if (name === 'helm') return runHelm(machine, args);
  const { runEtcdctl, runEtcdutl } = await import('../etcdctl/index.ts');
  return (name === 'etcdctl' ? runEtcdctl : runEtcdutl)(machine, args);
}
