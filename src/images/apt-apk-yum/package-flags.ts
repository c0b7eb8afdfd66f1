import { type Flag, flag } from '../../linux/lib/index.ts';

/** What the command line of a package manager asks for. */
export interface PackageRequest {
  /** The action, and the packages. */
  readonly words: readonly string[];
  readonly isDryRun: boolean;
  /** The answer that flags give to every question. */
  readonly answer?: boolean | undefined;
  /** The lists of packages are updated first. */
  readonly updates?: boolean;
  /** The values of apt's -o and yum's --setopt. */
  readonly settings?: readonly string[];
  readonly isQuiet?: boolean;
  /** Packages that are not installed yet are left out. */
  readonly onlyUpgrades?: boolean;
  /** The name that apk's --virtual gives to the packages. */
  readonly group?: string | undefined;
}

const noQuestions = 'this is never asked';
const noDownloads = 'nothing is downloaded, cached or verified';
const noDependencies = 'a package has one version, and no dependencies, scripts or manuals';
const noProgress = 'no progress is shown';
const removesAll = 'removing a package always removes its configuration';

/** The flags of apt and apt-get. */
export const aptFlags: Flag<Omit<PackageRequest, 'words'>> = flag.group(
  {
    saysYes: flag.boolean('-y --yes --assume-yes', 'Answer yes to each question'),
    saysNo: flag.boolean('--assume-no', 'Answer no to each question'),
    quiet: flag.inOrder({
      more: flag.boolean('-q', 'Twice, the same as -y'),
      level: flag.text('--quiet [LEVEL]', 'From level 2 on, the same as -y'),
    }),
    isDryRun: flag.boolean('-s --simulate --dry-run --just-print --recon --no-act', 'Only say what would change'),
    updates: flag.boolean('-U --update', 'Update the lists of packages first'),
    onlyUpgrades: flag.boolean('--only-upgrade', 'Install no new packages'),
    settings: flag.texts('-o --option NAME=VALUE', 'A setting. Only APT::Get::Assume-Yes has an effect'),
    noQuestions: flag.noEffect(
      '--force-yes, --allow-downgrades, --allow-remove-essential, --allow-change-held-packages',
      noQuestions,
    ),
    noDownloads: flag.noEffect(
      `-t --default-release --target-release VALUE, -m --fix-missing --ignore-missing, --allow-unauthenticated,
      --allow-insecure-repositories, --allow-releaseinfo-change`,
      noDownloads,
    ),
    noDependencies: flag.noEffect(
      `-f --fix-broken, --no-install-recommends, --no-install-suggests, --install-recommends, --auto-remove,
      --autoremove, --reinstall, --no-upgrade, --with-new-pkgs, --upgradable`,
      noDependencies,
    ),
    noProgress: flag.noEffect('-u, -V', noProgress),
    removesAll: flag.noEffect('--purge', removesAll),
    lacking:
      flag.notSimulated(`-a, -c VALUE, -P VALUE, --config-file VALUE, --host-architecture VALUE, --build-profiles VALUE,
      --solver VALUE, --planner VALUE, --snapshot VALUE, --with-source VALUE, --error-on VALUE,
      --comment VALUE, --cli-version VALUE, --silent, --show-progress, --show-upgraded, --verbose-versions,
      --list-columns, --color, --audit, --remove, --no-remove, --download, --no-download, --upgrade,
      --list-cleanup, --no-list-cleanup, --install-suggests, --ignore-hold, --fix-policy, --trivial-only,
      --mark-auto, --arch-only, --strict-pinning, --no-strict-pinning, --new-pkgs, --installed,
      --manual-installed, --upgradeable, --all-versions, --names-only, --full, --allow-weak-repositories,
      --allow-releaseinfo-change-origin, --allow-releaseinfo-change-label, --allow-releaseinfo-change-suite,
      --allow-releaseinfo-change-codename, --allow-releaseinfo-change-version,
      --allow-releaseinfo-change-defaultpin`),
  },
  ({ saysYes, saysNo, quiet, isDryRun, updates, onlyUpgrades, settings }) => {
    const quietness = quiet.reduce((level, { value }) => Number(value) || level + 1, 0);
    return {
      answer: saysNo ? false : saysYes || quietness > 1 || undefined,
      updates,
      settings,
      isDryRun,
      onlyUpgrades,
    };
  },
);

const aptSwitches: ReadonlySet<string> = new Set(
  aptFlags.options.flatMap(({ spellings, placeholder }) => (placeholder === undefined ? spellings : [])),
);

