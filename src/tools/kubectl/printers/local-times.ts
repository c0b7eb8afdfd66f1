import { parseTime } from '../../../kubernetes/api/index.ts';

/** Prints the times of objects as Go does, in one time zone. A missing time is printed as Go's zero time. */
export interface LocalTimes {
  /** e.g. Thu, 01 Jan 2026 09:00:00 +0900. Go: time.RFC1123Z. */
  long(text: string | null | undefined): string;
  /** e.g. 2026-01-01 09:00:00 +0900 KST. Go: time.Time.String. */
  withZone(text: string | null | undefined): string;
}

/** Short names of time zones for which Intl has none in English. */
const zoneNames: Readonly<Record<string, string>> = {
  'Asia/Seoul': 'KST',
  'Asia/Tokyo': 'JST',
  'Asia/Shanghai': 'CST',
  'Asia/Kolkata': 'IST',
};

/** timeZone: an IANA name such as Asia/Seoul; by default the machine's time zone. */
export function createLocalTimes(timeZone: string | undefined): LocalTimes {
  const zoneFormat = (timeZoneName: 'longOffset' | 'short') =>
    new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName });
  const offsets = zoneFormat('longOffset');
  const nameAt = (format: Intl.DateTimeFormat, ms: number) =>
    format.formatToParts(ms).find(({ type }) => type === 'timeZoneName')?.value ?? '';
  /** The local time as if it were UTC, and its offset from UTC, e.g. +0900. */
  const at = (ms: number) => {
    const [, sign = '+', hours = '00', minutes = '00'] = /([+-])(\d\d):(\d\d)/.exec(nameAt(offsets, ms)) ?? [];
    const aheadMs = (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -60_000 : 60_000);
    return { wall: new Date(ms + aheadMs), offset: `${sign}${hours}${minutes}` };
  };
  return {
    long(text) {
      if (!text) return 'Mon, 01 Jan 0001 00:00:00 +0000';
      const { wall, offset } = at(parseTime(text));
      return wall.toUTCString().replace('GMT', offset);
    },
    withZone(text) {
      if (!text) return '0001-01-01 00:00:00 +0000 UTC';
      const ms = parseTime(text);
      const { wall, offset } = at(ms);
      const short = nameAt(zoneFormat('short'), ms);
      const name = short.startsWith('GMT') ? zoneNames[offsets.resolvedOptions().timeZone] : short;
      return `${wall.toISOString().slice(0, 19).replace('T', ' ')} ${offset} ${name ?? offset.replace(/00$/, '')}`;
    },
  };
}
