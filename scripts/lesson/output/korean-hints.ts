import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createServerTranslator, isServerKey, serverKeySuffix, type Strings } from '../../../src/base/index.ts';
import { root } from '../../root.ts';

/** Three words and 18 characters, or 30 if it begins with a value. A shorter text may match a part of any line. */
const sentence = /^(?=.*[a-z]+ [a-z]+ [a-z]+)(?:[^{].{17}|.{30})/is;

const bundle: Strings = JSON.parse(readFileSync(path.join(root, 'media', 'l10n', 'bundle.l10n.ko.json'), 'utf8'));
const sentences = Object.entries(bundle)
  .filter(([key]) => isServerKey(key) || sentence.test(key))
  .map(([key, korean]) => [isServerKey(key) ? key : key + serverKeySuffix, korean]);
const translate = createServerTranslator(Object.fromEntries(sentences));

/**
 * One of Drydock's own lines in Korean. A second play in Korean would have other names, and no test would repeat it.
 * So this looks the line up in the bundle, as clients do with the server's hints.
 */
export const translateHint = (line: string): string => translate(line, 'workflow');
