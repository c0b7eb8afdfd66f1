/** A form of a command line that only reads. Options are separated by blanks, and end in `=` if they take a value. */
interface Query {
  /** One of these options must be given. */
  readonly modes?: string;
  /** The other options that may be given. An unknown option may change something, so it makes no query. */
  readonly options?: string;
  /** Matches the operands, joined by blanks. Default: any. */
  readonly operands?: RegExp;
}

const none = /^$/;
/** Operands that begin with one of these alternatives. An empty alternative allows a line without operands. */
const verbs = (alternatives: string): RegExp => new RegExp(`^(?! )(?:${alternatives})(?: |$)`);

const systemd = '-a --all -l --full -q --quiet --no-pager --no-legend --user --system -o= --output= --json=';
const properties = `${systemd} -p= -P= --property= --value`;

/** By the names of their programs. A program may have several rows. */
const queries: readonly (readonly [names: string, query: Query])[] = [
  [
    'kubeadm',
    {
      options: '-o= --output= --kubernetes-version= --image-repository= --config=',
      operands: verbs(
        'version|help|completion|token (?:list|generate)|config (?:print|validate|images list)|certs check-expiration',
      ),
    },
  ],
  [
    'crictl',
    {
      options: '-a --all -q --quiet -v -o= --output= --name= --state= --tail= -r= --runtime-endpoint=',
      operands: verbs('version|info|ps|pods|images|inspect[ip]?|logs|stats'),
    },
  ],
  [
    'ctr',
    {
      options: '-q --quiet -n= --namespace=',
      operands: verbs('version|(?:i|c|t|ns|(?:image|container|task|namespace|plugin)s?) (?:ls|list|info)'),
    },
  ],
  ['containerd', { operands: /^config (?:default|dump)$/ }],
  ['containerd crio ctr crictl apt apt-get nft nmcli', { modes: '-v', operands: none }],

  [
    'systemctl',
    {
      options: `${properties} -t= --type= --state= -n= --lines= --failed --plain --reverse --wait --no-ask-password`,
      operands: verbs('|status|show|show-environment|cat|help|get-default|(?:is|list)-[a-z-]+'),
    },
  ],
  [
    'journalctl',
    {
      options: `${systemd} -u= --unit= --user-unit= -t= --identifier= -p= --priority= -g= --grep= -S= --since= -U= --until= -n --lines -b --boot -e --pager-end -f --follow -k --dmesg -r --reverse -x --catalog --utc --no-hostname --disk-usage --list-boots`,
    },
  ],
  ['service rc-service', { operands: /^\S+ status$/ }],
  ['service', { modes: '--status-all', operands: none }],
  ['chkconfig', { modes: '--list' }],
  ['rc-update', { options: '-v', operands: verbs('|show') }],

  ['ufw', { operands: verbs('status|show|version|app (?:list|info)') }],
  [
    'firewall-cmd',
    {
      modes:
        '--state --list-all --list-all-zones --list-ports --list-services --list-rich-rules --get-zones --get-active-zones --get-default-zone --query-port= --query-service= --query-masquerade',
      options: '--zone= --permanent -q --quiet',
    },
  ],
  [
    'iptables ip6tables ebtables',
    { modes: '-L --list -S --list-rules -V', options: '-t= --table= -n --numeric -v --verbose -x -w --line-numbers' },
  ],
  ['iptables ip6tables', { modes: '-C --check', options: '-t= -w -p= -s= -d= -i= -o= -m= -j= --dport= --sport=' }],
  ['iptables-save ip6tables-save', { options: '-t= --table= -c --counters', operands: none }],
  ['nft', { options: '-a -j --json -n -s', operands: /^list [\w -]+$/ }],
  ['ipvsadm', { options: '-L -l --list -S --save -n --numeric -c --stats --rate', operands: none }],
  ['ipset', { options: '-n -t -q', operands: verbs('list|save|test') }],
  ['conntrack', { modes: '-L --dump -C --count -S --stats', options: '-p= -s= -d= -o=' }],

  [
    'ip',
    {
      options:
        '-c -color --color -d -details -j -json --json -p -pretty -o -oneline -s -stats -br -brief --brief -f= -family= -V',
      operands: /^\w*(?: s| (?:sh|show|ls|list|get)(?: .*)?)?$/,
    },
  ],
  ['ifconfig', { options: '-a -l -s -u -v', operands: /^\S*$/ }],
  ['route', { options: '-n -e', operands: verbs('|print|get') }],
  ['brctl', { operands: verbs('show|showmacs|showstp') }],
  [
    'nmcli',
    {
      options: '-t --terse -p --pretty -f= --fields= -g= --get-values= --active',
      operands: /^\w*(?: (?:show|status|connectivity|wifi list)(?: .*)?)?$/,
    },
  ],
  ['netplan', { options: '-a --all', operands: verbs('get|status|info') }],
  ['resolvectl', { options: systemd, operands: verbs('|status|query|statistics|(?:dns|domain)(?: \\S+)?$') }],
  ['tc', { options: '-s -d -j -p', operands: /^\w+(?: (?:show|ls|list)(?: .*)?)?$/ }],

  ['swapon', { options: '-s --summary --show --noheadings --raw --bytes', operands: none }],
  ['sysctl', { options: '-a -A --all -n --values -N --names -b -e -i -q -r= --pattern=', operands: /^[^=]*$/ }],
  ['modprobe', { modes: '-n --dry-run -c --showconfig -D --show-depends', options: '-q -v' }],

  [
    'apt',
    {
      options: '-a --all-versions -q -i --installed --upgradable --upgradeable --manual-installed --names-only',
      operands: verbs('list|show|info|search|policy|r?depends'),
    },
  ],
  [
    'apt apt-get',
    {
      modes: '-s --simulate --dry-run --just-print',
      options: '-q -y --no-install-recommends',
      operands: verbs('install|remove|autoremove|(?:dist-|full-)?upgrade'),
    },
  ],
  ['apt-mark', { operands: verbs('show[a-z]+') }],
  ['apt-key', { operands: verbs('list|finger|fingerprint|export') }],
  [
    'dpkg',
    {
      modes:
        '-s --status -l --list -L --listfiles -S --search -p --print-avail -I --info -c --contents -f --field -C --audit -V --verify --get-selections --compare-versions --print-architecture --print-foreign-architectures',
      options: '--no-pager',
    },
  ],
  [
    'yum dnf',
    {
      options: '-q --quiet -C --installed --available --showduplicates --disableexcludes=',
      operands: verbs('list|info|search|provides|repolist|repoquery|check-update'),
    },
  ],
  [
    'rpm',
    {
      modes: '-q --query -V --verify',
      options:
        '-a --all -i --info -l --list -f --file -p -c -d -R --requires --provides --whatprovides --last --quiet --qf= --queryformat=',
    },
  ],
  ['rpm', { modes: '-E --eval', operands: /^%\{?\??\w+\}?$/ }],
  [
    'zypper',
    { options: '-q -n -i --installed-only -s', operands: verbs('search|se|info|if|repos|lr|list-updates|lu') },
  ],
  ['pacman', { modes: '-Q --query -T -V', options: '-d -e -i -k -l -m -o -q -s -t -u' }],
  ['pacman', { modes: '-s -i', options: '-S -q' }],
  [
    'apk',
    { options: '-e -I --installed -a -L -q -v --print-arch', operands: verbs('|info|list|search|policy|version') },
  ],
  ['snap', { options: '--all', operands: verbs('list|info|find|version|services|connections|changes|get|logs') }],

  ['mount', { options: '-l -v -t= --types=', operands: none }],
  ['fdisk', { modes: '-l --list' }],
  ['parted', { modes: '-l --list', operands: none }],
  ['exportfs', { options: '-s -v', operands: none }],

  ['hostnamectl', { options: `${systemd} --static --transient --pretty`, operands: /^(?:status|hostname|chassis)?$/ }],
  [
    'timedatectl',
    { options: properties, operands: verbs('|status|show|list-timezones|timesync-status|show-timesync') },
  ],
  ['ntpdate', { modes: '-q' }],
  ['passwd', { modes: '-S --status' }],
  ['visudo', { modes: '-c --check', options: '-f= -q -s' }],
];

