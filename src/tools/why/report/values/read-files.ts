// Reads the formats that have one statement after another: Dockerfiles, nginx's directives, and lines of settings.
import { toolOfFile } from '../../../../formats/index.ts';
import { findHereDocument } from '../../../../formats/shell/index.ts';
import { isPlainName } from './known-names.ts';
import { readingOfSetting, saysSecret } from './read-value.ts';
import { type Hidden, hideComment, moved, type Reader, type Reading } from './reading.ts';

/** Example: `location /api {` */
const nginxBlock = /^[ \t]*(?:server|location|upstream)\b[^{\n]{0,200}\{/m;

/** True for a configuration of nginx. */
export const configuresNginx = (text: string): boolean => nginxBlock.test(text);

/** How a file is read, in a folder or in a ConfigMap. Without a known format, it is free text. */
export function readingOfFile(name: string, text: string): Reading {
  if (/^(?:Docker|Container)file\b/.test(name)) return 'dockerfile';
  if (toolOfFile(name, () => '') === 'compose') return 'compose';
  if (/\.(?:ya?ml|json)$/.test(name)) return 'data';
  if (/\.sh$/.test(name)) return 'script';
  if (name === '.dockerignore') return 'lines';
  if (/^(?:Corefile|(?:redis|valkey|pg_hba)\.conf)$|nginx|^default\.conf|-snippet$/.test(name)) return 'directives';
  if (/\.(?:conf|template)$/.test(name) && configuresNginx(text)) return 'directives';
  return /\.(?:env|properties|ini|cnf|conf|toml)$|^\.env\./.test(name) ? 'settings' : 'text';
}

/** A comment, or an instruction with its continued lines. */
const instruction = /#(.*)|([^\s#]+)((?:\\[ \t]*\r?\n|[^\r\n])*)/g;
/** What stands before an exec form. Example: `--interval=5s CMD` */
const beforeList = /^[\s\\]*(?:--\S+\s[\s\\]*)*(?:CMD\s*)?(?=\[\s*["'])/;
const hereDocument = /(?<!<)<<-?["']?(\w{1,40})/;
const namingInstructions = /^(?:COPY|ADD|WORKDIR|VOLUME|USER|EXPOSE|STOPSIGNAL)$/;
const keywords = /^(?:FROM|RUN|CMD|ENTRYPOINT|SHELL|HEALTHCHECK|ENV|ARG|LABEL|ONBUILD|MAINTAINER)$/i;

/** Reads a Dockerfile, or the history of an image. */
export function readDockerfile(text: string, reader: Reader): readonly Hidden[] {
  const spans: (readonly Hidden[])[] = [];
  const tokens = new RegExp(instruction);
  for (let token = tokens.exec(text); token; token = tokens.exec(text)) {
    const { 1: comment, 2: keyword = '', 3: rest = '', index } = token;
    if (comment === undefined) spans.push(moved(readInstruction(keyword, rest, reader), index));
    else if (!/^ ?syntax=docker\/[a-z]+:[\d.]+$/.test(comment)) spans.push(hideComment(comment, index + 1));

    const delimiter = hereDocument.exec(rest)?.[1];
    if (delimiter === undefined) continue;
    const { input, start, next } = findHereDocument(text, tokens.lastIndex, delimiter);
    spans.push(reader.read(input, /^RUN$/i.test(keyword) && /^\s*<</.test(rest) ? 'script' : 'text', start));
    tokens.lastIndex = next;
  }
  return spans.flat();
}

function readInstruction(keyword: string, rest: string, reader: Reader): readonly Hidden[] {
  const at = keyword.length;
  const readWords = (reading: Reading) =>
    Array.from(rest.matchAll(/\S+/g)).flatMap(({ 0: word, index }) => reader.read(word, reading, at + index));
  if (keyword === 'FROM' && !rest.includes(' import ')) return readWords('image');
  if (namingInstructions.test(keyword)) return readWords('name');
  if (!keywords.test(keyword) && !namingInstructions.test(keyword.toUpperCase()))
    return reader.read(keyword + rest, 'script');

  // The old form is `ENV NAME two words`.
  const [before, name = ''] =
    (/^(?:ENV|ARG)$/i.test(keyword) && /^[ \t]+([A-Za-z_]\w*)(?:[ \t]+(?!\w+=)|$)/.exec(rest)) || [];
  if (before !== undefined && isPlainName(name))
    return reader.read(rest.slice(before.length), readingOfSetting(name), at + before.length);
  const listAt = beforeList.exec(rest)?.[0].length ?? rest.length;
  return [...reader.read(rest.slice(0, listAt), 'script', at), ...reader.read(rest.slice(listAt), 'list', at + listAt)];
}

/** A comment, what ends a directive, or a word. */
const directiveToken = /#(.*)|([;{}\n])|"((?:[^"\\]|\\[\s\S])*)"?|'([^']*)'?|((?:\$\{\w+\}|[^\s;{}])+)/g;
const namingDirectives =
  /^(?:location|server_name|root|alias|index|try_files|include|upstream|server|listen|error_page|(?:access|error)_log|ssl_certificate(?:_key)?|auth_basic_user_file)$/;
/** These take the name of a header, parameter or variable, and then its value. */
const settingDirectives = /_(?:header|param)$|^set$/;
/** The lines of these blocks start with data. */
const tableDirectives = /^(?:map|geo|split_clients)$/;

/** Reads the configuration of nginx, CoreDNS or Redis. The names of the directives stay. */
export function readDirectives(text: string, reader: Reader): readonly Hidden[] {
  let words: string[] = [];
  let isInTable = false;
  let isLineStart = true;
  return Array.from(text.matchAll(directiveToken)).flatMap((token) => {
    const { 1: comment, 2: end, 3: inDouble, 4: inSingle, 5: bare, index } = token;
    if (comment !== undefined) return hideComment(comment, index + 1);
    const [directive = '', first = ''] = words;
    if (end !== undefined) {
      if (end === '{' || end === '}') isInTable = end === '{' && tableDirectives.test(directive);
      // A line may go on without its value, and a semicolon may be missing.
      const awaitsValue = end === '\n' && (saysSecret(words.at(-1) ?? '') || /_/.test(directive));
      if (!awaitsValue) words = [];
      isLineStart = true;
      return [];
    }

    const word = inDouble ?? inSingle ?? bare ?? '';
    const startsDirective = words.length === 0 || (isLineStart && /_/.test(word) && !saysSecret(first));
    const isDirective = startsDirective && !isInTable && /^[a-z][a-z_-]{1,40}(?:\d|\d_[a-z_]+)?$/.test(bare ?? '');
    isLineStart = false;
    words = isDirective ? [word] : [...words.slice(0, 2), word];
    if (isDirective) return [];
    return reader.read(word, readingOfArgument(words), index + (bare === undefined ? 1 : 0));
  });
}

/** `words` has the directive, its first argument, and at its end the word to read. */
function readingOfArgument([directive = '', first = '', further]: readonly string[]): Reading {
  if (namingDirectives.test(directive)) return 'name';
  if (settingDirectives.test(directive)) return further === undefined ? 'name' : readingOfSetting(first);
  return first !== '' && !directive.endsWith('_pass') && saysSecret(directive) ? 'secret' : 'setting';
}

/** A comment, a section, or a line that may start with a key. */
const settingLine =
  /^[ \t]*(?:[#;](.*)|(\[[a-z.]{1,40}\])$|((?:export )?([A-Za-z_][\w.-]*)[ \t]*[=:](?![=/])[ \t]*)?(.*))/gm;

/** Reads the lines of a .env, .properties or .ini file. */
export function readSettings(text: string, reader: Reader): readonly Hidden[] {
  return Array.from(text.matchAll(settingLine)).flatMap(
    ({ 0: line, 1: comment, 3: before = '', 4: key, 5: value, index }) => {
      const end = index + line.length;
      if (comment !== undefined) return hideComment(comment, end - comment.length);
      if (value === undefined) return [];
      if (key !== undefined && isPlainName(key)) return reader.read(value, readingOfSetting(key), end - value.length);
      return reader.read(before + value, 'text', end - value.length - before.length);
    },
  );
}

/** Reads a list with one name or pattern in each line. */
export function readLines(text: string, reader: Reader): readonly Hidden[] {
  return Array.from(text.matchAll(/^(#|!?)(.+)/gm)).flatMap(({ 1: sign = '', 2: rest = '', index }) =>
    sign === '#' ? hideComment(rest, index + 1) : reader.read(rest, 'name', index + sign.length),
  );
}
