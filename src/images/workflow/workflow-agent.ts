/**
 * The two programs that connect the container of a workflow's job with its runner (src/tools/workflow). They only pass
 * messages on. The runner decides what a call may do.
 */
import { createDeferred, createMutex, decodeBase64, encodeBase64 } from '../../base/index.ts';
import type { AgentMessage, RunnerMessage } from '../../formats/messages/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { linesOf, programName } from '../../linux/lib/index.ts';

const inputBytesMax = 1024 * 1024;

/** For each agent, the programs that wait for the runner, by their process numbers. */
const callsOf = new WeakMap<Process, Map<number, (message: RunnerMessage) => void>>();

/** The first process of the container. It ends with its input, so no container outlives its runner. */
export const workflowAgent: Program = async (process) => {
  const calls = new Map<number, (message: RunnerMessage) => void>();
  callsOf.set(process, calls);
  for await (const line of linesOf(process, '-')) {
    const message = JSON.parse(line) as RunnerMessage;
    calls.get(message.id)?.(message);
  }
  return 0;
};

/** `git` and `docker` in such a container. */
export const workflowCall: Program = (process) => {
  const agent = process.system.process(1);
  const calls = agent && callsOf.get(agent);
  if (!agent || !calls) return process.complain(`${programName(process)}: works only in a step of a workflow`, 127);
  const id = process.pid;
  const tell = (message: AgentMessage) => agent.print(`${JSON.stringify(message)}\n`);
  const ended = createDeferred<number>();
  const obey = async (message: RunnerMessage) => {
    if ('exitCode' in message) ended.resolve(message.exitCode);
    else if ('data' in message) await process.write(message.descriptor, decodeBase64(message.data) ?? '');
    else await tell({ id, input: encodeBase64(await process.readAll(0, inputBytesMax)) });
  };
  const inTurn = createMutex();
  calls.set(id, (message) => void inTurn(() => obey(message)).catch(ended.reject));
  process.onExit(() => calls.delete(id));
  const args = [programName(process), ...process.args.slice(1)];
  tell({ id, args, folder: process.workingFolder, environment: Object.fromEntries(process.environment) }).catch(
    ended.reject,
  );
  return process.block(ended.promise);
};
