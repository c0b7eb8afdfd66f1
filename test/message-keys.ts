import { serverKeySuffix } from '../src/base/index.ts';

const literal = /'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`/.source;
const declaration = new RegExp(`\\b(t|translate|message|missing|serverText)\\(\\s*(${literal})`, 'g');

/** The keys of the bundle that a source file needs: each literal that it passes to a translating function. */
export function messageKeys(code: string): readonly string[] {
  return [...code.matchAll(declaration)].map(
    ([, name, text = '']) => unquote(text) + (name === 'serverText' ? serverKeySuffix : ''),
  );
}

const unquote = (text: string): string =>
  text.slice(1, -1).replace(/\\(.)/g, (_, escaped: string) => (escaped === 'n' ? '\n' : escaped));
