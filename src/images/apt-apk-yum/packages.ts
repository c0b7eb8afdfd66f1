/** What apt-get, apk and yum can install. */
import { serverText } from '../../base/index.ts';
import type { Layer } from '../image.ts';
import { commandsIn, script } from '../catalog/base-layers.ts';
import { nginxFiles } from '../catalog/nginx.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { words } from '../../linux/lib/index.ts';
import { pythonVersion } from '../python/python-version.ts';
import { pythonFiles } from './python-packages.ts';

/** The distributions differ in where they put things. */
export type Manager = 'apt' | 'apk' | 'yum';

/** The files of a package, and the words that tell a learner what they really are. */
export interface SystemPackage {
  readonly files: Layer;
  readonly content: string;
}

/** The names of a package in Debian, Alpine and CentOS, with the commands of it that the lab has. */
const working = {
  curl: ['curl'],
  wget: ['wget'],
  openssl: ['openssl'],
  bash: ['bash'],
  'dnsutils bind9-dnsutils bind-tools bind-utils': ['dig', 'host', 'nslookup'],
  'iputils-ping iputils': ['ping'],
  'iproute2 iproute': ['ip', 'ss', 'bridge'],
  'bridge-utils': ['brctl'],
  'net-tools': ['ifconfig', 'route', 'arp', 'netstat'],
  telnet: ['telnet'],
  'netcat-openbsd netcat netcat-traditional nmap-ncat nc': ['nc'],
  'procps procps-ng': ['ps', 'free', 'pidof', 'pgrep', 'pkill', 'uptime', 'top', 'watch', 'sysctl'],
  coreutils: ['paste', 'comm', 'fold'],
  'gettext-base gettext envsubst gettext-envsubst': ['envsubst'],
  psmisc: ['killall'],
  'bsdextrautils bsdmainutils util-linux': ['column'],
  'vim vim-tiny vim-minimal': ['vi', 'vim'],
  'redis-tools': ['redis-cli'],
  'redis redis-server': ['redis-server', 'redis-cli'],
  'postgresql-client': ['psql', 'pg_isready', 'pg_dump', 'createdb', 'dropdb'],
  'fortune fortune-mod': ['fortune'],
  nodejs: ['node'],
  npm: ['node', 'npm', 'npx'],
  yarn: ['node', 'yarn'],
  jq: ['jq'],
  'shadow shadow-utils': ['useradd', 'groupadd'],
  stress: ['stress'],
  tree: ['tree'],
  kubectl: ['kubectl'],
  helm: ['helm'],
  iptables: ['iptables', 'iptables-save'],
  ipvsadm: ['ipvsadm'],
  nftables: ['nft'],
  'nginx nginx-light nginx-full': ['nginx'],
  'apache2 httpd': ['apachectl', 'apache2ctl', 'httpd'],
  'apache2-utils httpd-tools': ['htpasswd'],
  tini: ['tini'],
  'dumb-init': ['dumb-init'],
  'gosu su-exec': ['gosu', 'su-exec'],
};

/** Dockerfiles often install these without using them. Their commands only say that they are placeholders. */
const placeholders = {
  'build-essential build-base alpine-sdk': ['gcc', 'g++', 'make'],
  python2: ['python2'],
  'openssh-client openssh openssh-clients': ['ssh'],
  'gnupg gnupg2 gnupg1': ['gpg'],
  'conntrack conntrack-tools': ['conntrack'],
  'gcc-c++': ['g++'],
  cron: ['cron', 'crontab'],
  'cronie dcron': ['crond', 'crontab'],
  supervisor: ['supervisord', 'supervisorctl'],
  'openssh-server': ['sshd'],
  'mysql-client default-mysql-client mariadb-client': ['mysql', 'mysqladmin', 'mysqldump'],
  'sqlite sqlite3': ['sqlite3'],
  ffmpeg: ['ffmpeg', 'ffprobe'],
  imagemagick: ['convert', 'identify', 'magick'],
  graphicsmagick: ['gm'],
  ghostscript: ['gs'],
  graphviz: ['dot'],
  'poppler-utils': ['pdfinfo', 'pdftoppm', 'pdftotext'],
  'tesseract-ocr': ['tesseract'],
  'chromium chromium-browser': ['chromium', 'chromium-browser'],
  'inotify-tools': ['inotifywait'],
  'pkgconf pkgconfig': ['pkg-config'],
  binutils: ['ar', 'ld', 'strip'],
  'uuid-runtime': ['uuidgen'],
  ncurses: ['tput'],
  ...Object.fromEntries(
    words(`git gcc g++ make cmake nano zip unzip sudo htop lsof tcpdump traceroute ipset rsync pkg-config autoconf
      automake bc bison bzip2 clang dirmngr file flex gawk gfortran iperf3 logrotate mtr nasm nmap pandoc patch perl socat
      strace stress-ng swig tmux wkhtmltopdf xz yq zstd`).map((name) => [name, [name]]),
  ),
};

