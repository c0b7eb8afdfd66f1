import { dateOfDays, daysOfDate, isDate, literally } from '../../../base/index.ts';

// Go writes the layout of a time as an example: Mon Jan 2 15:04:05 MST 2006.

/** A moment as the clocks of some zone show it. */
export interface Moment {
  readonly ms: number;
  /** How far these clocks are ahead of UTC. */
  readonly aheadMs: number;
  /** Gives the zone's short name, such as KST. */
  readonly zoneName: () => string;
}

const dayMs = 86_400_000;
const months = 'January February March April May June July August September October November December'.split(' ');
const weekdays = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const marks =
  /(January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|002|0[1-6]|15|__2|_2(?!006)|[1-5]|PM|pm|[-Z]07(?::00:00|0000|:00|00)?|[.,](?:0+|9+)(?!\d))/;

/** The parts of a moment's date and time. */
export function partsOf({ ms, aheadMs }: Moment) {
  const days = Math.floor((ms + aheadMs) / dayMs);
  const [date, inDay] = [dateOfDays(days), ms + aheadMs - days * dayMs];
  return {
    ...date,
    yearDay: days - daysOfDate(date.year, 1, 0),
    weekday: (((days + 4) % 7) + 7) % 7,
    hour: Math.floor(inDay / 3_600_000),
    minute: Math.floor(inDay / 60_000) % 60,
    second: Math.floor(inDay / 1000) % 60,
    nanosecond: Math.round((inDay % 1000) * 1000) * 1000,
  };
}

/** The marks of numbers: the part, its width, and what fills the width. */
const numberMarks: Readonly<Record<string, readonly [part: string, width: number, filler: string]>> = {
  '2006': ['year', 4, '0'],
  '06': ['shortYear', 2, '0'],
  '01': ['month', 2, '0'],
  '1': ['month', 2, ''],
  '02': ['day', 2, '0'],
  '2': ['day', 2, ''],
  _2: ['day', 2, ' '],
  '002': ['yearDay', 3, '0'],
  __2: ['yearDay', 3, ' '],
  '15': ['hour', 2, '0'],
  '03': ['shortHour', 2, '0'],
  '3': ['shortHour', 2, ''],
  '04': ['minute', 2, '0'],
  '4': ['minute', 2, ''],
  '05': ['second', 2, '0'],
  '5': ['second', 2, ''],
};

/** The marks of words: the part, its words, and the number of the first one. */
const wordMarks: Readonly<Record<string, readonly [part: string, words: readonly string[], first: number]>> = {
  January: ['month', months, 1],
  Jan: ['month', months.map((name) => name.slice(0, 3)), 1],
  Monday: ['weekday', weekdays, 0],
  Mon: ['weekday', weekdays.map((name) => name.slice(0, 3)), 0],
  PM: ['half', ['AM', 'PM'], 0],
  pm: ['half', ['am', 'pm'], 0],
};

/** Go: time.Time.Format. */
export function formatMoment(moment: Moment, layout: string): string {
  const own = partsOf(moment);
  const parts: Record<string, number> = {
    ...own,
    shortYear: own.year % 100,
    shortHour: own.hour % 12 || 12,
    half: Number(own.hour >= 12),
  };
  return layout.replace(new RegExp(marks, 'g'), (mark) => {
    const [number, word] = [numberMarks[mark], wordMarks[mark]];
    if (number !== undefined) return String(parts[number[0]]).padStart(number[1], number[2]);
    if (word !== undefined) return word[1][(parts[word[0]] as number) - word[2]] as string;
    if (mark === 'MST') return moment.zoneName();
    if (/^[-Z]/.test(mark)) return mark[0] === 'Z' && moment.aheadMs === 0 ? 'Z' : offsetText(moment.aheadMs, mark);
    const fraction =
      mark[0] +
      String(own.nanosecond)
        .padStart(9, '0')
        .slice(0, mark.length - 1);
    return mark[1] === '0' ? fraction : fraction.replace(/[.,]?0*$/, '');
  });
}

function offsetText(aheadMs: number, mark: string): string {
  const { hour, minute, second } = partsOf({ ms: Math.abs(aheadMs), aheadMs: 0, zoneName: String });
  const numbers = [hour, minute, second];
  return (aheadMs < 0 ? '-' : '+') + mark.slice(1).replace(/\d\d/g, () => String(numbers.shift()).padStart(2, '0'));
}

