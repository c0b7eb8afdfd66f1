import { serverText } from '../../base/index.ts';
import { FileError } from '../kernel/files/inodes.ts';
import type { Program } from '../kernel/process/process.ts';
import { shellProgram } from '../shell/program.ts';
import { addGroup, addUser } from './adduser-addgroup.ts';
import { awk } from './awk/awk.ts';
import { base64 } from './base64.ts';
import { basename, dirname } from './basename-dirname.ts';
import { cat } from './cat.ts';
import { chmod, chown } from './chmod-chown.ts';
import { cmp } from './cmp.ts';
import { rm } from './cp-mv-rm/rm.ts';
import { curl, curlEntrypoint } from './curl/curl.ts';
import { cut } from './cut.ts';
import { date } from './date.ts';
import { dd } from './dd.ts';
import { df, du, mount } from './du-df-mount.ts';
import { echo } from './echo.ts';
import { env, printenv } from './env-printenv.ts';
import { expr } from './expr.ts';
import { find } from './find.ts';
import { free, nproc, uptime } from './free-nproc-uptime.ts';
import { grep } from './grep.ts';
import { gunzip, gzip, zcat } from './gzip.ts';
import { head, tail } from './head-tail.ts';
import { hostname, uname } from './hostname-uname.ts';
import { id, whoami } from './id-whoami.ts';
import { kill } from './kill.ts';
import { ln, readlink, realpath } from './ln-readlink-realpath.ts';
import { ls } from './ls.ts';
import { md5sum, sha256sum } from './md5sum-sha256sum.ts';
import { mkdir, rmdir } from './mkdir-rmdir.ts';
import { nc, telnet } from './nc-telnet.ts';
import { nl, rev, shuf, tac } from './nl-rev-tac-shuf.ts';
import { killall, pgrep, pidof, pkill } from './pgrep-pkill-killall-pidof.ts';
import { ping } from './ping.ts';
import { printf } from './printf.ts';
import { sed } from './sed/sed.ts';
import { seq, yes } from './seq-yes.ts';
import { sleep, timeout } from './sleep-timeout.ts';
import { sort } from './sort/sort.ts';
import { stat } from './stat.ts';
import { stress } from './stress.ts';
import { sysctl } from './sysctl.ts';
import { tee } from './tee.ts';
import { test } from './test.ts';
import { time } from './time.ts';
import { init, switchUser } from './tini-gosu.ts';
import { mktemp, touch, truncate } from './touch-truncate-mktemp.ts';
import { tr } from './tr.ts';
import { clear, stty, tty } from './tty-stty-clear.ts';
import { uniq } from './uniq.ts';
import { wc } from './wc.ts';
import { wget } from './wget.ts';
import { pwd, which } from './which-pwd.ts';
import { xargs } from './xargs.ts';
import { lazyProgram } from '../lib/lazy-program.ts';
import { becomeProgram } from '../lib/other-commands.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { needingNetAdmin } from '../lib/requirements.ts';

const netTool = (name: 'ifconfig' | 'route' | 'arp' | 'netstat' | 'ss') =>
  lazyProgram(async () => (await import('./ifconfig-route-arp-netstat-ss.ts'))[name]);
const vi = lazyProgram(async () => (await import('./vi/vi.ts')).vi);

const sync = defineCommand({
  summary: 'Write all changed files to the disk',
  usage: '[FILE]...',
  flags: { scope: flag.noEffect('-d --data, -f --file-system', 'all files are always written') },
  async run(process) {
    try {
      await process.block(process.system.files.sync());
      return 0;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return process.complain(`sync: error syncing to your computer's disk: ${error.message}`);
    }
  },
});

const noChroot = serverText(
  "this lab can't change the root. A node's files are in /host. For its programs, run ssh NODE in the lab's terminal",
);
const chroot = defineCommand({
  summary: `Not available: ${noChroot}`,
  syntax: 'operands',
  run: (process) => process.complain(`chroot: ${noChroot}`),
});

