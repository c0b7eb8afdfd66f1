// The values that settings take, with the errors of Redis 7.0. Redis: config.c.
import { words } from '../../linux/lib/index.ts';
import { refuse, toLong } from './redis-command.ts';

/** Checks the value of a setting. */
export interface Form {
  /** True if the value may have several words. They arrive with spaces between them. */
  readonly isList?: true;
  /** Returns the value as CONFIG GET shows it. `version` is undefined if it is unknown. Throws RedisError. */
  read(value: string, context: { readonly version: string | undefined; readonly current: string }): string;
}

export const intMax: number = 2 ** 31 - 1;
export const longMax: bigint = 2n ** 63n - 1n;

/** Compares the major and the minor number of two versions. Zero if the first is unknown. */
export function compareVersions(version: string | undefined, other: string): number {
  const [major = NaN, minor = Infinity] = version?.split('.').map((part) => Number.parseInt(part, 10)) ?? [];
  const [otherMajor = 0, otherMinor = 0] = other.split('.').map(Number);
  return Number.isNaN(major) ? 0 : major - otherMajor || minor - otherMinor || 0;
}

export const text: Form = { read: (value) => value };

export const yesOrNo: Form = {
  read: (value) => (/^(?:yes|no)$/i.test(value) ? value.toLowerCase() : refuse("argument must be 'yes' or 'no'")),
};

/** One of these words. `nothing@7.2` is a word that Redis has from that version on. */
export function oneOf(choices: string): Form {
  return {
    read(value, { version }) {
      const allowed = words(choices).flatMap((choice) => {
        const [name = '', since = '0'] = choice.split('@');
        return compareVersions(version, since) >= 0 ? [name] : [];
      });
      const found = allowed.find((name) => name.toLowerCase() === value.toLowerCase());
      return found ?? refuse(`argument(s) must be one of the following: ${allowed.join(', ')}`);
    },
  };
}

/** One or more of these words. */
export function someOf(choices: string): Form {
  const { read } = oneOf(choices);
  return {
    isList: true,
    read: (value, context) =>
      value
        .split(' ')
        .map((word) => read(word, context))
        .join(' '),
  };
}

/** A whole number in a range. */
export function integer(min: number = 0, max: number | bigint = intMax): Form {
  return { read: (value) => inRange(toLong(value, "argument couldn't be parsed into an integer"), min, max) };
}

/** A number of bytes in a range, such as `100mb`. */
export function memory(min: number = 0, max: number | bigint = longMax): Form {
  return { read: (value) => inRange(toByteCount(value, 'argument must be a memory value'), min, max) };
}

export const memoryOrPercent: Form = {
  read: (value) =>
    /^\d+%$/.test(value) ? value : `${toByteCount(value, 'argument must be a memory or percent value')}`,
};

export const fileMode: Form = {
  read(value) {
    if (!/^[0-7]+$/.test(value)) refuse("argument couldn't be parsed as an octal number");
    const mode = Number.parseInt(value, 8);
    return mode > 0o777 ? refuse('argument must be between 0 and 777 inclusive') : mode.toString(8);
  },
};

/** A name without a folder. */
export function fileName(setting: string, kind: 'filename' | 'dirname' = 'filename'): Form {
  return {
    read(value) {
      if (value === '' && setting !== 'dbfilename') refuse(`${setting} can't be empty`);
      return /[/\\]/.test(value) ? refuse(`${setting} can't be a path, just a ${kind}`) : value;
    },
  };
}

export const addresses: Form = {
  isList: true,
  read: (value) => (value.split(' ').length > 16 ? refuse('Too many bind addresses specified.') : value),
};

export const savePoints: Form = {
  isList: true,
  read: (value) => (/^(?:0*[1-9]\d* \d+(?: (?!$)|$))*$/.test(value) ? value : refuse('Invalid save parameters')),
};

export const master: Form = {
  isList: true,
  read(value) {
    const [, port = '', ...more] = value.split(' ');
    if (port === '' || more.length > 0) refuse('wrong number of arguments');
    if (/^no one$/i.test(value)) return '';
    return /^\d{1,5}$/.test(port) && Number(port) < 65_536 ? value : refuse('Invalid master port');
  },
};

/** The letters of `notify-keyspace-events`. `A` stands for most classes. */
export const eventClasses: Form = {
  read(value) {
    if (/[^Ag$lshzxeKEtmdnoca]/.test(value)) refuse("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    const all = [...'g$lshzxetd'];
    const hasAll = value.includes('A') || all.every((letter) => value.includes(letter));
    const chosen = (letters: readonly string[]) => letters.filter((letter) => value.includes(letter)).join('');
    return (hasAll ? 'A' : chosen(all)) + chosen([...'nKEm']);
  },
};

/** Groups of a class of clients, a hard limit, a soft limit and its seconds. The other classes keep their limits. */
export const bufferLimits: Form = {
  isList: true,
  read(value, { current }) {
    const given = `${current} ${value}`.toLowerCase().split(' ');
    if (given.length % 4 !== 0) refuse('Wrong number of arguments in buffer limit configuration.');
    const limits = new Map<string, string>();
    while (given.length > 0) {
      const [kind = '', hard = '', soft = '', seconds = ''] = given.splice(0, 4);
      if (!/^(?:normal|replica|slave|pubsub)$/.test(kind))
        refuse('Invalid client class specified in buffer limit configuration.');
      const reason = 'Error in hard, soft or soft_seconds setting in buffer limit configuration.';
      if (!/^\d+$/.test(seconds)) refuse(reason);
      limits.set(
        kind.replace('replica', 'slave'),
        `${toByteCount(hard, reason)} ${toByteCount(soft, reason)} ${seconds}`,
      );
    }
    return [...limits].flat().join(' ');
  },
};

export const oomScores: Form = {
  isList: true,
  read(value) {
    const scores = value.split(' ');
    if (scores.length !== 3) refuse('wrong number of arguments');
    const areValid = scores.every((score) => /^[-+]?\d+$/.test(score) && Math.abs(Number(score)) <= 2000);
    return areValid ? value : refuse('Invalid oom-score-adj-values, elements must be between -2000 and 2000.');
  },
};

export const percentiles: Form = {
  isList: true,
  read(value) {
    for (const share of value.split(' ').map(Number)) {
      if (Number.isNaN(share)) refuse('Invalid latency-tracking-info-percentiles parameters');
      if (share < 0 || share > 100)
        refuse('latency-tracking-info-percentiles parameters should sit between [0.0,100.0]');
    }
    return value;
  },
};

function inRange(value: bigint, min: number, max: number | bigint): string {
  return value < min || value > max ? refuse(`argument must be between ${min} and ${max} inclusive`) : `${value}`;
}

function toByteCount(value: string, reason: string): bigint {
  const [, count = '', unit = ' ', binary] = /^(\d{0,20})([kmg])?(b)?$/.exec(value.toLowerCase()) ?? refuse(reason);
  return BigInt(count) * (binary === undefined ? 1000n : 1024n) ** BigInt(' kmg'.indexOf(unit));
}
