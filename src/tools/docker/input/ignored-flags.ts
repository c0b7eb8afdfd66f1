import { flag } from '../../shared/index.ts';

const switches = 'disable-content-trust oom-kill-disable use-api-socket'.split(' ');
const withValue = `annotation blkio-weight blkio-weight-device cgroup-parent cgroupns cidfile cpu-period cpu-quota
  cpu-rt-period cpu-rt-runtime cpuset-cpus cpuset-mems device device-cgroup-rule device-read-bps device-read-iops
  device-write-bps device-write-iops dns dns-option dns-search domainname gpus group-add health-start-interval ip ip6 ipc
  isolation kernel-memory label-file link-local-ip log-driver log-opt mac-address memory-reservation memory-swap
  memory-swappiness oom-score-adj pid pids-limit runtime shm-size storage-opt sysctl ulimit userns uts
  volume-driver`.split(/\s+/);

const help = 'Has no effect in the lab';

/** The flags of the real run and create that have no effect in the lab. They are accepted with a warning. */
export const ignoredFlags: object = {
  ...Object.fromEntries(switches.map((name) => [name, flag.boolean(help, { hidden: true })])),
  ...Object.fromEntries(withValue.map((name) => [name, flag.texts(help, { hidden: true })])),
  'cpu-shares': flag.text(help, { short: 'c', hidden: true }),
};

/** A warning for each of these flags that the user has given. */
export function ignoredFlagWarnings(given: ReadonlySet<string>): readonly string[] {
  const names = [...given].filter((name) => Object.hasOwn(ignoredFlags, name));
  return names.toSorted().map((name) => `WARNING: --${name} has no effect in the lab.`);
}
