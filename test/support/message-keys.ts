import { serverKeySuffix, workflowKeySuffix } from '../../src/base/index.ts';
import type { SourceFile } from './source-files.ts';

type Source = Pick<SourceFile, 'path' | 'text'>;

const literal = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`/.source;
const call = new RegExp(
  `\\b(t|translate|message|missing|text|serverText|serverMessage|server_text|workflowText)\\(\\s*(${literal})`,
  'g',
);

/** The keys of the bundle that a source file needs: each literal that it passes to a translating function. */
export function messageKeys({ path, text }: Source): readonly string[] {
  return [...text.matchAll(call)].flatMap(([, name = '', quoted = '']) => {
    if (name === 'text' && !path.startsWith('src/editor/extension/')) return []; // elsewhere it declares a flag
    if (name === 'serverMessage') return [unquote(quoted), unquote(quoted) + serverKeySuffix];
    if (name === 'workflowText') return unquote(quoted) + workflowKeySuffix;
    return unquote(quoted) + (name.startsWith('server') ? serverKeySuffix : '');
  });
}

/** Words that no original program prints, as in `hint: …` and `The lab has only …`. */
const ownWords =
  /\b[Hh]int: \w|\b[Tt]h(?:e|is) lab\b|\breal (?:cluster|Docker|node|machine)\b|\bsimulated node\b|\btrust th(?:e|is) folder|\bVS Code\b/;
const comment = /^\s*\/?\*.*|(?:^|\s)\/\/ .*/gm;
/** Not advice: a program's name and version, a comment in a generated file, a field called hint. */
const noHint =
  /as the lab has it|\(simulated node\)|(?<=[(`"]|[\],] )the lab's own|(?:built into|simulated by) the lab|(?:^|['`]) *# .*|readonly hint:|^[^'"`\n]*\bhint:/gm;
/** Help stays English, like that of the originals. */
const help = new RegExp(
  `(?:\\b(?:summary|details|description):|\\b(?:usage|details) =|\\bflag\\.\\w+\\()(?:\\s*(?:${literal}|\\w+(?=,)),?)+`,
  'g',
);

/** The lines with a hint that goes through no translating function. It finds those that speak of the lab. */
export function undeclaredHints({ text }: Source): readonly string[] {
  const rest = text.replace(comment, '').replace(help, '').replace(call, '').replace(noHint, '');
  return rest
    .split('\n')
    .filter((line) => ownWords.test(line))
    .map((line) => line.trim());
}

const unquote = (quoted: string): string =>
  quoted.slice(1, -1).replace(/\\(.)/g, (_, escaped: string) => (escaped === 'n' ? '\n' : escaped));
