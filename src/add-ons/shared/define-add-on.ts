import { DisposableStore, messageOf } from '../../base/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import type { HttpServerOptions } from '../../linux/lib/index.ts';
import type { TlsSide } from '../../platform/index.ts';
import { listenHttp, log, pause, text } from '../../images/apps/index.ts';
import { readFlags } from '../../images/shared/index.ts';

/** What the program of an add-on starts with. */
export interface AddOnContext<Flag extends string = never> {
  readonly process: Process;
  /** The values of a list are joined with commas. */
  readonly flags: Readonly<Record<Flag, string>>;
  /** The words before the first flag, such as a subcommand. */
  readonly operands: readonly string[];
  /** Disposed when the process ends. */
  readonly disposables: DisposableStore;
  log(line: string): void;
  /** Serves HTTP at `PORT` or `HOST:PORT`, and with `tls` only HTTPS. Ends the program if it cannot listen. */
  listen(address: string, handle: HttpServerOptions['handle'], tls?: ListenerTls): void;
}

interface ListenerTls extends TlsSide {
  /** The same port also serves HTTP. */
  readonly allowsPlainHttp?: boolean;
}

interface AddOnSpec<Flag extends string> {
  /** The original's name, for the log. */
  readonly name: string;
  /** The flags that have an effect, with their defaults. A default of `true` or `false` makes a switch. */
  readonly flags: Readonly<Record<Flag, string>>;
  /** The flags that collect their values when repeated. Of any other, the last value counts. */
  readonly lists?: readonly NoInfer<Flag>[];
  /** The original's other flags, which the log names. Any further flag is refused. */
  readonly withoutEffect: RegExp;
  /** Resolves with an exit code, or with undefined to run until a signal. A rejection is logged, and exits with 1. */
  start(context: AddOnContext<Flag>): Promise<number | undefined>;
}

/** Makes the lab's version of an add-on's program. */
export function defineAddOn<Flag extends string>(spec: AddOnSpec<Flag>): Program {
  const notice = `This is the lab's version of ${spec.name}, not the original program.`;
  return async (process) => {
    // Go takes a flag with one dash or two.
    const args = process.args.slice(1).map((word) => word.replace(/^-h$/, '--help').replace(/^-(?=[a-z])/, '--'));
    const operands = args.splice(
      0,
      [...args, '-'].findIndex((word) => word.startsWith('-')),
    );
    const flags = readFlags(args, { defaults: spec.flags, withoutEffect: spec.withoutEffect, lists: spec.lists ?? [] });
    if (typeof flags === 'string') return process.complain(`${spec.name}: ${flags}`, 2);
    if (flags.values['help'] === 'true' || flags.values['version'] === 'true') {
      const lines = Object.entries(spec.flags).map(([name, value]) => `  --${name}=${value}\n`);
      await process.print(`${notice}\nFlags, with their defaults:\n${lines.join('')}`);
      return 0;
    }

    log(process, notice);
    if (flags.withoutEffect.length > 0)
      log(process, `These flags have no effect in the lab: ${flags.withoutEffect.join(' ')}`);
    const disposables = new DisposableStore();
    process.onExit(() => disposables.dispose());
    pause(process);

    const context: AddOnContext<Flag> = {
      process,
      flags: flags.values as Record<Flag, string>,
      operands,
      disposables,
      log: (line) => log(process, line),
      listen: (address, handle, tls) => listen(process, address, handle, tls),
    };
    try {
      return (await process.block(spec.start(context))) ?? (await process.exited);
    } catch (error) {
      return process.complain(`Error: ${messageOf(error)}`);
    }
  };
}

function listen(process: Process, address: string, handle: HttpServerOptions['handle'], tls?: ListenerTls): void {
  const [, host, port] = /^(?:(.*):)?(\d{1,5})$/.exec(address) ?? [];
  if (port === undefined || Number(port) > 65_535) throw new Error(`listen tcp: address ${address}: invalid port`);
  const result = listenHttp(
    process,
    Number(port),
    (request) =>
      tls && !tls.allowsPlainHttp && !request.tls
        ? text('Client sent an HTTP request to an HTTPS server.\n', 400)
        : handle(request),
    { address: host || undefined, ...(tls && { tls: () => () => tls }) },
  );
  process.start(() => result);
}
