import { readFileSync } from 'node:fs';
import path from 'node:path';
import korean from './vscode-labels.ko.json' with { type: 'json' };

/** Our own translations, by VS Code's module and its key. */
type Labels = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The content of nls.keys.json. Its keys are in the order of the messages. */
type MessageKeys = readonly (readonly [module: string, keys: readonly string[]])[];

/** A module whose default export has the Korean labels, by their index in the messages of VS Code's folder `out`. */
export function formatKoreanLabels(out: string): string {
  const read = (name: string): unknown => JSON.parse(readFileSync(path.join(out, name), 'utf8'));
  const labels = indexLabels(korean, read('nls.keys.json') as MessageKeys, read('nls.messages.json') as string[]);
  return `export default ${JSON.stringify(labels)};\n`;
}

/** Finds each label's messages. Throws if its key is gone, or if the message has other placeholders. */
export function indexLabels(labels: Labels, keys: MessageKeys, messages: readonly string[]): Record<number, string> {
  const names = keys.flatMap(([module, ofModule]) => ofModule.map((key) => `${module} ${key}`));
  const byIndex: Record<number, string> = {};
  for (const [module, ofModule] of Object.entries(labels))
    for (const [key, text] of Object.entries(ofModule)) {
      const name = `${module} ${key}`;
      const indexes = names.flatMap((other, index) => (other === name ? index : [])); // a module may repeat a key
      if (indexes.length === 0) throw new Error(`VS Code has no message ${name}`);
      if (indexes.some((index) => placeholdersOf(messages[index] ?? '') !== placeholdersOf(text)))
        throw new Error(`VS Code's message ${name} has other placeholders`);
      for (const index of indexes) byIndex[index] = text;
    }
  return byIndex;
}

const placeholdersOf = (text: string): string => [...new Set(text.match(/\{\d+\}/g))].sort().join();
