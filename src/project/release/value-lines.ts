/** Supplied values as a plan names them. What looks like a secret is never shown. */
import {
  createMasker,
  decodeBase64,
  decodeText,
  encodeBase64,
  encodeText,
  fieldsOf,
  isSecretName,
  jsonEqual,
  type Message,
  message,
  secretMask,
  shortText,
} from '../../base/index.ts';
import { readManifestDocuments, stringifyExactJson, toYaml } from '../../formats/index.ts';
import { isJsonObject, type JsonObject } from '../../kubernetes/api/index.ts';
import { type Release, splitManifests, storedValues } from '../../tools/helm/index.ts';
import type { Drafted } from './draft-release.ts';
import { textOfRelease } from './same-rendering.ts';
import { differencesOf, findHiddenEdits, mergedValues, type ValuePath, valueAt } from './supplied-values.ts';

/** What an upgrade means for the supplied values. */
export interface ValueLines {
  /** Such as `image.tag: "1.26" → "1.27"`. */
  readonly changes: readonly Message[];
  /** Edits of values.yaml that have no effect. */
  readonly hidden: readonly Message[];
  /** The supplied values that hide such an edit, and that no listed file has. */
  readonly hiding: readonly ValuePath[];
  /** The keys of the supplied values that stay, and that no listed file has. */
  readonly kept: readonly string[];
}

const shownLengthMax = 60;
const maskSecrets = createMasker();

/** All is empty for an install, which has no values to lose. */
export function describeValues({ release, base, chart, listed }: Drafted): ValueLines {
  if (base === undefined) return { changes: [], hidden: [], hiding: [], kept: [] };
  const { config = {} } = release;
  const secrets = [base, release].flatMap(secretsOf).join('\n');
  const show = (path: ValuePath, value: unknown): string => shownValue(path, value, secrets);

  // A template may hash a value. So if a Secret changes, only what another object shows anyway is no secret.
  const changesSecret = !jsonEqual(secretsOf(base), secretsOf(release));
  const plain = changesSecret ? wordsOf([base, release].flatMap((each) => documentsOf(each, false)).join()) : '';
  const showChanged = (path: ValuePath, value: unknown): string =>
    changesSecret && isText(value) && !plain.includes(wordsOf(String(value))) ? secretMask : show(path, value);

  const changes = differencesOf(base.config ?? {}, config).map(({ path, before, after }) => {
    if (before === undefined) return message('{0}: {1} is added', keyOf(path), showChanged(path, after));
    if (after === undefined) return message('{0}: {1} is removed', keyOf(path), showChanged(path, before));
    return message('{0}: {1} becomes {2}', keyOf(path), showChanged(path, before), showChanged(path, after));
  });

  const isSameChart = base.chart.metadata.name === chart.metadata.name;
  const edits = isSameChart ? findHiddenEdits(base.chart.values ?? {}, storedValues(chart.values), config) : [];
  const fileWith = (path: ValuePath) => listed.findLast(({ values }) => valueAt(values, path) !== undefined)?.name;
  const hidden = edits.map(({ path, edited, supplied }) => {
    const file = fileWith(path);
    const [key, wanted, winner] = [keyOf(path), show(path, edited), show(path, supplied)];
    return file === undefined
      ? message('{0}: values.yaml now says {1}, but the supplied value {2} wins.', key, wanted, winner)
      : message('{0}: values.yaml now says {1}, but {2} of {3} wins.', key, wanted, winner, file);
  });
  return {
    changes,
    hidden,
    hiding: edits.map(({ path }) => path).filter((path) => fileWith(path) === undefined),
    kept: differencesOf(mergedValues(listed), config).flatMap(({ path, after }) =>
      after === undefined ? [] : keyOf(path),
    ),
  };
}

/** As `--set` spells it. */
const keyOf = (path: ValuePath): string => path.map((key) => key.replaceAll('.', '\\.')).join('.');

function shownValue(path: ValuePath, value: unknown, secrets: string): string {
  if (typeof value === 'boolean' || value === null) return String(value);
  if (Array.isArray(value) && value.length > 0) return '[…]'; // an item may be a password, or have one
  if (isJsonObject(value)) return Object.keys(value).length > 0 ? '{…}' : '{}';
  return looksSecret(path, String(value), secrets) ? secretMask : shortText(stringifyExactJson(value), shownLengthMax);
}

/** The values of a revision, with `hide` of each that looks like a secret. A list with such a value is hidden whole. */
export function hideSecretValues(release: Release, values: JsonObject, hide: (value: string) => string): unknown {
  const secrets = secretsOf(release).join('\n');
  const hasSecret = (path: ValuePath, value: unknown): boolean => {
    if (typeof value === 'boolean' || value === null || value === '') return false;
    if (isJsonObject(value)) return Object.entries(value).some(([key, inner]) => hasSecret([...path, key], inner));
    if (!Array.isArray(value)) return looksSecret(path, String(value), secrets);
    const text = toYaml(value); // an item's name may stand beside its value, as in `env`
    return value.some((item) => hasSecret(path, item)) || maskSecrets(text) !== text;
  };
  const visit = (path: ValuePath, value: unknown): unknown => {
    if (isJsonObject(value))
      return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, visit([...path, key], inner)]));
    if (!hasSecret(path, value)) return value;
    return hide(Array.isArray(value) ? stringifyExactJson(value) : String(value));
  };
  return visit([], values);
}

function looksSecret(path: ValuePath, text: string, secrets: string): boolean {
  const line = `${path.at(-1)}: ${text}`;
  // A short value is a part of many texts by chance.
  const forms = text.length > 3 ? [text, encodeBase64(encodeText(text))] : [`\n${text}\n`];
  const isInSecret = text !== '' && forms.some((form) => `${secrets}\n`.includes(form));
  return path.some(isSecretName) || isInSecret || maskSecrets(line) !== line;
}

const isText = (value: unknown): boolean => value !== '' && typeof value !== 'object' && typeof value !== 'boolean';

const wordsOf = (text: string): string => ` ${text.replace(/[^\p{L}\p{N}]+/gu, ' ').trim()} `;

const documentsOf = (release: Release, areSecrets: boolean): readonly string[] =>
  splitManifests(textOfRelease(release))
    .map(({ text }) => text)
    .filter((text) => /^kind: *["']?Secret\b/m.test(text) === areSecrets);

/** The documents of a revision's Secrets, and their decoded data. A value may be only a part of that, as of a URL. */
function secretsOf(release: Release): readonly string[] {
  return documentsOf(release, true).flatMap((text) => {
    const [secret] = readManifestDocuments(text, { allowsDamage: true, onLargeNumber: Number });
    const data = Object.values(fieldsOf(secret, 'data'));
    const written = Object.values(fieldsOf(secret, 'stringData')).map(String);
    return [text, ...written, ...data.map((value) => decodeText(decodeBase64(String(value)) ?? new Uint8Array()))];
  });
}
