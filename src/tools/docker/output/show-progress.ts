import { type HttpAnswer, type Output, relaying } from '../../shared/index.ts';
import { DockerExit } from '../docker-command.ts';
import { streamLines } from '../engine-client.ts';
import { decimalSize } from './human-units.ts';

export type ProgressOutput = Pick<Output, 'isTerminal' | 'columns' | 'write' | 'translateServerTexts'>;

interface ProgressMessage {
  readonly stream?: string;
  readonly status?: string;
  readonly id?: string;
  readonly progressDetail?: { readonly current?: number; readonly total?: number };
  readonly error?: string;
  readonly errorDetail?: { readonly code?: number };
  readonly aux?: { readonly ID?: string };
}

/** For --quiet. */
export const noProgress: ProgressOutput = { isTerminal: false, columns: 0, write: async () => undefined };

/**
 * Shows the messages of a build, pull or push. In a terminal, each layer has one line that changes. Returns the ID of
 * a built image. Docker: pkg/jsonmessage.
 */
export async function showProgress(answer: HttpAnswer, output: ProgressOutput): Promise<string> {
  let layers: string[] = [];
  let imageId = '';
  for await (const line of streamLines(answer.body)) {
    if (line.trim() === '') continue;
    const { stream, status = '', id, progressDetail, error, errorDetail, aux } = JSON.parse(line) as ProgressMessage;
    if (error !== undefined) throw new DockerExit(errorDetail?.code || 1, error);
    const text = id ? `${id}: ${status}` : status;
    const bar = progressBar(progressDetail ?? {}, output.columns);
    if (aux !== undefined) imageId = aux.ID ?? imageId;
    else if (output.isTerminal && id && progressDetail !== undefined) {
      const isNew = !layers.includes(id);
      if (isNew) layers.push(id);
      const up = layers.length - layers.indexOf(id);
      await output.write(`${isNew ? '\n' : ''}\x1b[${up}A\x1b[2K\r${text} ${bar}\r\x1b[${up}B`);
    } else if (bar === '') {
      layers = [];
      await relaying(output, stream === undefined ? 'server' : 'program').write(stream ?? `${text}\n`);
    }
  }
  return imageId;
}

function progressBar(
  { current = 0, total = 0 }: NonNullable<ProgressMessage['progressDetail']>,
  columns: number,
): string {
  const done = decimalSize(current, 4).padStart(8);
  if (total <= 0) return current <= 0 ? '' : done;
  const arrow = `${'='.repeat(Math.min(50, Math.floor((50 * current) / total)))}>`;
  return `${columns > 110 ? `[${arrow.padEnd(51)}] ` : ''}${done}/${decimalSize(total, 4)}`;
}