/** The commands that busybox has. */
const applets: Readonly<Record<string, Program>> = {
  echo,
  cat,
  more: cat,
  less: cat,
  head,
  tail,
  wc,
  sort,
  uniq,
  cut,
  tr,
  tee,
  rev,
  tac,
  shuf,
  nl,
  seq,
  yes,
  grep,
  egrep: grep,
  fgrep: grep,
  sed,
  awk,
  printf,
  kill,
  pgrep,
  pkill,
  killall,
  tar: lazyProgram(async () => (await import('./tar/tar.ts')).tar),
  gzip,
  gunzip,
  zcat,
  ls,
  cp: lazyProgram(async () => (await import('./cp-mv-rm/cp.ts')).cp),
  mv: lazyProgram(async () => (await import('./cp-mv-rm/mv.ts')).mv),
  rm,
  mkdir,
  rmdir,
  touch,
  ln,
  readlink,
  realpath,
  chmod,
  chown,
  stat,
  du,
  df,
  mount,
  find,
  xargs,
  basename,
  dirname,
  mktemp,
  truncate,
  true: () => 0,
  false: () => 1,
  sync,
  test,
  '[': test,
  sleep,
  date,
  env,
  printenv,
  hostname,
  id,
  whoami,
  adduser: addUser,
  useradd: addUser,
  addgroup: addGroup,
  groupadd: addGroup,
  uname,
  sysctl,
  ps: lazyProgram(async () => (await import('./ps.ts')).ps),
  pidof,
  free,
  top: lazyProgram(async () => (await import('./top.ts')).top),
  watch: lazyProgram(async () => (await import('./watch.ts')).watch),
  vi,
  chroot,
  uptime,
  which,
  nproc,
  pwd,
  clear,
  tty,
  stty,
  timeout,
  expr,
  md5sum,
  sha256sum,
  base64,
  dd,
  od: lazyProgram(async () => (await import('./od-hexdump.ts')).od),
  hexdump: lazyProgram(async () => (await import('./od-hexdump.ts')).hexdump),
  cmp,
  paste: lazyProgram(async () => (await import('./paste.ts')).paste),
  comm: lazyProgram(async () => (await import('./comm-fold.ts')).comm),
  fold: lazyProgram(async () => (await import('./comm-fold.ts')).fold),
  diff: lazyProgram(async () => (await import('./diff.ts')).diff),
  nohup: lazyProgram(async () => (await import('./nohup.ts')).nohup),
  time,
  nslookup: lazyProgram(async () => (await import('./dig-host-nslookup-getent.ts')).nslookup),
  wget,
  nc,
  ping,
  telnet,
  ip: lazyProgram(async () => (await import('./ip-bridge.ts')).ip),
  ifconfig: netTool('ifconfig'),
  route: netTool('route'),
  arp: netTool('arp'),
  netstat: netTool('netstat'),
};

const busybox = defineCommand({
  summary: 'Run one of the applets, or list them',
  usage: '[APPLET [ARGUMENT]... | --list]',
  syntax: 'operands',
  async run(process, _flags, [name, ...args]) {
    if (name === undefined)
      await process.print('BusyBox, as the lab has it: its own shell and applets\n\nCurrently defined functions:\n');
    if (name === undefined || name === '--list') return printResult(process, [...Object.keys(applets), 'sh'].sort());
    const program = commands.get(name) ?? process.system.findOriginal(`/bin/${name}`, args)?.program;
    if (program === undefined) return process.complain(`${name}: applet not found`, 127);
    const result = becomeProgram(process, { program, args: [name, ...args] });
    return result === 'resident' ? process.block(process.exited) : result;
  },
});

/** The shells and commands, by the name in the first line of their executable. */
export const commands: ReadonlyMap<string, Program> = new Map<string, Program>([
  ['curl', curl],
  ['curl-entrypoint', curlEntrypoint],
  ...['tini', 'dumb-init'].map((name) => [name, init] as const),
  ['su', lazyProgram(async () => (await import('./su.ts')).su)],
  ...['gosu', 'su-exec'].map((name) => [name, switchUser] as const),
  ['stress', stress],
  ['openssl', lazyProgram(async () => (await import('./openssl/openssl.ts')).openssl)],
  ['htpasswd', lazyProgram(async () => (await import('./htpasswd.ts')).htpasswd)],
  ['tree', lazyProgram(async () => (await import('./tree.ts')).tree)],
  ['perl', lazyProgram(async () => (await import('./perl.ts')).perl)],
  ['iptables', needingNetAdmin(lazyProgram(async () => (await import('./iptables.ts')).iptables))],
  ['iptables-save', needingNetAdmin(lazyProgram(async () => (await import('./iptables.ts')).iptablesSave))],
  ['ipvsadm', needingNetAdmin(lazyProgram(async () => (await import('./ipvsadm.ts')).ipvsadm))],
  ['nft', needingNetAdmin(lazyProgram(async () => (await import('./nft.ts')).nft))],
  ['fortune', lazyProgram(async () => (await import('./fortune.ts')).fortune)],
  ['old-nslookup', lazyProgram(async () => (await import('./dig-host-nslookup-getent.ts')).oldNslookup)],
  ['dig', lazyProgram(async () => (await import('./dig-host-nslookup-getent.ts')).dig)],
  ['getent', lazyProgram(async () => (await import('./dig-host-nslookup-getent.ts')).getent)],
  ['ss', netTool('ss')],
  ['brctl', lazyProgram(async () => (await import('./brctl.ts')).brctl)],
  ['bridge', lazyProgram(async () => (await import('./ip-bridge.ts')).bridge)],
  ['host', lazyProgram(async () => (await import('./dig-host-nslookup-getent.ts')).host)],
  ['sh', shellProgram('ash')],
  ['ash', shellProgram('ash')],
  ['dash', shellProgram('dash')],
  ['bash', shellProgram('bash')],
  ['zsh', shellProgram('bash')],
  ['column', lazyProgram(async () => (await import('./column.ts')).column)],
  ['envsubst', lazyProgram(async () => (await import('./envsubst.ts')).envsubst)],
  ['vim', vi],
  ['busybox', busybox],
  ['busybox-httpd', lazyProgram(async () => (await import('./httpd.ts')).httpd)],
  ...Object.entries(applets),
]);
