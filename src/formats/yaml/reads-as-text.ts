import { daysOfDate } from '../../base/index.ts';

const words = /^(|~|null|Null|NULL|y|Y|yes|Yes|YES|n|N|no|No|NO|true|True|TRUE|false|False|FALSE)$/;
const moreWords = /^(on|On|ON|off|Off|OFF|\.(nan|NaN|NAN)|[-+]?\.(inf|Inf|INF))$/;
const decimal = /^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/;
const withBase = /^([-+]?)(0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+)$/;
/** Times such as 12:30. YAML 1.1 reads them as numbers of base 60. */
const base60 = /^[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\.[0-9_]*)?$/;
const clock = String.raw`(\d\d?):(\d\d?):(\d\d?)(?:[.,]\d+)?`;
const time = new RegExp(String.raw`^(\d{4})-(\d\d?)-(\d\d?)(?:[Tt]${clock}(?:Z|[-+](\d\d):(\d\d))| +${clock})?$`);

/** True if YAML 1.1 reads the unquoted text as a text, and not as a number, a date, a boolean or null. */
export function readsAsText(text: string): boolean {
  if (words.test(text) || moreWords.test(text)) return false;
  if (!/^[-+.0-9]/.test(text)) return true;
  return !isNumber(text) && !base60.test(text) && !isTime(text);
}

function isNumber(text: string): boolean {
  const plain = text.replaceAll(text.startsWith('.') ? /(?<=\d)_(?=\d)/g : '_', '');
  if (decimal.test(plain)) return Number.isFinite(Number(plain));
  const [, sign, digits] = withBase.exec(plain) ?? /^0b([-+])([01]+)$/.exec(plain) ?? [];
  if (digits === undefined) return false;
  const size = BigInt(digits.startsWith('0') && /[a-z]/i.test(digits) ? digits : `0b${digits}`);
  return size < (sign === '-' ? 2n ** 63n + 1n : sign === '+' ? 2n ** 63n : 2n ** 64n);
}

function isTime(text: string): boolean {
  const match = time.exec(text);
  if (match === null) return false;
  const numbers = match.slice(1).map((part) => Number(part ?? 0));
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, zoneHour = 0, zoneMinute = 0] = numbers;
  const [hourAlone = 0, minuteAlone = 0, secondAlone = 0] = numbers.slice(8);
  return (
    month >= 1 &&
    month <= 12 &&
    day >= 1 &&
    day <= daysOfDate(year, month + 1, 1) - daysOfDate(year, month, 1) &&
    Math.max(hour, hourAlone) < 24 &&
    Math.max(minute, second, minuteAlone, secondAlone) < 60 &&
    zoneHour <= 24 &&
    zoneMinute <= 60
  );
}

/** A date or time as Go writes it into JSON: `2001-1-2` is `2001-01-02T00:00:00Z`. Undefined for any other text. */
export function goTimeOf(text: string): string | undefined {
  if (!isTime(text)) return undefined;
  const [, written = '', fraction = '', zone = 'Z'] = /^(.+?)(?:[.,](\d+))?(Z|[-+]\d\d:\d\d)?$/.exec(text) ?? [];
  const [year, month, day, hour = '00', minute = '00', second = '00'] = written
    .split(/\D+/)
    .map((part) => part.padStart(2, '0'));
  const rest = `.${fraction.slice(0, 9)}`.replace(/\.?0*$/, '');
  return `${year}-${month}-${day}T${hour}:${minute}:${second}${rest}${zone.replace(/.00:00/, 'Z')}`;
}
