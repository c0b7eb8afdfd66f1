import { words } from './words.ts';

/** Alpine's packages that replace applets of BusyBox. The first name of each row is the one to recommend. */
const appletsByPackages = {
  coreutils: `base64 basename cat chmod chown comm cp cut date dd df dirname du env expr fold head id ln ls md5sum mkdir
    mktemp mv nl nohup nproc od paste printenv pwd readlink realpath rm rmdir seq sha256sum shuf sleep sort stat sync tac
    tail tee timeout touch tr truncate tty uname uniq wc whoami yes`,
  grep: 'grep egrep fgrep',
  sed: 'sed',
  gawk: 'awk',
  findutils: 'find xargs',
  diffutils: 'diff cmp',
  'tar alpine-sdk': 'tar',
  gzip: 'gzip gunzip zcat',
  less: 'less',
  wget: 'wget',
  'procps procps-ng': 'ps pgrep pkill pidof free top watch uptime sysctl',
  psmisc: 'killall',
  'util-linux': 'hexdump more rev',
  iproute2: 'ip',
  'iputils iputils-ping': 'ping',
  'net-tools': 'arp hostname ifconfig netstat route',
  'netcat-openbsd nmap-ncat': 'nc',
};

let packagesByApplet: ReadonlyMap<string, readonly string[]> | undefined;

/** The packages of Alpine that have the full command in place of an applet. */
export function packagesReplacing(applet: string): readonly string[] {
  packagesByApplet ??= new Map(
    Object.entries(appletsByPackages).flatMap(([packages, applets]) =>
      words(applets).map((name) => [name, words(packages)]),
    ),
  );
  return packagesByApplet.get(applet) ?? [];
}
