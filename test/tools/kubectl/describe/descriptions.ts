import { readFileSync, writeFileSync } from 'node:fs';

/** What the real kubectl printed of one object, and under which circumstances. */
export interface Recorded {
  readonly resource: string;
  /** namespace/name, or the name. */
  readonly name: string;
  /** When it was asked: ages depend on it. */
  readonly nowMs: number;
  /** Resources that it was not allowed to read. */
  readonly denied: readonly string[];
  readonly showEvents: boolean;
  readonly timeZone: string;
  readonly output: string;
}

const file = new URL('testdata/descriptions.txt', import.meta.url);

/** Each begins with a line such as `=== pods shop/web 1797000000000 events=false`. */
export function readDescriptions(): readonly Recorded[] {
  const parts = readFileSync(file, 'utf8')
    .split(/^=== (.*)\n/m)
    .slice(1);
  return parts.flatMap((head, index) => {
    if (index % 2 === 1) return [];
    const [resource = '', name = '', nowMs, ...options] = head.split(' ');
    const option = (key: string) => options.find((each) => each.startsWith(`${key}=`))?.slice(key.length + 1);
    return {
      resource,
      name,
      nowMs: Number(nowMs),
      denied: option('denied')?.split(',') ?? [],
      showEvents: option('events') !== 'false',
      timeZone: option('zone') ?? 'UTC',
      output: parts[index + 1] ?? '',
    };
  });
}

/** Writes them all anew. */
export function writeDescriptions(recorded: readonly Recorded[]): void {
  const parts = recorded.map(({ resource, name, nowMs, denied, showEvents, timeZone, output }) => {
    const options = [
      ...(denied.length > 0 ? [`denied=${denied.join(',')}`] : []),
      ...(showEvents ? [] : ['events=false']),
      ...(timeZone === 'UTC' ? [] : [`zone=${timeZone}`]),
    ];
    return `=== ${[resource, name, nowMs, ...options].join(' ')}\n${output}`;
  });
  writeFileSync(file, parts.join(''));
}
