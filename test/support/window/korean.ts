import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../../scripts/root.ts';
import { withParticles } from '../../../src/base/index.ts';

const korean = JSON.parse(readFileSync(path.join(root, 'media', 'l10n', 'bundle.l10n.ko.json'), 'utf8')) as Readonly<
  Record<string, string>
>;

/** What the screen shows for an English message. A message without a translation is found nowhere. */
export function inKorean(message: string, ...values: readonly (string | number)[]): string {
  const translated = korean[message] ?? `no translation of ${message}`;
  return withParticles(translated.replace(/\{(\d)\}/g, (_, at: string) => String(values[Number(at)])));
}