/** apt also takes each switch as `--yes=true`, `--yes=false` and `--no-yes`. One that is off by default is left out. */
export function plainAptFlag(arg: string): readonly string[] {
  if (/^-\w*q=?\d$/.test(arg)) return [arg.replace(/=?(\d)$/, (_, level) => (Number(level) > 1 ? 'q' : ''))];
  if (/^-[ymfuVs]=(?:true|yes|on|1)$/.test(arg)) return [arg.slice(0, 2)];
  const isSwitch = (name: string) => aptSwitches.has(`--${name}`);
  const [, no, name = '', off] =
    /^--(no-)?([a-z-]+)(?:=(?:true|yes|on|with|enable|1|(false|no|off|without|disable|0)))?$/.exec(arg.toLowerCase()) ??
    [];
  if (no === undefined && off === undefined) return [isSwitch(name) ? `--${name}` : arg];
  if (isSwitch(`no-${name}`)) return [`--no-${name}`];
  return isSwitch(name) ? [] : [arg];
}

/** The flags of apk. */
export const apkFlags = {
  isDryRun: flag.boolean('-s --simulate', 'Only say what would change'),
  isQuiet: flag.boolean('-q --quiet', 'Print only errors and warnings'),
  group: flag.text('-t --virtual NAME', 'Name these packages as a group. Here, del NAME keeps them'),
  noDownloads: flag.noEffect(
    `-U --update-cache --update, -X --repository VALUE, --no-cache, --no-network, --cache-dir VALUE,
      --allow-untrusted, --force-refresh`,
    noDownloads,
  ),
  noDependencies: flag.noEffect(
    '-u --upgrade, -a --available, -l --latest, -r --rdepends, -f --force, --force-overwrite, --no-scripts',
    noDependencies,
  ),
  noProgress: flag.noEffect('-v --verbose, --progress, --no-progress', noProgress),
  noQuestions: flag.noEffect('--no-interactive', noQuestions),
  removesAll: flag.noEffect('--purge', removesAll),
  lacking: flag.notSimulated(`-i, --interactive [VALUE], --no-check-certificate, --check-certificate [VALUE], --initdb,
      --clean-protected, --force-broken-world, --force-binary-stdout, --force-missing-repositories,
      --force-no-chroot, --force-non-repository, --force-old-apk, --arch VALUE, --cache [VALUE],
      --cache-max-age VALUE, --cache-packages, --cache-predownload, --keys-dir VALUE,
      --repositories-file VALUE, --progress-fd VALUE, --timeout VALUE, --wait VALUE, --no-logfile,
      --logfile [VALUE], --no-commit-hooks, --no-chown, --usermode, --initramfs-diskless-boot, --preserve-env,
      --no-self-upgrade, --self-upgrade-only, --ignore, --prune, -I, --installed, --upgradable, -e, -x,
      --exact, -d, --description, --all`),
};

/** The flags of yum and dnf. */
export const yumFlags = {
  saysYes: flag.boolean('-y --assumeyes', 'Answer yes to each question'),
  isDryRun: flag.boolean('--assumeno', 'Only say what would change'),
  isQuiet: flag.boolean('-q --quiet', 'Print only questions, errors and warnings'),
  settings: flag.texts('--setopt NAME=VALUE', 'A setting. Only assumeyes has an effect'),
  noDownloads: flag.noEffect(
    `--enablerepo VALUE, --disablerepo VALUE, --disableplugin VALUE, --disableexcludes VALUE,
      --releasever VALUE, --noplugins, --nogpgcheck, --refresh`,
    noDownloads,
  ),
  noDependencies: flag.noEffect(
    '--nodocs, --allowerasing, --best, --nobest, --skip-broken, --security',
    noDependencies,
  ),
  noProgress: flag.noEffect('-v --verbose, -d VALUE, -e VALUE', noProgress),
  lacking:
    flag.notSimulated(`-x VALUE, --exclude VALUE, --excludepkgs VALUE, --disableexcludepkgs VALUE, --noautoremove, -b, -C,
      --cacheonly, -c VALUE, --config VALUE, -R VALUE, --randomwait VALUE, --debuglevel VALUE,
      --errorlevel VALUE, --rpmverbosity VALUE, --debugsolver, --color VALUE, --comment VALUE, -t, --tolerant,
      -4, -6, --obsoletes, --showduplicates, --enableplugin VALUE, --repo VALUE, --repoid VALUE,
      --repofrompath VALUE, --disableincludes VALUE, --forcearch VALUE, --bugfix, --enhancement, --newpackage,
      --advisory VALUE, --advisories VALUE, --bz VALUE, --bzs VALUE, --cve VALUE, --cves VALUE,
      --sec-severity VALUE, --secseverity VALUE, --skip-unavailable, --no-docs, --no-best, --no-gpgchecks,
      --minimal, --timer, --all, --installed, --available, --updates, --upgrades`),
};