/** True if a program that administers a machine only reads with these arguments. */
export function isQuery(name: string, args: readonly string[]): boolean {
  if (args.length === 1 && (args[0] === '--version' || args[0] === '--help')) return true;
  const program = name.toLowerCase().replace(/\.exe$|(?<=tables)-(?:legacy|nft)/, '');
  return queries.some(([names, query]) => names.split(' ').includes(program) && matchesQuery(query, args));
}

function matchesQuery({ modes, options = '', operands: pattern }: Query, args: readonly string[]): boolean {
  const line = splitArguments(`${modes ?? ''} ${options}`.split(' '), args);
  if (line === undefined) return false;
  const hasMode = modes?.split(' ').some((mode) => line.options.includes(mode)) ?? true;
  return hasMode && (pattern?.test(line.operands.join(' ')) ?? true);
}

/** Returns the options as `known` spells them, or undefined if one is unknown. Digits, as in `-4` and `-n20`, are skipped. */
function splitArguments(
  known: readonly string[],
  args: readonly string[],
): { options: string[]; operands: string[] } | undefined {
  const options: string[] = [];
  const operands: string[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') operands.push(...rest.splice(0));
    else if (!arg.startsWith('-')) operands.push(arg);
    else if (!/^-\d+$/.test(arg)) {
      const isWord = arg.startsWith('--') || known.includes(arg) || known.includes(`${arg}=`);
      const name = isWord ? arg.replace(/=.*/s, '') : arg.slice(0, 2);
      const option = known.find((each) => each === name || each === `${name}=`);
      if (option === undefined) return undefined;
      options.push(isWord && arg !== name ? `${name}=` : option); // --dry-run=false is not --dry-run
      if (option === `${arg}=`) rest.shift();
      else if (!isWord && option === name) rest.unshift(`-${arg.slice(2)}`);
    }
  }
  return { options, operands };
}