/** Libraries, headers, fonts, and what the lab's images have anyway. */
const withoutEffect =
  /^(?:lib.+|fonts?-.+|ttf-.+|.+-(?:dev|devel|headers)|ca-certificates|tar|gzip|grep|sed|less|gcompat|locales|epel-release|apt-utils|apt-transport-https|software-properties-common|lsb-release|xz-utils)$/;

/** The same, where the name does not show it. */
const librariesAndData =
  words(`fontconfig freetype harfbuzz cairo pango pixman giflib jpeg vips glib nss zlib zlib1g musl
  musl-locales icu icu-libs icu-data-full krb5-libs postgresql-libs sqlite-libs mariadb-connector-c openblas readline
  locales-all language-pack-en language-pack-ko msttcorefonts-installer shared-mime-info mailcap media-types netbase
  bash-completion findutils diffutils which`);

const dos2unix = script(String.raw`[ "$1" = -q ] && shift
case " $*" in *' -'*) echo '${serverText('dos2unix: in this lab, its only option is -q')}' >&2; exit 1 ;; esac
[ $# = 0 ] || set -- -i "$@"
exec sed 's/\r$//' "$@"`);

/** Names that only other distributions have. */
export const foreignNames: Readonly<Record<Manager, RegExp>> = {
  apt: /^(?:build-base|alpine-sdk|py3-pip|bind-tools|bind-utils|busybox-extras|su-exec|gcompat|libc6-compat|postgresql-dev|epel-release|nc|nmap-ncat|iputils|procps-ng|envsubst|openssh|openssh-clients|shadow|shadow-utils|.+-devel)$/,
  apk: /^(?:build-essential|python3-(?:pip|venv|full)|dnsutils|bind9-dnsutils|bind-utils|gettext-base|redis-tools|redis-server|libssl-dev|apt-utils|apt-transport-https|locales|epel-release|netcat|telnet|httpd|.+-devel)$/,
  yum: /^(?:build-essential|build-base|py3-pip|bind-tools|iputils-ping|apache2|gettext-base|.+-dev)$/,
};

const pythonPackage = /^(?:python3?(?:\.\d+)?(?:-(?:pip|venv|full|minimal))?|py3-pip|python-is-python3)$/;

/** The libraries of other languages, documentation and the like. They would double the size of debian-names.json. */
const unrecordedNames = /^(?:librust-|libghc-|golang-)|-(?:perl|java|ocaml|cil|doc|dbg|cross|ruby|clojure)(?:-|$)/;

const listedNames: ReadonlySet<string> = new Set([
  ...Object.keys({ ...working, ...placeholders }).flatMap(words),
  ...librariesAndData,
  ...['dos2unix', 'busybox-extras', 'tzdata'],
]);

/** True for the names that debian-names.json covers. After you add a package, run scripts/record-debian-names.ts. */
export function isRecordedName(name: string): boolean {
  const isKnown = listedNames.has(name) || pythonPackage.test(name) || withoutEffect.test(name);
  // apt also takes patterns, and an architecture or a release after the name.
  return isKnown && /^[a-z0-9.+-]+$/.test(name) && !unrecordedNames.test(name);
}

/** The packages that work, for messages. Each has the first of its names that is available. */
export function workingPackages(isAvailable: (name: string) => boolean): readonly string[] {
  return [...Object.keys(working), 'busybox-extras', 'python3', 'python3-pip py3-pip'].flatMap(
    (names) => names.split(' ').find(isAvailable) ?? [],
  );
}

