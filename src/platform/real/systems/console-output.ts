import { execFile } from 'node:child_process';
import path from 'node:path';
import { TextDecoder } from 'node:util';

/** Turns the next part of a program's output into text. `undefined` is the end of the output. */
export type OutputDecoder = (chunk: Uint8Array | undefined) => Promise<string>;

const encodings: ReadonlyMap<string, string> = new Map([
  ['866', 'ibm866'],
  ['874', 'windows-874'],
  ['932', 'shift_jis'],
  ['936', 'gbk'],
  ['949', 'euc-kr'],
  ['950', 'big5'],
]);
const chcpMsMax = 5000;
const lineFeed = 10;

/**
 * On Windows, some programs write UTF-8 to a pipe and others the console's code page, and a script may run both. So each
 * line is UTF-8 until it proves not to be. Undefined on other systems.
 */
export function createOutputDecoder(
  platform: NodeJS.Platform = process.platform,
  codePage: () => Promise<string> = consoleCodePage,
): OutputDecoder | undefined {
  if (platform !== 'win32') return undefined;
  let legacy: TextDecoder | undefined;
  /** The start of a character whose end has not come yet. */
  let held: Uint8Array = new Uint8Array();
  const decodeLine = async (part: Uint8Array, stream: boolean): Promise<string> => {
    const bytes = Buffer.concat([held, part]);
    const text = legacy === undefined ? asUtf8(bytes, stream) : undefined;
    held = bytes.subarray(text === undefined ? bytes.length : Buffer.byteLength(text));
    if (text !== undefined) return text;
    const decoder = legacy ?? new TextDecoder(encodings.get(await codePage()));
    legacy = stream ? decoder : undefined;
    return decoder.decode(bytes, { stream });
  };
  return async (chunk) => {
    if (chunk === undefined) return decodeLine(new Uint8Array(), false);
    let text = '';
    for (let start = 0, end = 0; start < chunk.length; start = end) {
      end = chunk.indexOf(lineFeed, start) + 1 || chunk.length;
      text += await decodeLine(chunk.subarray(start, end), chunk[end - 1] !== lineFeed);
    }
    return text;
  };
}

function asUtf8(bytes: Uint8Array, stream: boolean): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes, { stream });
  } catch {
    return undefined;
  }
}

let knownCodePage: Promise<string> | undefined;

/** Resolves with '' if Windows does not tell. */
function consoleCodePage(): Promise<string> {
  const chcp = path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'chcp.com');
  knownCodePage ??= new Promise<string>((resolve) => {
    execFile(chcp, { windowsHide: true, timeout: chcpMsMax }, (_, output) => resolve(/\d{3,}/.exec(output)?.[0] ?? ''));
  }).catch(() => '');
  return knownCodePage;
}
