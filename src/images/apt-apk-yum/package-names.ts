/** Which of the lab's packages a distribution really has. */
import type { Process } from '../../linux/kernel/index.ts';
import { distributionOf, readSetting, words } from '../../linux/lib/index.ts';
import recorded from './debian-names.json' with { type: 'json' };
import { foreignNames, isRecordedName, type Manager } from './packages.ts';

/** `no candidate` is for a name that only other packages mention, or that several provide. */
export type Availability = 'available' | 'no candidate' | 'unknown';

/** What scripts/record-debian-names.ts writes. Each group has the names that the same releases have. */
interface DebianNames {
  readonly releases: readonly number[];
  readonly groups: readonly {
    readonly available: readonly number[];
    readonly mentioned: readonly number[];
    readonly names: readonly string[];
  }[];
}

const debianNames: DebianNames = recorded;

/** The usual wrong names, which a distribution lacks from a release on. They are model-labelled. */
const lackingSince = [
  [
    'alpine',
    0,
    `bsdextrautils bsdmainutils cron default-libmysqlclient-dev default-mysql-client gcc-c++ httpd-tools libc6-dev
    libcurl4-openssl-dev libgl1 libjpeg-dev libmysqlclient-dev libpq5 libsqlite3-dev locales-all netcat-traditional
    nginx-full nginx-light openssh-clients python-is-python3 python-pip shadow-utils software-properties-common
    uuid-runtime vim-tiny xz-utils zlib1g zlib1g-dev`,
  ],
  ['alpine', 312, 'python python-dev'],
  ['alpine', 317, 'python2 python2-dev'],
  ['ubuntu', 2204, 'python python-dev python-minimal'],
  ['ubuntu', 2404, 'netcat python2 python2-dev python-pip libgl1-mesa-glx'],
] as const;

/** The first major and minor version of some images whose plain tags are on Debian 12 and Alpine 3.17, or later. */
const firstOnRecentBase = { NODE_VERSION: 1800, PYTHON_VERSION: 307, NGINX_VERSION: 125, REDIS_VERSION: 602 };

/** Each group's names as one text, because a set of so many would be slow to build. */
const debianGroups = debianNames.groups.map((group) => ({ ...group, names: ` ${group.names.join(' ')} ` }));

/** Whether the container's distribution has a package that the lab knows. In doubt, it is available. */
export function availabilityOf(process: Process, manager: Manager, name: string): Availability {
  if (manager === 'apt' && hasOwnSources(process)) return 'available';
  const { id } = distributionOf(process);
  const releases = possibleReleases(process);
  if (id === 'debian' && releases.every((release) => debianNames.releases.includes(release)) && isRecordedName(name))
    return availabilityInDebian(name, releases);

  if (foreignNames[manager].test(name)) return 'unknown';
  const isLacking = lackingSince.some(
    ([distribution, since, names]) =>
      distribution === id && Math.min(...releases) >= since && words(names).includes(name),
  );
  return isLacking ? 'no candidate' : 'available';
}

function availabilityInDebian(name: string, releases: readonly number[]): Availability {
  const group = debianGroups.find(({ names }) => names.includes(` ${name} `));
  const isIn = (known: readonly number[] = []) => releases.some((release) => known.includes(release));
  if (isIn(group?.available)) return 'available';
  if (isIn(group?.mentioned)) return 'no candidate';
  // apt-get reads an unknown name with a dot as a pattern, so `libglib2.0` installs `libglib2.0-0` and its kin.
  const matchesOthers =
    name.includes('.') && debianGroups.some(({ names, available }) => isIn(available) && names.includes(` ${name}-`));
  return matchesOthers ? 'available' : 'unknown';
}

/** An image whose tag names no release claims the newest one, although its original may be older. */
function possibleReleases(process: Process): readonly number[] {
  const { id, release } = distributionOf(process);
  const claimsNewest = release >= (id === 'debian' ? 1300 : 324) && id !== 'ubuntu';
  const hasProduct = [...process.environment.keys()].some((name) => name.endsWith('_VERSION'));
  if (!claimsNewest || !hasProduct) return [release];

  const isOld = Object.entries(firstOnRecentBase).some(([name, first]) => {
    const [major = Number.NaN, minor = 0] = process.variable(name)?.split('.').map(Number) ?? [];
    return major * 100 + minor < first;
  });
  if (id === 'debian') return isOld ? [1100, 1200, release] : [1200, release];
  return [isOld ? 0 : 317, release];
}

/** True if the user has added a repository, which may have any package. */
function hasOwnSources(process: Process): boolean {
  const folder = process.system.tryFind('/etc/apt/sources.list.d');
  const hasLine = /^\s*deb\s/m.test(readSetting(process, '/etc/apt/sources.list') ?? '');
  return hasLine || (folder?.kind === 'folder' && folder.entries.size > 0);
}
