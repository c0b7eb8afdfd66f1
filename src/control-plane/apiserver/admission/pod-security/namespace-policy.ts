import { type FieldError, invalid } from '../../../../kubernetes/api/index.ts';

/** What pods are allowed to do. Kubernetes: pod-security-admission/api, Level. */
export type Level = 'privileged' | 'baseline' | 'restricted';

/** Stands for the newest minor version of Kubernetes 1. */
export const latest = Number.POSITIVE_INFINITY;

/** A level as it was in one version of Kubernetes. */
export interface LevelVersion {
  readonly level: Level;
  readonly minor: number;
}

/** The levels of a namespace for each mode. */
export interface Policy {
  readonly enforce: LevelVersion;
  readonly audit: LevelVersion;
  readonly warn: LevelVersion;
}

/** A namespace's policy, and errors in its labels. If there are errors, the policy is strict. */
export interface ParsedPolicy {
  readonly policy: Policy;
  readonly errors: readonly FieldError[];
}

/** The prefix of the labels and of the audit annotations. */
export const podSecurityPrefix = 'pod-security.kubernetes.io/';

const levels: readonly Level[] = ['privileged', 'baseline', 'restricted'];

/** For example: restricted:latest, baseline:v1.25. */
export function levelVersionText({ level, minor }: LevelVersion): string {
  return `${level}:${minor === latest ? 'latest' : `v1.${minor}`}`;
}

/** The same in quotes, for messages. */
export const quotedLevel = (wanted: LevelVersion): string => `"${levelVersionText(wanted)}"`;

/** Returns a negative number if a is less strict than b, 0 if they are equal, a positive number if a is stricter. */
export function compareLevels(a: Level, b: Level): number {
  return levels.indexOf(a) - levels.indexOf(b);
}

/** True if nothing has to be checked. */
export function isFullyPrivileged({ enforce, audit, warn }: Policy): boolean {
  return enforce.level === 'privileged' && audit.level === 'privileged' && warn.level === 'privileged';
}

/** True if both have the same level and version. */
export function isSameLevelVersion(a: LevelVersion, b: LevelVersion): boolean {
  return a.level === b.level && a.minor === b.minor;
}

/** True if both policies have the same effect. The version of the level privileged does not matter. */
export function isEquivalent(a: Policy, b: Policy): boolean {
  const same = (one: LevelVersion, other: LevelVersion) =>
    (one.level === 'privileged' && other.level === 'privileged') || isSameLevelVersion(one, other);
  return same(a.enforce, b.enforce) && same(a.audit, b.audit) && same(a.warn, b.warn);
}

/** The policy in a namespace's labels. Defaults fill in what is missing. Kubernetes: api.PolicyToEvaluate. */
export function policyOf(labels: Readonly<Record<string, string>> | undefined, defaults: Policy): ParsedPolicy {
  const errors: FieldError[] = [];
  const label = (name: string) => labels?.[podSecurityPrefix + name];
  const refuse = (name: string, value: string, detail: string) =>
    errors.push(invalid(`metadata.labels[${podSecurityPrefix}${name}]`, value, detail));
  const parsed = (name: 'enforce' | 'audit' | 'warn', otherwise: Level): LevelVersion => {
    let { level, minor } = defaults[name];
    const levelText = label(name);
    if (levelText !== undefined) {
      const known = levels.find((each) => each === levelText);
      if (known === undefined) refuse(name, levelText, 'must be one of privileged, baseline, restricted');
      level = known ?? otherwise;
    }
    const versionText = label(`${name}-version`);
    if (versionText !== undefined) {
      const version = parseVersion(versionText);
      if (version === undefined) refuse(`${name}-version`, versionText, 'must be "latest" or "v1.x"');
      minor = version ?? latest;
    }
    return { level, minor };
  };
  // If a label has an error, enforce becomes strict, and warn and audit do nothing.
  const enforce = parsed('enforce', 'restricted');
  const enforceIsGiven = label('enforce') === enforce.level;
  const audit = parsed('audit', 'privileged');
  let warn = parsed('warn', 'privileged');
  if (label('warn') === undefined && enforceIsGiven && compareLevels(enforce.level, warn.level) > 0) {
    warn = { level: enforce.level, minor: label('warn-version') === undefined ? enforce.minor : warn.minor };
  }
  return { policy: { enforce, audit, warn }, errors };
}

/** Returns undefined if the text is neither latest nor v1.x. Like Go's Atoi, it accepts numbers up to 2⁶³−1. */
function parseVersion(text: string): number | undefined {
  if (text === 'latest') return latest;
  const digits = /^v1\.([0-9]|[1-9][0-9]*)$/.exec(text)?.[1];
  return digits === undefined || BigInt(digits.slice(0, 20)) > 9_223_372_036_854_775_807n ? undefined : Number(digits);
}
