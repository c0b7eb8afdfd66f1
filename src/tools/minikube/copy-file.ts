import { runSsh } from '../kubectl/index.ts';
import { FlagError } from '../shared/index.ts';
import { findNode } from './nodes.ts';
import type { Command } from './run-command.ts';
import { checkExitCode } from './session.ts';

/** `minikube cp`. */
export const cp: Command = {
  summary: 'Copy a file to a node. The target is /PATH on the first node, or NODE:/PATH',
  usage: 'FILE TARGET',
  async run(session, _flags, [source = '', target = '']) {
    const { machine, t } = session;
    if (/^[\w-]{2,}:\//.test(source))
      throw new Error(t('To copy a file from a node, run: minikube ssh -n NODE cat PATH > FILE'));
    const [, node = '', path] = /^(?:([^/:]+):)?(\/.*)$/s.exec(target) ?? [];
    if (path === undefined) throw new FlagError('the target must be an absolute path, such as node-1:/data/a.txt');
    const { name } = (await findNode(session, node)).metadata;
    const data = await machine.files.read(source);
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    const file = path === folder ? folder + source.split('/').at(-1) : path;
    const input = {
      ...machine.input,
      isTerminal: false,
      readAll: async () => data,
      chunks: () => chunksOf(data),
    };
    checkExitCode(await runSsh({ ...machine, input }, [name, `mkdir -p ${quote(folder)} && cat > ${quote(file)}`]));
  },
};

async function* chunksOf(data: Uint8Array): AsyncIterable<Uint8Array> {
  const size = 64 * 1024;
  for (let at = 0; at < data.length; at += size) yield data.subarray(at, at + size);
}

function quote(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`;
}
