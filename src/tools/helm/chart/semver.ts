import { compareVersionNumbers, compareVersions, type Semver } from '../../../base/index.ts';

/** A semantic version. Helm: Masterminds/semver. */
export interface Version extends Semver {
  readonly metadata: string;
}

/** One comparison of a range, such as `>=1.2`. */
interface Bound {
  readonly operator: string;
  readonly version: Version;
  /** How many of the three numbers are given. The others are left out or wildcards. */
  readonly given: number;
}

const labels = String.raw`[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*`;
const pattern = (number: string) =>
  String.raw`v?(${number})(?:\.(${number}))?(?:\.(${number}))?(?:-(${labels}))?(?:\+(${labels}))?`;
const versionPattern = new RegExp(`^${pattern(String.raw`\d+`)}$`);
const loose = pattern(String.raw`[\dxX*|]+`);
const boundPattern = new RegExp(String.raw`(!=|>=|=>|<=|=<|~>|[=><~^]|)\s*${loose}(?:\s*$|\s*,\s*(?=\S)|\s+)`, 'y');
const spanPattern = new RegExp(String.raw`(?<from>${loose})\s+-\s+(?<to>${loose})`, 'g');

/** Reads a version. `v1.2` is 1.2.0. Throws if the text is invalid. */
export function parseVersion(text: string): Version {
  if (text.length > 256) throw new Error('version string is too long (max 256 bytes)');
  const [, major, minor = '0', patch = '0', prerelease = '', metadata = ''] = versionPattern.exec(text) ?? [];
  if (major === undefined) throw new Error('invalid semantic version');
  if (prerelease.split('.').some((label) => /^0\d+$/.test(label))) throw new Error('version segment starts with 0');
  return { numbers: [BigInt(major), BigInt(minor), BigInt(patch)], prerelease, metadata };
}

/** The version in full, without a `v`. */
export function versionText({ numbers, prerelease, metadata }: Version): string {
  return `${numbers.join('.')}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;
}

/** Reads a range such as `^1.2 || >=2.1.0-0, <3` and returns its test. Throws if the text is invalid. */
export function parseRange(text: string): (version: Version) => boolean {
  if (text.length > 512) throw new Error('constraint string is too long (max 512 bytes)');
  const groups = text.replace(spanPattern, '>= $<from>, <= $<to> ').split('||').map(parseBounds);
  // A prerelease counts only where the range itself names one.
  return (version) =>
    groups.some(
      (bounds) =>
        (version.prerelease === '' || bounds.some((bound) => bound.version.prerelease !== '')) &&
        bounds.every((bound) => isWithin(version, bound)),
    );
}

/** True if a version is in a range. False also if one of them can't be read. */
export function isInRange(range: string, version: string): boolean {
  try {
    return parseRange(range)(parseVersion(version));
  } catch {
    return false;
  }
}

function parseBounds(group: string): Bound[] {
  const text = group.trim();
  const bounds: Bound[] = [];
  boundPattern.lastIndex = 0;
  do {
    const match = boundPattern.exec(text);
    if (match === null) throw new Error(`improper constraint: ${JSON.stringify(group)}`);
    const [, operator = '', major, minor, patch, prerelease] = match;
    const given = [major, minor, patch, '*'].findIndex((part) => part === undefined || /^[xX*]$/.test(part));
    const numbers = [major, minor, patch].map((part, index) => (index < given ? part : '0')).join('.');
    bounds.push({ operator, given, version: parseVersion(prerelease ? `${numbers}-${prerelease}` : numbers) });
  } while (boundPattern.lastIndex < text.length);
  return bounds;
}

function isWithin(version: Version, { operator, version: bound, given }: Bound): boolean {
  const order = compareVersions(version, bound);
  const orderOf = (count: number) => compareVersionNumbers(version, bound, count);
  const [major, minor, patch] = bound.numbers;
  const isNear =
    order >= 0 && ((major + minor + patch === 0n && given % 3 === 0) || orderOf(given === 1 ? 1 : 2) === 0);
  switch (operator) {
    case '!=':
      if (given === 1) return orderOf(1) !== 0;
      if (given === 2) return orderOf(2) !== 0 || version.prerelease !== bound.prerelease;
      return order !== 0;
    case '>':
      return (given % 3 === 0 ? order : orderOf(given)) > 0;
    case '<':
      return order < 0;
    case '>=':
    case '=>':
      return order >= 0;
    case '<=':
    case '=<':
      return (given === 3 ? order : orderOf(given || 2)) <= 0;
    case '^':
      return order >= 0 && orderOf(major > 0n || given === 1 ? 1 : minor > 0n || given === 2 ? 2 : 3) === 0;
    case '~':
    case '~>':
      return isNear;
    default:
      return given === 3 ? order === 0 : isNear;
  }
}
