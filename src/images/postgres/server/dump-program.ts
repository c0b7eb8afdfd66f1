import { encodeText, serverText } from '../../../base/index.ts';
import { NetworkError } from '../../../linux/kernel/net/index.ts';
import type { ChildProcess, World } from '../../../platform/index.ts';
import { FileError, type OpenFile, type Process, type Program } from '../../../linux/kernel/index.ts';
import type { ProcessFiles } from '../../nodejs/child-run.ts';
import {
  askPassword,
  type Connection,
  connectTo,
  errorText,
  giveWay,
  openOutput,
  writeTo,
} from '../../../linux/lib/index.ts';
import { MessageQueue, packMessage, socketGreeting } from '../client/postgres-messages.ts';
import { readPasswordFile } from '../client/password-file.ts';
import { ownUserName } from '../client/psql-target.ts';
import { type DumpEvent, type DumpStart, unpackEvent } from './engine-events.ts';
import { startChild } from './start-child.ts';

/** How many may run at once. Each is a process of the machine. */
const dumpsMax = 4;
const dumpMemoryBytesMax = 512 * 1024 ** 2;
/** The timer multiplies this by the lab's speed, because a faster lab does not make a dump faster. */
const dumpMsMax = 5 * 60_000;

let dumpCount = 0;

/** `pg_dump`: the real program runs in a child process. Its connection and its output are the container's. */
export function createDumpProgram(world: World, processFiles: ProcessFiles | undefined): Program {
  return async (process) => {
    if (processFiles === undefined)
      return process.complain(serverText("pg_dump: this lab can't start child processes"), 126);
    if (dumpCount >= dumpsMax) return fail(process, serverText('this lab runs at most {0} dumps at once', dumpsMax));
    dumpCount++;
    const timer = world.clock.schedule(dumpMsMax * Math.max(1, world.clock.speed ?? 1), () => {
      const text = serverText(
        'in this lab, a dump may take at most {0} minutes. Is a transaction still open?',
        dumpMsMax / 60_000,
      );
      process.post(2, `pg_dump: error: ${text}\n`);
      process.finish(1);
    });
    process.onExit(() => {
      dumpCount--;
      timer.dispose();
    });
    const spec = { file: 'dump-engine.js', memoryBytesMax: dumpMemoryBytesMax };
    return new DumpRun(process, await startChild(world, processFiles, process, spec)).run();
  };
}

const fail = (process: Process, text: string) => process.complain(`pg_dump: error: ${text}`);

class DumpRun {
  private readonly process: Process;
  private readonly child: ChildProcess;
  private connection: Connection | undefined;
  private usesSocket = false;
  private output: OpenFile | undefined;

  constructor(process: Process, child: ChildProcess) {
    this.process = process;
    this.child = child;
    process.onExit(() => this.output?.release());
  }

  async run(): Promise<number> {
    const { process, child } = this;
    const given = Object.fromEntries([...process.environment].filter(([name]) => name.startsWith('PG')));
    // The local socket is the loopback address here.
    const host = (given['PGHOST'] || '/').replace(/^\/.*/, 'localhost');
    this.usesSocket = host !== given['PGHOST'] && !process.args.some((arg) => arg.includes('localhost'));
    const variables = { PGUSER: ownUserName(process), ...given, PGHOST: host };
    const passwords = given['PGPASSWORD'] ? '' : await readPasswordFile(process);
    const start: DumpStart = {
      args: process.args.slice(1),
      variables,
      passwords,
      workingFolder: process.workingFolder,
    };
    await this.answer(encodeText(JSON.stringify(start)));
    const queue = new MessageQueue();
    for (let chunk = await child.stdout.read(); chunk !== undefined; chunk = await child.stdout.read()) {
      for (const message of queue.add(chunk)) {
        await process.step(message.body.length);
        const [event, bytes] = unpackEvent<DumpEvent>(message);
        if (event.type === 'exit') return event.code;
        const problem = await this.handle(event, bytes).catch((error) => problemOf(event, error));
        if (problem !== undefined) return fail(process, problem);
      }
      await giveWay(process);
    }
    const { code = 137, isOutOfMemory } = await child.exited;
    if (isOutOfMemory) process.system.noteOutOfMemory(process);
    return code;
  }

  /** Returns a text if the dump can't go on. */
  private async handle(event: DumpEvent, bytes: Uint8Array): Promise<string | undefined> {
    const { process } = this;
    if (event.type === 'connect') {
      this.connection?.close();
      this.connection = await connectTo(process, event.host, event.port);
      if (this.usesSocket && event.host === 'localhost') this.connection.write(socketGreeting(ownUserName(process)));
    } else if (event.type === 'send') {
      if (this.connection === undefined)
        return serverText("the lab's PostgreSQL has no local socket. Use -h localhost");
      this.connection.write(bytes);
    } else if (event.type === 'read') await this.answer((await this.connection?.read()) ?? new Uint8Array(0));
    else if (event.type === 'password') await this.answer(encodeText((await askPassword(process, 'Password: ')) ?? ''));
    else if (event.type === 'open') {
      if (event.path !== '-') this.output ??= openOutput(process, event.path);
    } else if (event.type === 'output')
      await (this.output === undefined ? process.write(1, bytes) : writeTo(process, this.output, bytes));
    else if (event.type === 'log' && event.text !== '') await process.complain(withoutAddress(event.text));
    return undefined;
  }

  private answer(bytes: Uint8Array): Promise<void> {
    // If the child has ended, `run` reports it.
    return this.child.stdin.write(packMessage('a', bytes)).catch(() => undefined);
  }
}

/** The child does not know the server's address. Emscripten invents one, which would mislead. */
const withoutAddress = (text: string) => text.replace(/(connection to server at "[^"]*") \([\d.]+\)/, '$1');

function problemOf(event: DumpEvent, error: unknown): string {
  if (error instanceof NetworkError && event.type === 'connect')
    return `connection to server at "${event.host}", port ${event.port} failed: ${errorText(error)}`;
  if (!(error instanceof FileError)) throw error;
  return `could not ${event.type === 'open' ? `open output file "${event.path}"` : 'write to output file'}: ${error.message}`;
}
