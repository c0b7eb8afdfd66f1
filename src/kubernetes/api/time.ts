// Times in Kubernetes objects are RFC 3339 strings in UTC. Inside Drydock, a time is a number: milliseconds since
// 1970. Only this file may use Date, and only to convert between the two.
import { isDate } from '../../base/index.ts';

/** Many writes happen within the same second, and some name a second in the future too, such as a token's end. */
const recentTexts = new Map<number, string>();

/** Formats a metav1.Time with whole seconds, e.g. 2026-01-02T03:04:05Z. */
export function formatTime(ms: number): string {
  const second = Math.floor(ms / 1000);
  let text = recentTexts.get(second);
  if (text === undefined) {
    if (recentTexts.size === 8) recentTexts.clear();
    text = `${new Date(second * 1000).toISOString().slice(0, 19)}Z`;
    recentTexts.set(second, text);
  }
  return text;
}

/** Formats a metav1.MicroTime, e.g. 2026-01-02T03:04:05.678000Z. Keeps fractions of a millisecond. */
export function formatMicroTime(ms: number): string {
  if (ms === lastMicroTime.ms) return lastMicroTime.text; // many Leases are renewed at once
  const micros = Math.floor((ms - Math.floor(ms / 1000) * 1000) * 1000);
  lastMicroTime = { ms, text: `${formatTime(ms).slice(0, 19)}.${String(micros).padStart(6, '0')}Z` };
  return lastMicroTime.text;
}

let lastMicroTime = { ms: Number.NaN, text: '' };

/** Formats a time as in the header of a mail, e.g. Fri, 02 Jan 2026 03:04:05 +0000. Go: time.RFC1123Z. */
export function formatMailTime(ms: number): string {
  return new Date(ms).toUTCString().replace('GMT', '+0000');
}

const rfc3339 = /^(\d{4})-(\d{2})-(\d{2})T(\d{2}):(\d{2}):(\d{2})([.,]\d+)?(Z|[+-]\d{2}:\d{2})$/;

/** Parses an RFC 3339 time into milliseconds, with fractions. Returns NaN if the text is not a time. */
export function parseTime(text: string): number {
  // Objects that are read one after another often have the same time.
  if (text !== lastParsed.text) lastParsed = { text, ms: parseAnew(text) };
  return lastParsed.ms;
}

let lastParsed = { text: '', ms: Number.NaN };

function parseAnew(text: string): number {
  const match = rfc3339.exec(text);
  if (match === null) return Number.NaN;
  const [, year, month, day, hour, minute, second, fraction, zone] = match;
  if (Number(hour) > 23 || Number(minute) > 59 || Number(second) > 59) return Number.NaN;
  if (!isDate(Number(year), Number(month), Number(day))) return Number.NaN;
  const whole = Date.parse(`${text.slice(0, 19)}${zone}`);
  if (fraction === undefined) return whole;
  return whole + Number(`0.${fraction.slice(1)}`) * 1000;
}

/** Parses a time field of an object into milliseconds. Returns undefined if it is absent, null or not a time. */
export function parseOptionalTime(text: string | null | undefined): number | undefined {
  if (text === undefined || text === null) return undefined;
  const ms = parseTime(text);
  return Number.isNaN(ms) ? undefined : ms;
}

/**
 * Converts a time to the form in the store: UTC, with whole seconds ('time') or six decimals ('micro'). Returns the
 * same string if it already has this form, and undefined if it is not a time. Kubernetes: metav1.Time.MarshalJSON.
 */
export function canonicalTime(text: string, precision: 'time' | 'micro'): string | undefined {
  if (precision === 'time' && text.length === 20 && text.endsWith('Z'))
    return Number.isNaN(parseTime(text)) ? undefined : text;
  const ms = parseTime(text);
  if (Number.isNaN(ms)) return undefined;
  if (precision === 'time') return formatTime(ms);
  const fraction = /[.,](\d+)/.exec(text)?.[1] ?? '';
  return `${formatTime(ms).slice(0, 19)}.${fraction.slice(0, 6).padEnd(6, '0')}Z`;
}
