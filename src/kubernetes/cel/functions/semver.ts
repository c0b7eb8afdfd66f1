import { compareVersions, goQuote, type Semver } from '../../../base/index.ts';
import { objectType } from '../types.ts';
import { CelError, type CelFunction, CelOpaque, fitsUint, noSuchOverload, type Value } from '../values/value.ts';

const type = objectType('kubernetes.Semver');
const alphanumeric = /^[A-Za-z0-9-]+$/;

class CelSemver extends CelOpaque {
  override readonly type = type;
  readonly version: Semver;

  constructor(version: Semver) {
    super();
    this.version = version;
  }

  override equals(other: Value): Value {
    return other instanceof CelSemver ? compareVersions(this.version, other.version) === 0 : noSuchOverload;
  }
}

/** Functions of semantic versions. Kubernetes: apiserver/pkg/cel/library/semverlib.go. */
export const semverFunctions: Readonly<Record<string, CelFunction>> = {
  semver: ([text, normalize = false]) =>
    typeof text === 'string' && typeof normalize === 'boolean' ? read(text, normalize) : undefined,
  isSemver: ([text, normalize = false]) =>
    typeof text === 'string' && typeof normalize === 'boolean'
      ? !(read(text, normalize) instanceof CelError)
      : undefined,
  major: numberAt(0),
  minor: numberAt(1),
  patch: numberAt(2),
  isGreaterThan: ofTwo((order) => order > 0),
  isLessThan: ofTwo((order) => order < 0),
  compareTo: ofTwo((order) => BigInt(order)),
};

function numberAt(index: 0 | 1 | 2): CelFunction {
  return ([one]) => (one instanceof CelSemver ? one.version.numbers[index] : undefined);
}

function ofTwo(apply: (order: number) => Value): CelFunction {
  return ([one, other]) =>
    one instanceof CelSemver && other instanceof CelSemver
      ? apply(compareVersions(one.version, other.version))
      : undefined;
}

function read(text: string, normalize: boolean): CelSemver | CelError {
  if (!normalize) return parse(text);
  const parts = splitThree(text.startsWith('v') ? text.slice(1) : text).map((part) => {
    if (part.length <= 1) return part;
    const stripped = part.replace(/^0+/, '');
    return /^\d/.test(stripped) ? stripped : `0${stripped}`;
  });
  if (parts.length < 3 && /[+-]/.test(parts.at(-1) ?? ''))
    return new CelError('short version cannot contain PreRelease/Build meta data');
  while (parts.length < 3) parts.push('0');
  return parse(parts.join('.'));
}

function splitThree(text: string): string[] {
  const [first = '', second, ...rest] = text.split('.');
  return second === undefined ? [first] : rest.length === 0 ? [first, second] : [first, second, rest.join('.')];
}

function parse(text: string): CelSemver | CelError {
  if (text === '') return new CelError('Version string empty');
  const [major, minor, rest] = splitThree(text);
  if (major === undefined || minor === undefined || rest === undefined)
    return new CelError('No Major.Minor.Patch elements found');
  const plus = rest.indexOf('+');
  const build = plus < 0 ? undefined : rest.slice(plus + 1);
  const core = plus < 0 ? rest : rest.slice(0, plus);
  const dash = core.indexOf('-');
  const prerelease = dash < 0 ? [] : core.slice(dash + 1).split('.');
  const numbers: bigint[] = [];
  for (const [name, part] of [
    ['Major', major],
    ['Minor', minor],
    ['Patch', dash < 0 ? core : core.slice(0, dash)],
  ] as const) {
    if (/\D/.test(part))
      return new CelError(`Invalid character(s) found in ${name.toLowerCase()} number ${goQuote(part)}`);
    if (part.length > 1 && part.startsWith('0'))
      return new CelError(`${name} number must not contain leading zeroes ${goQuote(part)}`);
    if (part === '') return new CelError('strconv.ParseUint: parsing "": invalid syntax');
    if (!fitsUint(BigInt(part))) return new CelError(`strconv.ParseUint: parsing ${goQuote(part)}: value out of range`);
    numbers.push(BigInt(part));
  }
  for (const part of prerelease) {
    if (part === '') return new CelError('Prerelease is empty');
    if (/^\d+$/.test(part)) {
      if (part.length > 1 && part.startsWith('0'))
        return new CelError(`Numeric PreRelease version must not contain leading zeroes ${goQuote(part)}`);
    } else if (!alphanumeric.test(part)) {
      return new CelError(`Invalid character(s) found in prerelease ${goQuote(part)}`);
    }
  }
  for (const part of build?.split('.') ?? []) {
    if (part === '') return new CelError('Build meta data is empty');
    if (!alphanumeric.test(part)) return new CelError(`Invalid character(s) found in build meta data ${goQuote(part)}`);
  }
  return new CelSemver({ numbers: numbers as [bigint, bigint, bigint], prerelease: prerelease.join('.') });
}
