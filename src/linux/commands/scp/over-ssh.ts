/** One step of scp over ssh's streams. The request and the reply are each a line of JSON, and then the files' bytes. */
import { decodeText, encodeText } from '../../../base/index.ts';
import { type Executable, FunctionOutput, type Process, StreamInput } from '../../kernel/index.ts';
import { doWork, UsageError } from '../../lib/index.ts';
import { joinChunks, partsOfBytes } from '../../lib/long-bytes.ts';
import { type Entry, type Step, steps, type Transfer, transferBytesMax } from './transfer.ts';

type Message = Step & Transfer;
type Header = Omit<Message, 'entries'> & { readonly entries: (Omit<Entry, 'bytes'> & { sizeBytes?: number })[] };

const headerBytesMax = 16 * 1024 ** 2;
const lineFeed = 10;

/** Does a step on the node at which `ssh` logs in, and adds its results to the transfer. Resolves with ssh's exit code. */
export async function copyOverSsh(process: Process, ssh: Executable, step: Step, transfer: Transfer): Promise<number> {
  const request = encodeMessage({
    ...transfer,
    ...step,
    entries: step.kind === 'write' ? transfer.entries : [],
    problems: [],
  });
  const chunks: Uint8Array[] = [];
  const files = process.inheritFiles();
  for (const file of files.slice(0, 2)) file?.release();
  files[0] = new StreamInput({ read: async () => request.next().value, cancel: () => undefined });
  files[1] = new FunctionOutput((chunk) => void chunks.push(chunk));

  const { environment, workingFolder, group } = process;
  const args = [...ssh.args, 'scp --server'];
  const child = process.system.spawn(ssh.program, { args, environment, workingFolder, files, parent: process, group });
  const exitCode = await process.block(child.exited, () => child.signal('KILL'));
  if (exitCode !== 0) return exitCode;

  const reply = decodeMessage(await doWork(process, joinChunks(chunks)));
  transfer.entries.push(...reply.entries);
  transfer.problems.push(...reply.problems);
  return 0;
}

/** The node's end of copyOverSsh. It writes nothing unless the whole request has arrived. */
export async function serveStep(process: Process): Promise<number> {
  const message = decodeMessage(await process.readAll(0, headerBytesMax + transferBytesMax));
  await steps[message.kind](process, message.path, message);
  for (const chunk of encodeMessage({ ...message, entries: message.kind === 'read' ? message.entries : [] }))
    await process.write(1, chunk);
  return 0;
}

function* encodeMessage(message: Message): Generator<Uint8Array, undefined> {
  const entries = message.entries.map(({ bytes, ...entry }) => ({ ...entry, sizeBytes: bytes?.length }));
  const header = encodeText(`${JSON.stringify({ ...message, entries })}\n`);
  for (const bytes of [header, ...message.entries.flatMap((entry) => entry.bytes ?? [])])
    for (const part of partsOfBytes(bytes)) yield new Uint8Array(part); // a view would take its whole buffer to ssh's thread
}

function decodeMessage(bytes: Uint8Array): Message {
  let offset = bytes.indexOf(lineFeed) + 1;
  try {
    const header = JSON.parse(decodeText(bytes.subarray(0, offset))) as Header;
    const entries = header.entries.map(({ sizeBytes, ...entry }) => {
      const start = offset;
      offset += sizeBytes ?? 0;
      return { ...entry, bytes: sizeBytes === undefined ? undefined : bytes.subarray(start, offset) };
    });
    const leavesTarget = entries.some(({ top, below }) => `${top}/${below}`.split('/').includes('..'));
    if (offset === bytes.length && !leavesTarget) return { ...header, entries };
  } catch {
    // reported below
  }
  throw new UsageError('protocol error: the transfer is incomplete or damaged');
}
