import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import type { ReadStream } from 'node:tty';
import { runEtcdctl } from '../../../src/tools/etcdctl/run-etcdctl.ts';
import { createNodeMachine } from '../../../src/tools/shared/index.ts';
import { createNodeFiles } from '../../../src/tools/shared/node/files.ts';
import { toInput } from '../../../src/tools/shared/node/terminal.ts';
import { type Exchange, parseTranscript } from '../kubectl/transcript.ts';

/** One start of an etcdctl. It is ended when `print` returns false. */
export interface Start {
  readonly args: readonly string[];
  readonly input?: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  print(text: string, stream: 'stdout' | 'stderr'): boolean;
}

/** Resolves with the exit code. */
export type Etcdctl = (start: Start) => Promise<number>;

const thisMachine = createNodeMachine();

/** Ours, in this process. */
export const ours: Etcdctl = ({ args, input = '', cwd, env, print }) => {
  const outputOf = (stream: 'stdout' | 'stderr') => ({
    ...thisMachine.output,
    async write(data: string | Uint8Array) {
      if (!print(Buffer.from(data).toString(), stream) && stream === 'stdout') throw new Error('');
    },
  });
  return runEtcdctl(
    {
      ...thisMachine,
      environment: env,
      files: createNodeFiles(cwd),
      input: toInput(() => Readable.from([Buffer.from(input)]) as ReadStream),
      output: outputOf('stdout'),
      errors: outputOf('stderr'),
    },
    args,
  );
};

/** The real one, without the lines of its log. */
export const real: Etcdctl = ({ args, input = '', cwd, env, print }) =>
  new Promise((resolve) => {
    const child = spawn('etcdctl', args, { cwd, env: { ...env, PATH: process.env['PATH'] } });
    let errors = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => print(text, 'stdout') || child.kill());
    child.stderr.setEncoding('utf8').on('data', (text: string) => (errors += text));
    child.stdin.on('error', () => undefined).end(input);
    child.on('close', (code) => {
      print(errors.replace(/^\{"level":.*\n/gm, ''), 'stderr');
      resolve(code ?? 1);
    });
  });

const folder = path.join(import.meta.dirname, 'testdata');

/** What the real etcdctl 3.4.23 has printed for a new etcd of one member. */
export const transcripts = readdirSync(folder).map((name) => ({
  name,
  file: path.join(folder, name),
  ...parseTranscript(readFileSync(path.join(folder, name), 'utf8')),
}));

/**
 * Runs the commands of a transcript. Further lines of a command are its input. `| head -N` ends it after so many lines.
 * $LEASE is the lease that was granted last, and $MEMBER the first member that was listed.
 */
export async function play(
  etcdctl: Etcdctl,
  exchanges: readonly Exchange[],
  place: Pick<Start, 'cwd' | 'env'>,
): Promise<readonly Exchange[]> {
  const played: Exchange[] = [];
  let [lease, member] = ['', ''];
  for (const exchange of exchanges) {
    const [first = '', ...input] = exchange.command.split('\n');
    const [line = '', linesMax = Infinity] = first.replace(' <<EOF', '').split(' | head -');
    const words =
      line
        .replace('$LEASE', lease)
        .replace('$MEMBER', member)
        .match(/'[^']*'|\S+/g) ?? [];
    const printed = { stdout: '', stderr: '' };
    const wantsMore = () => printed.stdout.split('\n').length <= Number(linesMax);
    const exitCode = await etcdctl({
      ...place,
      args: words.slice(1).map((word) => word.replaceAll("'", '')),
      input: input
        .slice(0, -1)
        .map((text) => `${text}\n`)
        .join(''),
      print(text, stream) {
        printed[stream] += text;
        return wantsMore();
      },
    });
    lease = /^lease (\w+) granted/.exec(printed.stdout)?.[1] ?? lease;
    member = /^(\w+), started/.exec(printed.stdout)?.[1] ?? member;
    const output = `${printed.stdout}${printed.stderr.replace(/^(?=.)/gm, '! ')}[exit ${wantsMore() ? exitCode : 0}]\n`;
    played.push({ ...exchange, output: masked(output) });
  }
  return played;
}

/** Hides what differs from etcd to etcd and from run to run. Tables lose their widths. */
function masked(text: string): string {
  return text
    .replace(/\w+:\/\/[\w.:-]+/g, '<url>')
    .replace(/,"dbSize\w*":\d+/g, '') // 0 in memory, and then left out
    .replace(/(?<="(\w+_id|ID|id|leader|lease|raft_?\w+|hash|ttl|total\w+)":)\d+/g, '<n>')
    .replace(/(?<="version":")[\d.]+|\b3\.\d\.\d+\b/g, '<version>')
    .replace(/(?<=^|[ ,])(?!0{8})[\da-f]{12,16}\b/gm, '<id>')
    .replace(/remaining\(\d+s\)/g, 'remaining(<n>s)')
    .replace(/[\d.]+[µm]s\b|(?<=took = |"took":")[\d.]+s/g, '<time>')
    .replace(/[\d.]+ [kM]?B\b/g, '<size>')
    .replace(/^[+|].*/gm, (line) => line.replace(/-+/g, '-').replace(/ +/g, ' '))
    .replace(/^.*<url>.*/gm, (line) => line.replace(/(?<= )\d+(?=,| \||$)/g, '<n>'))
    .replace(/^(\| )?[\da-f]+(,| \|) (\d+)\2 \d+(?=\2 <size>)/gm, '$1<hash>$2 $3$2 <n>');
}
