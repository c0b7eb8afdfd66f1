// The lab's Debian has commands that the original lacks. They stay in the layers, so that digests and stored images
// don't change, and the search for a command skips them.
import { baseName, folderName, type System } from '../linux/kernel/index.ts';
import { distributionOf } from '../linux/lib/index.ts';
import { recordOf } from './apt-apk-yum/package-records.ts';

/** Packages, each with those that depend on it, and their commands. */
const optionalPackages = [
  {
    packages: ['procps', 'apache2', 'openssh-server'],
    commands: /^(?:ps|pgrep|pkill|kill|free|top|watch|uptime|sysctl)$/,
  },
  { packages: ['psmisc'], commands: /^killall$/ },
];

/** Files of the lab's images whose originals install procps, or are built on another base. */
const filesOfLargerImages = [
  '/opt/bitnami',
  ...['mongod', 'mariadbd', 'apache2-foreground', 'perl', 'argocd'].map((name) => `/usr/local/bin/${name}`),
];

/** Debian 8 still came with procps. */
const firstSmallRelease = 900;

/** Implements OriginalImage.lacksCommand. */
export function lacksDebianCommand(system: System, path: string): boolean {
  const origin = optionalPackages.find(({ commands }) => commands.test(baseName(path)));
  if (origin === undefined || !/^(?:\/usr)?\/bin$/.test(folderName(path))) return false;
  const { id, release } = distributionOf({ system });
  if (id !== 'debian' || release < firstSmallRelease) return false;

  const has = (file: string): boolean => system.tryFind(file) !== undefined;
  // The full images of node and python come with wget and procps, as do the images of courses.
  const isFull = has('/usr/bin/wget') && !has(recordOf('wget'));
  return !isFull && !filesOfLargerImages.some(has) && !origin.packages.map(recordOf).some(has);
}
