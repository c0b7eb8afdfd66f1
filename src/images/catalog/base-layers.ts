import type { Layer, LayerEntry } from '../image.ts';
import { words } from '../../linux/lib/index.ts';
import { alpineAccounts, busyboxAccounts, debianAccounts } from './accounts.ts';

/** Commands that every image with a shell has. */
const coreCommands = words(`
  echo cat ls cp mv rm mkdir rmdir touch head tail grep egrep fgrep sed awk cut sort uniq wc tr seq sleep date env
  printenv hostname id whoami uname sysctl ps kill pgrep pkill killall true false test [ printf yes xargs find tee
  basename dirname stat du df free top watch chroot md5sum sha256sum base64 dd od hexdump chmod chown ln readlink
  realpath which tar gzip gunzip zcat mktemp uptime tty stty clear rev tac shuf nl expr timeout mount nproc sync
  truncate pwd more less cmp diff nohup su`);

/** Network commands that busybox has but Debian's images don't. */
const networkCommands = words('nslookup wget nc ping ip ifconfig route arp netstat telnet pidof');

/** An executable file for `sh`. */
export const script = (text: string): LayerEntry => ({ text: `#!/bin/sh\n${text}\n`, mode: 0o755 });

/** Puts programs of the lab into a folder, under their own names. */
export function commandsIn(folder: string, names: readonly string[]): Layer {
  return Object.fromEntries(names.map((name) => [`${folder}/${name}`, { program: name }]));
}

const folders: Layer = {
  '/root/': { owner: 0, mode: 0o700 },
  '/tmp/': '',
  '/var/log/': '',
  '/var/tmp/': '',
  '/var/run': { link: '/run' },
  '/home/': '',
  '/opt/': '',
  '/run/': '',
  '/srv/': '',
  '/usr/local/bin/': '',
};

const emptyFolders = (paths: string): Layer => Object.fromEntries(words(paths).map((path) => [`${path}/`, '']));

/** What distributions have, but busybox does not. */
const distributionFolders: Layer = {
  ...emptyFolders(`/etc/opt /etc/profile.d /media /mnt /usr/lib /usr/local/lib /usr/local/share /usr/share /var/cache
    /var/lib /var/local /var/mail /var/opt /var/spool`),
  '/lib/': '', // no link to /usr/lib, because Python finds its bundled modules only by paths in /lib
  '/run/lock/': { owner: 0, mode: 0o1777 },
  '/var/lock': { link: '/run/lock' },
};

/** busybox, with all its commands in /bin. */
export const busyboxLayer: Layer = {
  ...folders,
  ...busyboxAccounts,
  ...commandsIn('/bin', [...coreCommands, ...networkCommands, 'time', 'vi', 'sh', 'ash']),
  ...commandsIn('/usr/sbin', ['adduser', 'addgroup']),
  '/bin/busybox': { program: 'busybox' },
  '/usr/bin/env': { program: 'env' },
};

/** What Debian's and CentOS' images have in common. */
export const gnuLayer: Layer = {
  ...folders,
  ...distributionFolders,
  ...emptyFolders(
    '/etc/default /usr/include /usr/local/etc /usr/local/include /usr/local/sbin /usr/local/src /usr/src',
  ),
  ...commandsIn('/usr/bin', [...coreCommands, 'getent', 'column']),
  '/bin': { link: 'usr/bin' },
  '/sbin/': '',
  ...commandsIn('/usr/sbin', ['adduser', 'addgroup', 'useradd', 'groupadd']),
  '/usr/bin/sh': { program: 'dash' },
  '/usr/bin/bash': { program: 'bash' },
};

/** The commands of Debian's slim images, if the lab has them. */
export const debianLayer: Layer = {
  ...gnuLayer,
  ...emptyFolders('/boot /var/backups'),
  ...debianAccounts,
  ...commandsIn('/usr/bin', ['apt', 'apt-get']),
  '/etc/apt/sources.list': '# The apt-get of this lab downloads nothing.\n',
  ...debianRelease('13.6'),
};

/** busybox up to 1.28, which courses choose for its nslookup. */
export const oldBusyboxLayer: Layer = { ...busyboxLayer, '/bin/nslookup': { program: 'old-nslookup' } };

/** Alpine: busybox and Alpine's own files. */
export const alpineLayer: Layer = {
  ...busyboxLayer,
  ...distributionFolders,
  ...alpineAccounts,
  '/usr/bin/getent': { program: 'getent' },
  '/sbin/apk': { program: 'apk' },
  ...alpineRelease('3.24.1'),
};

const debianReleases = {
  wheezy: '7.11',
  jessie: '8.11',
  stretch: '9.13',
  buster: '10.13',
  bullseye: '11.11',
  bookworm: '12.12',
};
const baseLayers = new Map<string, Layer>();

/** The base of a variant's image: Alpine or Debian, in the release that the variant names, or else in the newest. */
export function baseLayer(variant: string): Layer {
  const base = variant.includes('alpine') ? alpineLayer : debianLayer;
  const alpine = /alpine(3\.\d+)/.exec(variant)?.[1];
  const release = alpine ?? Object.entries(debianReleases).find(([name]) => variant.includes(name))?.[1];
  if (release === undefined) return base;
  const layer = baseLayers.get(release) ?? {
    ...base,
    ...(alpine ? alpineRelease(`${alpine}.0`) : debianRelease(release)),
  };
  baseLayers.set(release, layer);
  return layer;
}

/** The files that contain Debian's version. */
export function debianRelease(version: string): Layer {
  const release = version.split('.', 1).join('');
  return {
    '/etc/debian_version': `${version}\n`,
    '/etc/os-release': `PRETTY_NAME="Debian GNU/Linux ${release}, as simulated by Drydock"\nNAME="Debian GNU/Linux"\nVERSION_ID="${release}"\nID=debian\n`,
  };
}

/** The files that contain Alpine's version. */
export function alpineRelease(version: string): Layer {
  return {
    '/etc/alpine-release': `${version}\n`,
    '/etc/os-release': `NAME="Alpine Linux"\nID=alpine\nVERSION_ID=${version}\nPRETTY_NAME="Alpine Linux v${version.split('.', 2).join('.')}, as simulated by Drydock"\n`,
  };
}