/** Undefined if the lab does not know the name. */
export function findPackage(process: Process, name: string, manager: Manager): SystemPackage | undefined {
  const commandsOf = (table: Readonly<Record<string, readonly string[]>>) =>
    Object.entries(table).find(([names]) => names.split(' ').includes(name))?.[1];
  if (pythonPackage.test(name)) {
    return { files: pythonFiles(process, name), content: `the lab's Python ${pythonVersion}` };
  }
  if (name === 'dos2unix') return { files: { '/usr/bin/dos2unix': dos2unix }, content: "the lab's own dos2unix" };
  if (name === 'busybox-extras') {
    const files = {
      '/usr/bin/telnet': { program: 'telnet' },
      '/usr/sbin/httpd': { program: 'busybox-httpd' },
      '/bin/busybox-extras': { program: 'busybox' },
    };
    return { files, content: "the lab's own telnet, httpd" };
  }
  const own = commandsOf(working);
  if (own !== undefined) {
    const layers = own.map((command) => ({
      ...filesBeside(command, manager),
      ...commandsIn(folderOf(command, manager), [command]),
    }));
    return { files: Object.assign({}, ...layers), content: `the lab's own ${own.join(', ')}` };
  }
  const missing = commandsOf(placeholders);
  if (missing !== undefined) {
    const refusal = { program: 'missing-command' };
    const files = Object.fromEntries(missing.map((command) => [`${folderOf(command, manager)}/${command}`, refusal]));
    return { files, content: serverText("a placeholder: the lab can't run {0}", missing.join(', ')) };
  }
  if (name !== 'tzdata')
    return withoutEffect.test(name) || librariesAndData.includes(name)
      ? { files: {}, content: serverText('it has no effect in this lab') }
      : undefined;
  const zones = ['UTC', 'Etc/UTC', 'Asia/Kolkata', ...Intl.supportedValuesOf('timeZone')];
  const files = Object.fromEntries(zones.map((zone) => [`/usr/share/zoneinfo/${zone}`, `${zone}\n`]));
  return { files, content: 'time zones for TZ and /etc/localtime' };
}

function folderOf(command: string, manager: Manager): string {
  if (command === 'bash') return '/bin';
  if (command === 'fortune' && manager === 'apt') return '/usr/games';
  if (/^(?:tini|su-exec)$/.test(command) && manager === 'apk') return '/sbin';
  return /^(?:nginx|httpd|apache|crond?$|sshd|logrotate)/.test(command) ? '/usr/sbin' : '/usr/bin';
}

function filesBeside(command: string, manager: Manager): Layer {
  if (command === 'httpd') return { '/var/www/html/index.html': '<html><body><h1>It works!</h1></body></html>\n' };
  if (command !== 'nginx') return {};
  const { '/etc/nginx/conf.d/default.conf': site, ...files } = nginxFiles;
  const common = { ...files, '/etc/nginx/conf.d/': '', '/var/lib/nginx/': '', '/run/nginx/': '' };
  if (manager === 'yum') return { ...common, '/etc/nginx/conf.d/default.conf': String(site) };
  const sites = manager === 'apk' ? 'http.d/*.conf' : 'sites-enabled/*';
  const config = String(files['/etc/nginx/nginx.conf']).replace(
    /^.*conf\.d.*\n/m,
    `$&    include /etc/nginx/${sites};\n`,
  );
  if (manager === 'apk')
    return { ...common, '/etc/nginx/nginx.conf': config, '/etc/nginx/http.d/default.conf': String(site) };
  return {
    ...common,
    '/etc/nginx/nginx.conf': config,
    '/etc/nginx/sites-available/default':
      'server {\n    listen 80 default_server;\n    root /var/www/html;\n    index index.html index.htm index.nginx-debian.html;\n}\n',
    '/etc/nginx/sites-enabled/default': { link: '/etc/nginx/sites-available/default' },
    '/var/www/html/index.nginx-debian.html': String(files['/usr/share/nginx/html/index.html']),
  };
}
