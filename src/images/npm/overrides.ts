/** Yarn's `resolutions` and pnpm's `overrides`, which the machine's npm gets as its own `overrides`. */
import { type JsonObject, serverText } from '../../base/index.ts';
import { type Lockfile, dependenciesOf, parseLockYaml, withRanges } from './lockfile.ts';
import { type Installed, runOnMachine } from './machine-install.ts';
import { type NpmCall, NpmError, fieldsOf, readText } from './npm-project.ts';
import { usesBerry } from './project-lock.ts';
import { safeManifest, splitPackage } from './registry-only.ts';

/** One entry of `resolutions` or `overrides`. */
export interface Override {
  /** With pnpm, this and the parent may have a range: ms@<2. */
  readonly target: string;
  /** If set, it applies only below this package. npm has no way to limit it to the parent's own dependencies. */
  readonly parent: string | undefined;
  readonly range: string;
}

const yarnName = String.raw`(?:@[\w.-]+/)?[\w.-]+`;
/** Examples: `ms`, `debug/ms`, and both with `**` for any packages before a name. */
const yarnKey = new RegExp(String.raw`^(?:\*\*/)?(?:(?<parent>${yarnName})/(?:\*\*/)?)?(?<target>${yarnName})$`);
/** Examples: `ms`, `ms@>=1 <2`, `debug@2>ms`. */
const pnpmKey = /^(?:(?<parent>.*?[^ |@])>(?=[@a-z]))?(?<target>(?:[^>]|(?<=[ |@])>)+)$/i;

const pnpmMismatch =
  'ERR_PNPM_LOCKFILE_CONFIG_MISMATCH Cannot proceed with the frozen installation. The current "overrides" configuration doesn\'t match the value found in the lockfile';

/**
 * The overrides that npm has to apply. If the lock file has all versions, those that it already follows are left out.
 * Throws NpmError for one that npm cannot express.
 */
export function readOverrides(call: NpmCall, manifest: JsonObject, lock: Lockfile | undefined): readonly Override[] {
  if (call.manager === 'npm') return [];
  const isComplete = lock?.outdated.length === 0 && call.words.length === 0;
  return Object.entries(declaredOverrides(call, manifest)).flatMap(([key, value]) => {
    const range = plainRange(String(value), manifest);
    const { parent, target } = (call.manager === 'yarn' ? yarnKey : pnpmKey).exec(key)?.groups ?? {};
    const isLocked = lock?.follows(key, range) === true;
    if (isLocked && isComplete) return [];
    if (!isLocked && lock !== undefined && call.manager === 'pnpm' && call.options.has('frozen-lockfile'))
      throw new NpmError(pnpmMismatch);
    // pnpm removes a dependency with `-`.
    if (target === undefined || range === '-')
      throw new NpmError(
        serverText(
          "This lab's {0} can't apply {1}. Run `{0} install` on your computer, and copy its lock file.",
          call.manager,
          JSON.stringify({ [key]: value }),
        ),
      );
    return { parent, target, range };
  });
}

/** Like runOnMachine. For yarn and pnpm, `overrides` replace npm's field of that name, which they don't read. */
export async function runWithOverrides(
  call: NpmCall,
  args: readonly string[],
  manifest: JsonObject,
  lock: JsonObject | undefined,
  overrides: readonly Override[],
): Promise<Installed | number> {
  if (call.manager === 'npm') return runOnMachine(call, args, safeManifest(manifest), lock);
  const direct = dependenciesOf(manifest);
  const named = call.words.map((word) => splitPackage(word)[0]);

  // npm refuses to override a dependency of the project. Yarn 1 leaves that one alone, and the others replace it.
  const keepsDirect = call.manager === 'yarn' && !usesBerry(call);
  const isDirect = ({ parent, target }: Override) => parent === undefined && direct.has(target);
  const belowOthers = (override: Override) =>
    [...direct.keys(), ...named].filter((name) => name !== override.target).map((parent) => ({ ...override, parent }));
  const applied = overrides.flatMap((override) =>
    keepsDirect && isDirect(override) ? belowOthers(override) : override,
  );
  const replaced = new Map(applied.filter(isDirect).map(({ target, range }) => [target, range]));

  const given = { ...withRanges(manifest, (name) => replaced.get(name)), overrides: npmOverrides(applied) };
  const result = await runOnMachine(call, args, safeManifest(given), lock);
  if (typeof result === 'number') return result;
  const restored = withRanges(result.manifest, (name) => (replaced.has(name) ? direct.get(name) : undefined));
  return { ...result, manifest: restored };
}

function declaredOverrides(call: NpmCall, manifest: JsonObject): JsonObject {
  if (call.manager === 'yarn') return fieldsOf(manifest.resolutions);
  const settings = parseLockYaml(readText(call, 'pnpm-workspace.yaml') ?? '', 'pnpm-workspace.yaml');
  return {
    ...fieldsOf(manifest.resolutions),
    ...fieldsOf(fieldsOf(manifest.pnpm).overrides),
    ...fieldsOf(settings.overrides),
  };
}

/** Berry may write npm:^2 for ^2. pnpm's $ms stands for the project's own range of ms. */
function plainRange(range: string, manifest: JsonObject): string {
  if (range.startsWith('$')) return String(dependenciesOf(manifest).get(range.slice(1)) ?? range);
  return range.replace(/^npm:(?=[\d^~<>=*])/, '');
}

/** npm nests the overrides below a package, and names the package itself `.` there. */
function npmOverrides(overrides: readonly Override[]): JsonObject {
  const byPackage = new Map<string, Map<string, string>>();
  for (const { parent, target, range } of overrides) {
    const ranges = byPackage.get(parent ?? target) ?? new Map<string, string>();
    byPackage.set(parent ?? target, ranges.set(parent === undefined ? '.' : target, range));
  }
  return Object.fromEntries([...byPackage].map(([name, ranges]) => [name, Object.fromEntries(ranges)]));
}
