import { readTypedLine } from '../../formats/index.ts';
import type { ShellHttpRequest } from '../../formats/messages/index.ts';

/** The flags that are followed by a value, which must not be taken for the URL or the pod. */
const valueFlags = {
  curl: /^-[^-AbcCdDeEFHKmoruTwxX]*[AbcCdDeEFHKmoruTwxX]$|^--(data.*|json|form|header|max-time|connect-timeout|output|request|resolve|retry|retry-delay|user|user-agent|write-out|noproxy|cacert|cert|key|cookie|upload-file)$/,
  wget: /^-[^-OoPTtU]*[OoPTtU]$|^--(header|timeout|tries|output-document|post-data|post-file|method|user|password)$/,
  kubectl: /^-[nc]$|^--(namespace|container|context|kubeconfig)$/,
} as const;
/** The flags that leave the request as it is. */
const neutralFlags = {
  curl: /^-[46#fgikLNOsSv]*([Dmow].*)?$|^--(silent|show-error|fail.*|include|verbose|insecure|location|max-time|connect-timeout|output|resolve|retry.*|write-out|noproxy|no-progress-meter|cacert)$/,
  wget: /^-[46nqSv]*([OoPTt].*)?$|^--(quiet|server-response|timeout|tries|output-document|no-check-certificate)(=|$)/,
} as const;
const hostHeader = /^(?:-[fikLsSv]*H|--header=?) ?host: *([\w.-]+)/i;
const wordLengthMax = 1000;

/** The request of a curl or wget command, also behind `kubectl exec`. Undefined if it is another command, or unclear. */
export function parseRequestCommand(args: readonly string[]): Omit<ShellHttpRequest, 'exitCode'> | undefined {
  const [program = '', ...words] = args.map((word) => word.slice(0, wordLengthMax));
  const name = program.slice(program.lastIndexOf('/') + 1);
  if (name === 'kubectl' || name === 'k') return parseExec(words);
  if ((name === 'sh' || name === 'bash') && words[0] === '-c')
    return parseRequestCommand(readTypedLine(words[1] ?? '')[0]?.words ?? []);
  if (name !== 'curl' && name !== 'wget') return undefined;
  const operands = operandsOf(words, valueFlags[name]);
  const [url, other] = operands.length === 1 ? operands : operands.filter((word) => /^https?:\/\//.test(word));
  if (url === undefined || other !== undefined) return undefined;
  const hosts = words.map((word, index) => hostHeader.exec(`${word} ${words[index + 1] ?? ''}`)?.[1]);
  const hasLogin = /^(\w+:\/\/)?[^/]*@/.test(url);
  const isPlainGet =
    !hasLogin && words.every((word, index) => !word.startsWith('-') || hosts[index] || neutralFlags[name].test(word));
  return { url, host: hosts.find(Boolean), isPlainGet };
}

function parseExec(words: readonly string[]): ReturnType<typeof parseRequestCommand> {
  const end = words.indexOf('--');
  const own = words.slice(0, Math.max(0, end));
  const [verb, target] = operandsOf(own, valueFlags.kubectl);
  if (verb !== 'exec' || target === undefined) return undefined;
  const request = parseRequestCommand(words.slice(end + 1));
  const namespace = / (?:-n|--namespace)[= ]?([\w-]+)/.exec(` ${own.join(' ')}`)?.[1];
  return request && { ...request, sender: target.slice(target.indexOf('/') + 1), namespace };
}

const operandsOf = (words: readonly string[], takesValue: RegExp): readonly string[] =>
  words.filter((word, index) => !word.startsWith('-') && !takesValue.test(words[index - 1] ?? ''));
