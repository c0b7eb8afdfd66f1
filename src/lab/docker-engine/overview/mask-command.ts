import { shortText } from '../../../base/index.ts';

const lengthMax = 160;
/** More than is shown, so that a password at the cut is still recognised. It bounds the patterns' work. */
const searchedLengthMax = 512;

const secretName = String.raw`[\w.-]{0,40}(?:pass(?:word|wd|phrase)?|_pwd?|secret|token|[_-]key|apikey|auth)`;
const value = String.raw`(?:"[^"]*"?|'[^']*'?|[^\s"']+)+`;

/** What stands before a password. */
const prefixes: readonly string[] = [
  `${secretName}=`, // PGPASSWORD=x, --password=x
  String.raw`(?:[\s'"]-|^ENV\s+)${secretName}\s+(?!-)`, // --requirepass x, ENV DB_PASSWORD x
  String.raw`\b(?:redis|valkey)-[^;|&]*?\s(?:-a|auth)\s+`, // redis-cli -a x
  String.raw`\b(?:mysql|mariadb|mongo|sshpass|login)[^;|&]*?\s-p\s*(?![\s-])`, // mysql -px
  String.raw`\bcurl\b[^;|&]*?\s(?:-u|--user)[\s=]*`, // curl -u me:x
  String.raw`\bAuthorization:\s*\w+\s+`, // Authorization: Bearer x
];
const passwords = prefixes.map((prefix) => new RegExp(`(${prefix})${value}`, 'gi'));
/** postgres://me:x@db */
const urlPassword = /(:\/\/[^:/\s]*:)\S+@/g;
/** Between two words of an exec form: `["redis-server", "--requirepass", "x"]`. */
const listSeparator = /"\s*,\s*"/;

/** A command's words as one short line, without the passwords that it names in the usual ways. */
export function maskCommand(words: readonly string[]): string {
  const quoted = words.map((word) => (/\s/.test(word) ? quote(word) : word));
  return shortText(maskLine(toLine(quoted.join(' '))), lengthMax);
}

/** The same for an instruction of a Dockerfile. An exec form with a password loses its brackets. */
export function maskInstruction(instruction: string): string {
  const line = toLine(instruction);
  const [, keyword, list] = /^([^["]*)\[\s*"(.*?)(?:"\s*\])?$/.exec(line) ?? [];
  const asCommand = list === undefined ? '' : keyword + maskCommand(list.split(listSeparator));
  return asCommand.includes('***') ? asCommand : shortText(maskLine(line), lengthMax);
}

/** Quotes only the value of `--password=two words`, so that all of it is masked. */
const quote = (word: string): string => word.replace(/^(-[\w-]+=)?(.*)$/s, "$1'$2'");

const toLine = (text: string): string => text.slice(0, searchedLengthMax).replace(/\s+/g, ' ').trim();

const maskLine = (line: string): string =>
  passwords.reduce((text, pattern) => text.replace(pattern, '$1***'), line.replace(urlPassword, '$1***@'));