const ranges: Readonly<Record<string, readonly [least: number, most: number]>> = {
  month: [1, 12],
  hour: [0, 23],
  shortHour: [0, 12],
  minute: [0, 59],
  second: [0, 59],
};

/** What a text says: the time on a clock, counted as if it were UTC, and the zone if it names one. Go: time.Parse. */
export function parseMoment(layout: string, text: string): { clockMs: number; aheadMs?: number; zoneName?: string } {
  const parts: Record<string, number> = {};
  const refuse = (why: string) => new Error(`parsing time ${JSON.stringify(text)}${why}`);
  let zone: { aheadMs?: number; zoneName?: string } = {};
  let rest = text;
  const pieces = layout.split(marks);
  for (const [index, mark] of pieces.entries()) {
    const found = patternOf(mark, index % 2 === 1, pieces[index + 2] ?? '').exec(rest)?.[0];
    if (found === undefined)
      throw refuse(` as ${JSON.stringify(layout)}: cannot parse ${JSON.stringify(rest)} as ${JSON.stringify(mark)}`);
    rest = rest.slice(found.length);
    if (index % 2 === 0) continue;
    const [number, word] = [numberMarks[mark], wordMarks[mark]];
    if (number !== undefined) {
      const [value, [least, most] = [0, 9999]] = [Number(found.replace(',', '.')), ranges[number[0]]];
      if (value < least || value >= most + 1) throw refuse(`: ${number[0].replace('shortH', 'h')} out of range`);
      parts[number[0]] = value;
    } else if (word !== undefined)
      parts[word[0]] = word[1].findIndex((one) => one.toLowerCase() === found.toLowerCase()) + word[2];
    else if (/^[.,]/.test(mark)) parts.fraction = Number(`0.${found.slice(1)}`);
    else if (mark === 'MST' || found === 'Z') zone = { aheadMs: 0, ...zone, zoneName: found === 'Z' ? 'UTC' : found };
    else {
      const [hours = 0, minutes = 0, seconds = 0] = found.match(/\d\d/g)?.map(Number) ?? [];
      zone = { ...zone, aheadMs: (hours * 3600 + minutes * 60 + seconds) * (found[0] === '-' ? -1000 : 1000) };
    }
  }
  if (rest !== '') throw refuse(`: extra text: ${JSON.stringify(rest)}`);
  const { shortYear, month = 1, day = 1, yearDay, shortHour = 0, half, minute = 0, second = 0, fraction = 0 } = parts;
  const year = parts.year ?? (shortYear === undefined ? 0 : shortYear + (shortYear >= 69 ? 1900 : 2000));
  if (!isDate(year, month, day)) throw refuse(': day out of range');
  const hour = parts.hour ?? (half === undefined ? shortHour : (shortHour % 12) + half * 12);
  const days = yearDay === undefined ? daysOfDate(year, month, day) : daysOfDate(year, 1, yearDay);
  return { ...zone, clockMs: days * dayMs + (hour * 3600 + minute * 60 + second + fraction) * 1000 };
}

/** What a piece of a layout accepts. next: the mark after it. */
function patternOf(piece: string, isMark: boolean, next: string): RegExp {
  if (!isMark) return new RegExp(`^${literally(piece).replace(/ +/g, ' +')}`);
  const [number, word] = [numberMarks[piece], wordMarks[piece]];
  if (word !== undefined) return new RegExp(`^(${word[1].join('|')})`, 'i');
  if (number !== undefined) {
    const [part, width, filler] = number;
    // Seconds may have a fraction that the layout does not show.
    const fraction = part === 'second' && !/^[.,]/.test(next) ? String.raw`([.,]\d+)?` : '';
    return new RegExp(
      String.raw`^${filler === ' ' ? ' *' : ''}\d{${filler === '0' && part !== 'hour' ? width : 1},${width}}${fraction}`,
    );
  }
  if (piece === 'MST') return /^[A-Z]{3,5}/;
  if (/^[.,]/.test(piece))
    return piece[1] === '9' ? /^([.,]\d+)?/ : new RegExp(String.raw`^[.,]\d{${piece.length - 1}}`);
  return new RegExp(`^(${piece[0] === 'Z' ? 'Z|' : ''}[-+]${piece.slice(1).replace(/\d/g, '\\d')})`);
}
