import { addTo, decodeBase64, decodeText, type Message } from '../../base/index.ts';
import type { Pod, Secret } from '../api/index.ts';
import { imageNameOf } from './mistakes/known-images.ts';
import { inManifest, inRegistry } from './proofs.ts';
import type { Reason } from './reason.ts';
import { decodePercents } from './values/variables.ts';
import type { HealthView } from './viewed-objects.ts';

/** Shorter values occur in any line by chance. */
const lengthMin = 4;
const mask = '***';

/** Replaces the values of a pod's Secrets in a reason's proof, and where its sentences repeat them. */
export function maskSecrets(reason: Reason, pod: Pod, view: HealthView): Reason {
  const { proof, ...unproven } = reason;
  if (proof === undefined || [inManifest, inRegistry].includes(proof.label) || view.isOtherCluster) return reason;
  const names = secretNamesOf(pod);
  if (names.length === 0) return reason;
  const { metadata, spec } = pod;
  const quoted = proof.parts.map(({ text }) => text).join('');
  if (view.list('Secret', metadata.namespace) === undefined)
    return mapValues(unproven, (value) => (quoted.includes(value) ? mask : value));
  // A gap in place of `postgres` would give it away.
  const shown = new Set(spec.containers.flatMap((container) => [container.name, imageNameOf(container)]));
  const values = names
    .flatMap((name) => view.get('Secret', metadata.namespace, name) ?? [])
    .flatMap(valuesOf)
    .filter((value) => !shown.has(value));
  const found = findValues(quoted.replace(/…$/, ''), values);
  if (found.length === 0) return reason;
  // Sentences also name what the manifest has, such as the key `password`.
  const manifest = JSON.stringify(spec);
  const unwritten = found.filter((value) => !manifest.includes(value));
  return {
    ...mapValues(reason, (value) => maskAll(value, quoted.includes(value) ? found : unwritten)),
    proof: { ...proof, parts: [{ text: maskAll(quoted, found) }] },
  };
}

function mapValues(reason: Reason, change: (value: string) => string): Reason {
  const map = (said: Message): Message => ({ ...said, values: said.values?.map(String).map(change) ?? [] });
  return { ...reason, sentence: map(reason.sentence), ...(reason.more && { more: map(reason.more) }) };
}

/** The values that a quote has, and what is left of those that its start or end has cut. */
function findValues(quoted: string, values: readonly string[]): readonly string[] {
  const positions = new Map<string, number[]>();
  for (let at = 0; at + lengthMin <= quoted.length; at++) addTo(positions, quoted.slice(at, at + lengthMin), at);
  const found = new Set<string>();
  for (const value of values) {
    if (quoted.length >= lengthMin && value.includes(quoted)) return [quoted];
    const start = positions
      .get(value.slice(0, lengthMin))
      ?.find((at) => at + value.length > quoted.length && value.startsWith(quoted.slice(at)));
    const ends = positions.get(value.slice(-lengthMin));
    const end = ends?.findLast((at) => value.endsWith(quoted.slice(0, at + lengthMin)));
    if (start !== undefined) found.add(quoted.slice(start));
    if (end !== undefined) found.add(quoted.slice(0, end + lengthMin));
    if (ends !== undefined && quoted.includes(value)) found.add(value);
  }
  return [...found];
}

/** Values that overlap get one mask. */
function maskAll(text: string, values: readonly string[]): string {
  const hidden = new Uint8Array(text.length);
  for (const value of values)
    for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) hidden.fill(1, at, at + value.length);
  return Array.from(hidden, (isHidden, at) => (isHidden ? (hidden[at - 1] ? '' : mask) : text[at])).join('');
}

/** What a program takes out of a line: all after its key, a quoted or assigned value, the password of a URL. */
const settings: readonly RegExp[] = [
  /^(?:export )?[^=:\s]*[=:\s]+(.*)/g,
  /[=:\s]"([^"]*)"(?!:)/g,
  /[=:\s]'([^']*)'/g,
  /(?:=|: )([^\s&;,"']+)/g,
  /:\/\/[^:/\s]*:(\S{1,256})@/g,
];
const knownValues = new WeakMap<Secret, readonly string[]>();

function valuesOf(secret: Secret): readonly string[] {
  const known = knownValues.get(secret);
  if (known !== undefined) return known;
  const values = Object.values(secret.data ?? {})
    .flatMap((encoded) => decodeText(decodeBase64(encoded) ?? new Uint8Array()).split('\n'))
    .map((line) => line.trim())
    .flatMap((line) => [
      line,
      ...settings.flatMap((each) => Array.from(line.matchAll(each), ([, value = '']) => value)),
    ])
    .flatMap((value) => [value, decodePercents(value)]);
  const distinct = [...new Set(values)].filter(({ length }) => length >= lengthMin);
  knownValues.set(secret, distinct);
  return distinct;
}

function secretNamesOf({ spec }: Pod): readonly string[] {
  const names = new Set([
    ...[...(spec.initContainers ?? []), ...spec.containers].flatMap(({ env = [], envFrom = [] }) => [
      ...env.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
      ...envFrom.map(({ secretRef }) => secretRef?.name),
    ]),
    ...(spec.volumes ?? []).flatMap(({ secret, projected }) => [
      secret?.secretName,
      ...(projected?.sources ?? []).map((source) => source.secret?.name),
    ]),
  ]);
  return [...names].filter((name) => name !== undefined);
}
