/** The arguments of ssh(1). */
export interface SshCommand {
  /** Without the user. Empty if none was given. */
  readonly host: string;
  /** The value is '' for a flag that takes none, and undefined if it is missing. `--word` has the letter `-`. */
  readonly flags: readonly { readonly letter: string; readonly value: string | undefined }[];
  /** For the remote shell. Empty: a login. */
  readonly commandLine: string;
}

const lettersWithValue = '-BbcDEeFIiJLlmOoPpQRSWw';

/** Splits ssh's arguments without judging them. As in OpenSSH, flags may also follow the destination. */
export function parseSshCommand(args: readonly string[]): SshCommand {
  const flags: SshCommand['flags'][number][] = [];
  const operands: string[] = [];
  let index = 0;
  while (index < args.length && operands.length < 2) {
    const arg = args[index++] as string;
    if (arg === '--') break;
    if (!/^-./.test(arg)) operands.push(arg);
    else
      for (let at = 1; at < arg.length; at++) {
        const letter = arg[at] as string;
        const hasValue = lettersWithValue.includes(letter);
        flags.push({ letter, value: hasValue ? arg.slice(at + 1) || args[index++] : '' });
        if (hasValue) break;
      }
  }
  const [destination = '', ...words] = [...operands, ...args.slice(index)];
  const [, address = destination, port] = /^ssh:\/\/([^:/]*)(?::(\d+))?\/?$/.exec(destination) ?? [];
  if (port !== undefined) flags.push({ letter: 'p', value: port });
  return { host: address.slice(address.lastIndexOf('@') + 1).toLowerCase(), flags, commandLine: words.join(' ') };
}

/** A file on another host. A relative path starts in the home folder. */
interface RemoteFile {
  readonly host: string;
  readonly port: string | undefined;
  readonly path: string;
}

/** Reads `[USER@]HOST:PATH` or `scp://[USER@]HOST[:PORT][/PATH]`. Undefined for a local file. */
export function parseScpOperand(operand: string): RemoteFile | undefined {
  const form = operand.startsWith('scp://')
    ? /^scp:\/\/(?<login>[^/:]+)(?::(?<port>\d+))?(?:\/(?<path>.*))?$/s
    : /^(?<login>[^/:]+):(?<path>.*)$/s;
  const { login, port, path = '' } = form.exec(operand)?.groups ?? {};
  if (login === undefined) return undefined;
  const host = login.slice(login.lastIndexOf('@') + 1).replace(/^\[|\]$/g, '');
  return { host: host.toLowerCase(), port, path: path.replace(/^~(?:\/+|$)/, '') || '.' };
}
