/** From the smallest up: how many of the unit make one of the name. */
type Scale = readonly (readonly [size: number, name: string])[];

const powers = (base: number, names: string, first = 0): Scale =>
  names.split(',').map((name, index) => [base ** (index - first), name]);
const counted = (suffix: string) => powers(1000, ['', 'K', 'M', 'B', 'T'].map((size) => `${size} ${suffix}`).join());
const time = (unitSeconds: number): Scale =>
  (
    [
      [1e-9, ' ns'],
      [1e-6, ' µs'],
      [1e-3, ' ms'],
      [1, ' s'],
      [60, ' min'],
      [3600, ' hour'],
      [86_400, ' day'],
      [604_800, ' week'],
      [31_536_000, ' year'],
    ] as const
  ).map(([seconds, name]) => [seconds / unitSeconds, name]);
const binary = ' B, KiB, MiB, GiB, TiB, PiB';
const decimal = ' B, kB, MB, GB, TB, PB';

/** Grafana's units, by their ids. */
const scales = new Map<string, Scale>(
  Object.entries({
    none: powers(1, ''),
    short: powers(1000, ', K, Mil, Bil, Tri'),
    percent: powers(1, '%'),
    percentunit: [[0.01, '%']],
    bytes: powers(1024, binary),
    kbytes: powers(1024, binary, 1),
    mbytes: powers(1024, binary, 2),
    gbytes: powers(1024, binary, 3),
    decbytes: powers(1000, decimal),
    deckbytes: powers(1000, decimal, 1),
    decmbytes: powers(1000, decimal, 2),
    decgbytes: powers(1000, decimal, 3),
    bits: powers(1024, ' b, Kib, Mib, Gib, Tib'),
    binBps: powers(1024, ' B/s, KiB/s, MiB/s, GiB/s'),
    Bps: powers(1000, ' B/s, kB/s, MB/s, GB/s'),
    bps: powers(1000, ' b/s, kb/s, Mb/s, Gb/s'),
    pps: powers(1000, ' p/s, kp/s, Mp/s'),
    reqps: counted('req/s'),
    ops: counted('ops/s'),
    iops: counted('io/s'),
    cps: counted('c/s'),
    ns: time(1e-9),
    µs: time(1e-6),
    ms: time(1e-3),
    s: time(1),
    dtdurations: time(1),
    m: time(60),
    h: time(3600),
    d: time(86_400),
  }),
);

/** Writes a value in one of Grafana's units. As there, a unit that is not known stands after the number as it is. */
export function formatValue(value: number, unit = '', decimals?: number): string {
  if (!Number.isFinite(value)) return String(value).replace('Infinity', '∞');
  if (unit.startsWith('prefix:')) return unit.slice('prefix:'.length) + digits(value, decimals);
  const scale = scales.get(unit || 'none') ?? [
    [1, unit.startsWith('suffix:') ? unit.slice('suffix:'.length) : ` ${unit}`],
  ];
  const magnitude = Math.abs(value) || 1;
  const [size, name] = scale.findLast(([least]) => magnitude >= least * (1 - 1e-9)) ?? scale[0] ?? [1, ''];
  return digits(value / size, decimals) + name;
}

/** True if the round numbers of a unit are powers of two. */
export const isBinaryUnit = (unit = ''): boolean => /^([kmg]?bytes|bits|binBps)$/.test(unit);

/** Without `decimals`: three digits that matter, and all before the point. */
function digits(value: number, decimals: number | undefined): string {
  if (decimals !== undefined) return value.toFixed(decimals);
  return String(Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
}
