import { encodeBase64, encodeText, workflowText } from '../../../base/index.ts';
import type { Annotation, RunPart, WorkflowEvent } from '../../../formats/messages/index.ts';
import type { Print } from '../container/agent-calls.ts';

/** A step that prints without end must not fill the editor. */
const linesMax = 20_000;
const lengthMax = 4 * 1024 * 1024;
const lineLengthMax = 16 * 1024;

/** Shorter pieces of base64 would also match ordinary words. */
const encodedLengthMin = 6;

/** How a secret looks in base64: alone, as `echo | base64` prints it, and at each of the three places in a longer text. */
function inBase64(secret: string): readonly string[] {
  const encoded = (text: string) => encodeBase64(encodeText(text));
  const alone = [secret, `${secret}\n`].flatMap((text) => encoded(text).match(/.{1,76}/g) ?? []);
  // The letters at both ends also depend on the neighbours.
  const within = [0, 1, 2].map((shift) =>
    encoded(' '.repeat(shift) + secret)
      .replace(/.=+$/, '')
      .slice(shift && shift + 1),
  );
  return [encoded(secret), ...alone, ...within].filter((text) => text.length >= encodedLengthMin);
}

/** The way out for all that a run tells. It hides secrets. */
export class RunLog {
  private readonly send: (event: WorkflowEvent) => void;
  private secrets: readonly string[] = [];

  constructor(send: (event: WorkflowEvent) => void) {
    this.send = send;
  }

  /** Hides a text from now on, also in base64. As on GitHub, each of its lines is hidden by itself. */
  hide(secret: string): void {
    const lines = secret.split('\n').flatMap((line) => line.trim() || []);
    this.secrets = [...new Set([...this.secrets, ...lines, ...inBase64(secret)])].sort((a, b) => b.length - a.length);
  }

  mask(text: string): string {
    return this.secrets.reduce((masked, secret) => masked.replaceAll(secret, '***'), text);
  }

  tell(event: WorkflowEvent): void {
    const texts = Object.entries(event).filter(([key]) => ['text', 'message', 'name', 'file'].includes(key));
    this.send({ ...event, ...Object.fromEntries(texts.map(([key, text]) => [key, this.mask(String(text))])) });
  }

  /** The log of the workflow, of a job or of a step, which begins on this line of the file. */
  of(part: RunPart, line?: number): PartLog {
    return new PartLog(this, part, line);
  }
}

/** The log of one part of a run. It obeys the commands in what programs print, such as `::error::`. */
export class PartLog {
  /** From `::set-output`, which older tutorials use. */
  readonly outputs = new Map<string, string>();
  /** The last program that a shell did not find. */
  missingProgram = '';
  /** True if kubectl or helm has found no cluster, and has tried its default address. */
  missesCluster = false;
  private readonly run: RunLog;
  private readonly part: RunPart;
  private readonly place: Pick<Annotation, 'line'>;
  private readonly streams = {
    1: { decoder: new TextDecoder(), rest: '' },
    2: { decoder: new TextDecoder(), rest: '' },
  };
  private count = 0;
  private length = 0;

  constructor(run: RunLog, part: RunPart, line: number | undefined) {
    this.run = run;
    this.part = part;
    this.place = line === undefined ? {} : { line };
  }

  say(text: string, style?: 'command' | 'group'): void {
    for (const line of text.split('\n'))
      this.run.tell({ ...this.part, type: 'log', text: line, ...(style && { style }) });
  }

  /** Without a place, it is about the part's own line. */
  annotate(level: Annotation['level'], message: string, place: Pick<Annotation, 'file' | 'line'> = this.place): void {
    this.run.tell({ ...this.part, type: 'annotation', level, message, ...place });
  }

  readonly print: Print = async (descriptor, data) => {
    const stream = this.streams[descriptor];
    const text = stream.decoder.decode(typeof data === 'string' ? encodeText(data) : data, { stream: true });
    const lines = (stream.rest + text).split('\n');
    stream.rest = (lines.pop() as string).slice(0, lineLengthMax);
    for (const line of lines) this.take(line.slice(0, lineLengthMax).replace(/\r$/, ''));
  };

  /** Prints last lines that have no line break. */
  flush(): void {
    for (const stream of Object.values(this.streams)) {
      if (stream.rest !== '') this.take(stream.rest);
      stream.rest = '';
    }
  }

  private take(line: string): void {
    const isFull = () => this.count >= linesMax || this.length >= lengthMax;
    if (isFull()) return;
    this.count++;
    this.length += line.length;
    if (isFull())
      return this.annotate('warning', workflowText('The step prints too much. The lab leaves out the rest.'));
    this.missingProgram = /: ([\w-]+): (?:command )?not found$/.exec(line)?.[1] ?? this.missingProgram;
    this.missesCluster ||= /(server |cluster unreachable: .*)localhost:8080/.test(line);
    const [, command, list = '', escaped = ''] = /^\s*::([a-z-]+)(?: (.*?))?::(.*)$/.exec(line) ?? [];
    const value = unescaped(escaped);
    const fields = new Map(
      list.split(',').map((pair) => pair.trim().split(/=(.*)/, 2).map(unescaped) as [string, string]),
    );
    const file = fields.get('file');
    const place = file ? { file, line: Number(fields.get('line')) || 1 } : this.place;
    const printed = { ...this.part, source: 'program' } as const;
    if (command === 'error' || command === 'warning' || command === 'notice')
      this.run.tell({ ...printed, type: 'annotation', level: command, message: value, ...place });
    else if (command === 'group') this.say(value, 'group');
    else if (command === 'add-mask') this.run.hide(value);
    else if (command === 'set-output') {
      this.outputs.set(fields.get('name') ?? '', value);
      this.annotate('warning', 'The `set-output` command is deprecated. Write name=value to $GITHUB_OUTPUT instead.');
    } else if (command !== 'endgroup' && command !== 'debug') this.run.tell({ ...printed, type: 'log', text: line });
  }
}

const unescaped = (text: string) => text.replace(/%(25|0D|0A|3A|2C)/g, decodeURIComponent);
