// Reads one value: free text, a name, a URL, a path, or a secret.
import { isSecretName } from '../../../../base/index.ts';
import { isPlainName, type KnownNames } from './known-names.ts';
import { type Hidden, hideAll, moved, type Reader, type Reading } from './reading.ts';

const harmlessLengthMax = 300;
/** Examples: 8080, 0.5, 512Mi, 1m30s, 25% */
const shortNumber = /^[+-]?(?:\d{1,5}|\d{0,3}\.\d{1,2})(?:[kmgt]i?b?|b|ms|[smhd](?:\d{1,2}[sm])?|%)?$/i;
/** A version or an IP address. */
const dottedNumber = /^v?\d{1,3}(?:\.\d{1,3}){0,3}(?:\/\d{1,2}|-(?:alpine|slim)[\d.]{0,4})?$/;
const time = /^\d{4}-\d\d-\d\d(?:T[\d:.]{8,18}(?:Z|[+-]\d\d:\d\d))?$/;
const schedule = /^(?:(?:\*|\d\d?)(?:[,/-]\d\d?){0,6} ){4}(?:\*|\d)(?:[,/-]\d){0,6}$/;
/** `$(A)`, `${A}`, `$A`, `$1`, and `{{ .Values.a }}`. The group that matches is the name. */
const reference = /^(?:\$\((\w+)\)|\$\{(\w+)(?::?[?-])?\}|\$(\w+)|\{\{-? ?(\.[\w.]+)(?: \| \w+)* ?-?\}\})$/;
/** What stands before the default of `${A:-default}`. */
const beforeDefault = /^\$\{[A-Z_][A-Z\d_]*:?[-=?](?=.+\}$)/;
const scheme = /^(?:jdbc:|r2dbc:)?[a-z][a-z\d+]{0,20}:\/\//;
const hostAndPort = /^(?:[\w.-]*|\[[\da-f:]+\]|\$[({]\w+[)}]|\$\w+)(?::(?:\d{1,5}|\$[({]?[A-Z_]+[)}]?))?(?=$|[/?#;,$])/;
/** `admin:1234` is a login, and `db:5432` is not. */
const login = /^(?:root|admin|user|guest|test):/i;
const keyFile = /^\/run\/secrets\/|\.(?:key|pem|crt)$/;
const imageReference = /^[a-z\d][a-z\d._/-]*(?::\d+\/[a-z\d._/-]+)?(?::[\w.-]+)?(?:@sha256:[\da-f]+)?$/;

/** True for a key, variable or flag whose value is always hidden. Helm's `env[0].value` has its name elsewhere. */
export const saysSecret = (key: string): boolean =>
  isSecretName(key.slice(key.lastIndexOf('/') + 1)) || /authorization$|cookie$|(?:^|[_.-])pin$|\]\.value$/i.test(key);

/** How the value of a variable or flag is read. */
export const readingOfSetting = (key: string): Reading =>
  saysSecret(key) ? 'secret' : /\]\.name$/.test(key) ? 'variable' : 'text';

