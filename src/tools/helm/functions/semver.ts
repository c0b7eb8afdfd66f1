import { compareVersions } from '../../../base/index.ts';
import { type GoValue, goFunction, goInt } from '../../../formats/template/index.ts';
import { parseRange, parseVersion, type Version, versionText } from '../chart/semver.ts';
import { constant, type Functions, Struct } from './go-types.ts';

/** Semantic versions. */
export const versionFunctions: Functions = {
  semver: goFunction(['string'], (text) => versionObject(parseVersion(text), text)),
  semverCompare: goFunction(['string', 'string'], (range, version) => parseRange(range)(parseVersion(version))),
};

function versionObject(version: Version, original: string): Struct {
  const [major, minor, patch] = version.numbers;
  const comparison = (result: (order: number) => GoValue) =>
    goFunction(['*semver.Version'], (other) =>
      result(compareVersions(version, parseVersion((other as Struct).json as string))),
    );
  const next = (...numbers: [bigint, bigint, bigint]) =>
    goFunction([], () =>
      versionObject({ numbers, prerelease: '', metadata: '' }, (original[0] === 'v' ? 'v' : '') + numbers.join('.')),
    );
  return new Struct('*semver.Version', versionText(version), {
    Major: constant(major),
    Minor: constant(minor),
    Patch: constant(patch),
    Prerelease: constant(version.prerelease),
    Metadata: constant(version.metadata),
    Original: constant(original),
    String: constant(versionText(version)),
    Compare: comparison(goInt),
    Equal: comparison((order) => order === 0),
    LessThan: comparison((order) => order < 0),
    LessThanEqual: comparison((order) => order <= 0),
    GreaterThan: comparison((order) => order > 0),
    GreaterThanEqual: comparison((order) => order >= 0),
    IncMajor: next(major + 1n, 0n, 0n),
    IncMinor: next(major, minor + 1n, 0n),
    IncPatch: next(major, minor, version.prerelease === '' ? patch + 1n : patch),
  });
}
