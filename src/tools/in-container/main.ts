import type { FromTool, ToolStart, ToTool } from '../../formats/messages/index.ts';
import { encodeFrame, readFrames, toByteReader } from '../../platform/real/index.ts';
import { runHelm } from '../helm/index.ts';
import { runKubectl } from '../kubectl/index.ts';
import { createRemoteMachine, type Machine, type RemoteMachine, withLanguage } from '../shared/index.ts';
import { createContainerMachine } from './container-machine.ts';

/** Runs one command line of a container. The lab ends this process after `exit`. */
const send = (message: FromTool): void => void process.stdout.write(encodeFrame(message));

function start(message: ToolStart): RemoteMachine {
  const [name, ...args] = message.args;
  const remote = createRemoteMachine(message, send);
  void withLanguage(createContainerMachine(remote))
    .then((machine) => run(name, machine, args))
    .then((exitCode) => send({ type: 'exit', exitCode }));
  return remote;
}

async function run(name: string | undefined, machine: Machine, args: readonly string[]): Promise<number> {
  if (name === 'kubectl') return runKubectl(machine, args);
  if (name === 'helm') return runHelm(machine, args);
  const { runEtcdctl, runEtcdutl } = await import('../etcdctl/index.ts');
  return (name === 'etcdctl' ? runEtcdctl : runEtcdutl)(machine, args);
}

async function serve(): Promise<void> {
  let remote: RemoteMachine | undefined;
  for await (const message of readFrames(toByteReader(process.stdin)) as AsyncIterable<ToTool>) {
    if (message.type === 'start') remote = start(message.start);
    else remote?.receive(message);
  }
}

// The input ends if the lab was killed.
void serve().finally(() => process.exit(1));