/** True for a text that is nobody's secret: a boolean, a short number, a reference, known names, or a list of those. */
export function isHarmless(text: string, names: KnownNames): boolean {
  if (text.length > harmlessLengthMax) return false;
  const value = text.trim().replace(/^(["'])(.*)\1$/, '$2');
  if (isHarmlessWord(value, names) || time.test(value) || schedule.test(value)) return true;
  if (login.test(value)) return false;
  const words = value.split(/[\s,;:]+/);
  // Several numbers may be one long number, unless they are the ports of `8080:80`.
  const digits = words.filter((word) => /^\d+$/.test(word)).join('').length;
  return digits <= (/[\s,;]/.test(value) ? 5 : 10) && words.every((word) => isHarmlessWord(word, names));
}

function isHarmlessWord(word: string, names: KnownNames): boolean {
  if (/^[^\p{L}\p{N}]{0,3}$/u.test(word) || names.has(word)) return true;
  const isSegment = (each: string): boolean =>
    /^[.*~]{0,2}$/.test(each) ||
    shortNumber.test(each) ||
    dottedNumber.test(each) ||
    isReference(each, names) ||
    names.isAlike(each.replace(/^\*/, ''));
  const hasLongNumber = !dottedNumber.test(word) && /\d{3}[/\\]+\d|\d[/\\]+\d{3}/.test(word);
  return !hasLongNumber && word.split(/[/\\]/).every(isSegment);
}

/** In `$ecret`, the name may be a password. So a bare name must be known, or be spelled as variables are. */
function isReference(text: string, names: KnownNames): boolean {
  const [, inParentheses, inBraces, bare, path] = reference.exec(text) ?? [];
  const name = inParentheses ?? inBraces ?? bare ?? path;
  if (name === undefined || !isPlainName(name)) return false;
  return bare === undefined || names.has(bare) || /^(?:\w|[A-Za-z]+(?:_[A-Za-z\d]+)+)$/.test(bare);
}

/** Reads free text. Of a URL or a path, the start may stay. */
export function readText(text: string, reader: Reader): readonly Hidden[] {
  if (isHarmless(text, reader.names)) return [];
  const before = beforeDefault.exec(text)?.[0];
  if (before !== undefined) return reader.read(text.slice(before.length, -1), 'text', before.length);
  if (/\s/.test(text.trimEnd())) return hideAll(text);
  if (scheme.test(text)) return readUrl(text, reader);
  return /^[.~]{0,2}\//.test(text) ? readPath(text, reader.names) : hideAll(text);
}

/** Hides anything but a reference to a variable or to a key's file. */
export function readSecret(text: string, reader: Reader): readonly Hidden[] {
  const before = beforeDefault.exec(text)?.[0];
  if (before !== undefined) return reader.read(text.slice(before.length, -1), 'secret', before.length);
  if (isReference(text, reader.names) || (keyFile.test(text) && isHarmless(text, reader.names))) return [];
  return hideAll(text).map((span) => ({ ...span, isSecret: true }));
}

/** Reads a field that declares a name, a host or a path. */
export function readName(text: string, reader: Reader): readonly Hidden[] {
  const [name = ''] = text.split('?', 1);
  if (text.includes('://') || !isPlainName(name)) return readText(text, reader);
  reader.names.declare(name);
  return moved(readQuery(text.slice(name.length), reader.names), name.length);
}

/** Reads the name of an image, whose tag may be a hash. */
export function readImage(text: string, reader: Reader): readonly Hidden[] {
  if (text.length > harmlessLengthMax || !imageReference.test(text)) return readName(text, reader);
  reader.names.declare(text);
  return [];
}

/** Reads `NAME=value`, or a name alone. */
export function readSetting(text: string, reader: Reader): readonly Hidden[] {
  const [before, key = ''] = /^([\w.\-/[\]]+) ?=(?!=)/.exec(text) ?? [];
  if (before === undefined || !isPlainName(key)) return reader.read(text, 'variable');
  return reader.read(text.slice(before.length), readingOfSetting(key), before.length);
}

function readUrl(url: string, reader: Reader): readonly Hidden[] {
  const start = scheme.exec(url)?.[0].length ?? 0;
  const hostAt = Math.max(start, url.lastIndexOf('@') + 1);
  const userInfo = url.slice(start, Math.max(start, hostAt - 1));
  const host = hostAndPort.exec(url.slice(hostAt).trimEnd())?.[0];
  // The `@` may be in the path or the query, so that what follows is no host.
  const isDoubtful = /[/?#;]/.test(userInfo) && !isHarmless(host ?? '', reader.names);
  if (host === undefined || isDoubtful) return hideAll(url.slice(start), start);

  const [user = ''] = userInfo.split(':', 1);
  const restAt = hostAt + host.length;
  return [
    ...(isHarmless(user, reader.names) ? [] : hideAll(user, start)),
    ...reader.read(userInfo.slice(user.length + 1), 'secret', start + user.length + 1),
    ...moved(readPath(url.slice(restAt), reader.names), restAt),
  ];
}

/** Shows a path up to its first unknown segment. */
function readPath(text: string, names: KnownNames): readonly Hidden[] {
  const [path = ''] = text.split('?', 1);
  const unknown = Array.from(path.matchAll(/[^/]+/g)).find(([segment]) => !isHarmless(segment, names));
  if (unknown !== undefined) return hideAll(text.slice(unknown.index), unknown.index);
  return moved(readQuery(text.slice(path.length), names), path.length);
}

/** `query` is empty, or starts with `?`. */
function readQuery(query: string, names: KnownNames): readonly Hidden[] {
  const isHarmlessPair = (pair: string): boolean => {
    const [key = '', ...values] = pair.split('=');
    if (values.length === 0) return isHarmless(key, names);
    return isPlainName(key) && !saysSecret(key) && isHarmless(values.join('='), names);
  };
  return query.slice(1).split('&').every(isHarmlessPair) ? [] : hideAll(query.slice(1), 1);
}
