import { shortText } from '../../../base/index.ts';
import { secretName } from '../containers/container-report.ts';

const lengthMax = 160;
/** More than is shown, so that a password at the cut is still recognised. It bounds the patterns' work. */
const searchedLengthMax = 512;

const value = String.raw`(?:"[^"]*"?|'[^']*'?|[^\s"']+)+`;

/** A name and its value. The name decides whether the value is a password. */
const settings: readonly RegExp[] = [
  /(?<![\w.-])([\w.-]+)=/g, // PGPASSWORD=x, --password=x
  /(?<=[\s'"])(-[\w.-]+) (?!-)/g, // --requirepass x
];
const leadingValue = new RegExp(`^${value}`);
/** The old form of ENV, whose value is the rest of the line: `ENV DB_PASSWORD two words`. */
const plainEnv = /^(ENV ([\w.-]+) ).*/i;

/** What stands before a password in programs that don't name it. */
const prefixes: readonly string[] = [
  String.raw`\b(?:redis|valkey)-[^;|&]*?\s(?:-a|auth|AUTH|requirepass)\s+`, // redis-cli -a x
  String.raw`\b(?:mysql|mariadb|mongo|sshpass|login)[^;|&]*?\s-p\s*(?![\s-])`, // mysql -px
  String.raw`\bhtpasswd\s+-\w*b\w*\s[^;|&]*\s(?=[^\s;|&])`, // htpasswd -b file me x
  String.raw`\becho\s+(?=[^;|&]*\|[^;|&]*(?:chpasswd|--password-stdin))`, // echo me:x | chpasswd
  String.raw`\bcurl\b[^;|&]*?\s(?:-u|--user)[\s=]*`, // curl -u me:x
  String.raw`\b[Aa]uthorization:\s*\w+\s+`, // Authorization: Bearer x
];
const passwords = prefixes.map((prefix) => new RegExp(`(${prefix})${value}`, 'g'));
/** postgres://me:x@db */
const urlPassword = /(:\/\/[^:/\s]*:)\S+@/g;
/** Between two words of an exec form: `["redis-server", "--requirepass", "x"]`. */
const listSeparator = /"\s*,\s*"/;

/** A command's words as one short line, without the passwords that it names in the usual ways. */
export function maskCommand(words: readonly string[]): string {
  const quoted = words.map((word, index) => (/\s/.test(word) ? quote(word, words[index - 1]) : word));
  return shortText(maskLine(toLine(quoted.join(' '))), lengthMax);
}

/** The same for an instruction of a Dockerfile. An exec form with a password loses its brackets. */
export function maskInstruction(instruction: string): string {
  const line = toLine(instruction).replace(plainEnv, (all, start, name) => (isSecret(name) ? `${start}***` : all));
  const [, keyword, list] = /^([^["]*)\[\s*"(.*?)(?:"\s*\])?$/.exec(line) ?? [];
  const asCommand = list === undefined ? '' : keyword + maskCommand(list.split(listSeparator));
  return asCommand.includes('***') ? asCommand : shortText(maskLine(line), lengthMax);
}

/** Quotes only the value of `PASSWORD=two words`, so that all of it is masked. A shell's script is quoted whole. */
const quote = (word: string, before = ''): string =>
  /^-\w*c$/.test(before) ? `'${word}'` : word.replace(/^([\w.-]+=)?(.*)$/s, "$1'$2'");

const isSecret = (name: string): boolean => secretName.test(`_${name.replaceAll('-', '_')}`) && !/file$/i.test(name);

function maskSettings(line: string, pattern: RegExp): string {
  return [...line.matchAll(pattern)]
    .filter(([, name = '']) => isSecret(name))
    .map((match) => match.index + match[0].length)
    .reduceRight((text, at) => text.slice(0, at) + text.slice(at).replace(leadingValue, '***'), line);
}

const toLine = (text: string): string => text.slice(0, searchedLengthMax).replace(/\s+/g, ' ').trim();

function maskLine(line: string): string {
  const withoutNamed = settings.reduce(maskSettings, line.replace(urlPassword, '$1***@'));
  return passwords.reduce((text, pattern) => text.replace(pattern, '$1***'), withoutNamed);
}
