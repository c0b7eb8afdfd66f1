// @module-tag cpu-bound
import { afterAll, beforeEach, expect, it } from 'vitest';
import { osCommands } from '../../../../src/lab/cluster/node-config/os/commands/os-commands.ts';
import { emptyMachineFiles } from '../../../../src/lab/cluster/node-config/os/default-files.ts';
import type { ConfiguredNode } from '../../../../src/lab/cluster/node-config/types.ts';
import { type Command, commandOf } from '../../../../src/linux/lib/index.ts';
import { problemsOfCommand } from '../../../linux/lib/command-problems.ts';
import { startNodeLab } from './harness.ts';

const lab = await startNodeLab();
const ssh = (line: string) => lab.ssh('node-2', line);
const kubelet = async () => (await lab.status('node-2')).kubelet;
const state = 'swapon --show | wc -l; sysctl -n net.ipv4.ip_forward; systemctl is-active containerd kubelet';
const healthy = '0\n1\nactive\nactive\n';

async function reboot(line = 'sudo reboot now'): Promise<void> {
  await expect(ssh(line)).rejects.toThrow('Connection to node-2 closed by remote host.');
  await lab.advance(1000);
}

await ssh('true');
beforeEach(() => lab.repair('node-2'));
afterAll(() => lab.stop());

it.each([...osCommands({} as ConfiguredNode)])('%s reads each flag that it declares', async (name, program) => {
  expect(await problemsOfCommand(name, (await commandOf(program)) as Command)).toEqual([]);
});

it('swap stops the kubelet, and returns at a reboot until /etc/fstab is edited', async () => {
  await ssh(`echo '${emptyMachineFiles.find(({ path }) => path === '/etc/fstab')?.text}' > /etc/fstab`);
  expect(
    await ssh('swapon -a; free -m | tail -n1 | xargs; tail -n1 /proc/swaps | xargs; swapoff --all; swapon -s'),
  ).toBe('Swap: 2047 0 2047\n/swap.img file 2097148 0 -2\n');
  await reboot();
  expect((await kubelet()).message).toMatch(/^failed to run Kubelet: running with swap on is not supported/);
  await ssh(`sed -i '/ swap / s/^/#/' /etc/fstab`);
  await reboot('shutdown -r now; touch /after');
  expect(await ssh(`${state}; ls / | grep after`)).toBe(healthy);
});

it('failSwapOn: false lets the kubelet run with swap', async () => {
  await ssh('swapon /swap.img; echo failSwapOn: false >> /var/lib/kubelet/config.yaml; systemctl restart kubelet');
  expect(await kubelet()).toEqual({ state: 'Running' });
});

it('kernel settings outlive the session, and only those in files outlive a reboot', async () => {
  await ssh('rm /etc/sysctl.d/* /etc/modules-load.d/*');
  await reboot();
  const show = 'cat /proc/sys/net/ipv4/ip_forward; lsmod | grep -c ^br_netfilter; ls /proc/sys/net | grep -c bridge';
  await ssh('echo 1 > /proc/sys/net/ipv4/ip_forward; modprobe br_netfilter');
  expect(await ssh(show)).toBe('1\n1\n1\n');
  await reboot();
  expect(await ssh(show)).toBe('0\n0\n0\n');
  expect(
    await ssh(`printf 'net.bridge.bridge-nf-call-iptables = 1\nnet.ipv4.ip_forward=1 # why\n' > /etc/sysctl.d/k8s.conf
      echo br_netfilter > /etc/modules-load.d/k8s.conf; sysctl --system; echo $?`),
  ).toMatchInlineSnapshot(`
    "* Applying /etc/sysctl.d/k8s.conf ...
    sysctl: cannot stat /proc/sys/net/bridge/bridge-nf-call-iptables: No such file or directory
    hint: load its module first, with: modprobe br_netfilter
    net.ipv4.ip_forward = 1
    * Applying /etc/sysctl.conf ...
    1
    "
  `);
  await reboot();
  expect(await ssh(show)).toBe('1\n1\n1\n');
});

it('containerd reads config.toml at its start, and the kubelet and crictl need its CRI plugin', async () => {
  expect(await ssh(`echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml; ${state}`)).toBe(healthy);
  expect(await ssh('systemctl restart containerd; crictl ps')).toMatch(/unknown service runtime.v1.RuntimeService\n$/);
  expect(await kubelet()).toMatchObject({ state: 'Failed', file: '/etc/containerd/config.toml' });
  await ssh('containerd config default > /etc/containerd/config.toml; systemctl restart containerd');
  await lab.advance(11_000);
  const pid = await ssh('pgrep kubelet');
  expect(await ssh(`systemctl restart containerd; pgrep kubelet; ${state}`)).toBe(pid + healthy);
});

it("a broken system outlives the lab's restart, and a repair restores it", async () => {
  await ssh(
    `sed -i s/^#// /etc/fstab; echo net.ipv4.ip_forward=0 > /etc/sysctl.d/zz.conf; systemctl disable containerd`,
  );
  await lab.restart();
  expect(await ssh(state)).toBe('2\n0\ninactive\nactivating\n');
  await lab.repair('node-2');
  expect(await ssh(state)).toBe(healthy);
});

it('a new host name outlives a reboot, and the Node keeps its name', async () => {
  await ssh('hostnamectl set-hostname second');
  await reboot();
  expect(await ssh(`hostname; ssh second cat /etc/hostname; ${state}`)).toBe(`second\nsecond\n${healthy}`);
});

it('a journal entry has the host name of its time', async () => {
  const renames = 'for name in old new; do hostnamectl set-hostname $name; systemctl restart containerd; done';
  await ssh(renames);
  expect(await ssh(`journalctl -u containerd | cut -d' ' -f4 | uniq | tail -n2`)).toBe('old\nnew\n');
});

it.each([
  ['systemctl disable --now firewalld', /no firewall. Skip this step.\n5\n$/],
  ['systemctl status ufw', /no firewall. Skip this step.\n4\n$/],
  ['systemctl stop kublet', /not found.\n5\n$/],
  ['lsb_release -cs', /Go on with the next step.\n127\n$/],
  ['git clone a', /run git in the lab's terminal.\n127\n$/],
  ['lsof -i', /a real server has lsof.*\n127\n$/],
  ['curl -sSO https://files.test/a.yaml', /download the file in the lab's terminal.*\n6\n$/],
  ['wget https://files.test/a.yaml', /download the file in the lab's terminal.*\n1\n$/],
  ['curl -sS https://kubernetes.default.svc/api', /resolve host: \S+\n6\n$/],
  [
    'install -d /tmp/keys/a; install -m 0750 -g nogroup -d /tmp/keys/a; stat -c "%a %g" /tmp/keys/a',
    /^750 65534\n0\n$/,
  ],
  ['install a b', /use cp and chmod.*\n1\n$/s],
  ['echo a | openssl rsa -pubin', /^Could not read public key from <stdin>\n1\n$/],
])("a guide's step works or says what to do: %s", async (line, expected) => {
  expect(await ssh(`exec 2>&1; ${line}; echo $?`)).toMatch(expected);
});

it('the package steps of a guide say what they have done', async () => {
  expect(
    await ssh(`exec 2>&1; set -e; sudo apt-get update; apt-get install -y ca-certificates curl
      curl -fsSL https://packages.test/Release.key | sudo gpg --dearmor -o /etc/apt/keyrings/k.gpg
      apt-get install -y kubelet=1.29.1-1.1 'kubeadm=1.36.0-*'; apt-mark hold kubelet kubeadm; apt-mark unhold kubeadm
      apt-mark showhold; printf -- '-----BEGIN PGP X-----\n\nb2sK\n=AAAA\n-----END PGP X-----' | gpg --dearmor`),
  ).toMatchInlineSnapshot(`
    "hint: a simulated node downloads no packages. List those that it has with: apt list
    ca-certificates is not needed on a simulated node.
    curl is already the newest version (simulated).
    0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
    curl: (6) Could not resolve host: packages.test
    hint: a simulated node has no internet, and needs no package key. Go on with the next step.
    hint: no key has arrived, so the keyring is empty. A simulated node needs none. Go on with the next step.
    kubelet is already the newest version (1.36.0-1.1).
    hint: version 1.29.1-1.1 was not installed. A simulated node has one version, so go on with that.
    kubeadm is already the newest version (1.36.0-1.1).
    0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.
    kubelet set on hold.
    kubeadm set on hold.
    Canceled hold on kubeadm.
    kubelet
    ok
    "
  `);
});

it('wrong commands fail with their reason', async () => {
  const lines = `swapon /etc/hosts; swapoff /swap.img; modprobe nope; modprobe -r bridge; sysctl -w net.ipv4.ip_forward=on;
    sysctl -p /no; echo on > /proc/sys/net/ipv4/ip_forward; rm /proc/sys/vm/swappiness; apt install nginx;
    apt-get purge kubeadm; hostnamectl set-hostname 'a b'; shutdown -r +5; exportfs -a; su nobody -s /bin/sh -c reboot;
    echo = > /etc/containerd/config.toml && systemctl restart containerd;`;
  expect(await ssh(lines.replaceAll(';', ' && echo SUCCEEDED;'))).toMatchInlineSnapshot(`
    "swapon: /etc/hosts: read swap header failed
    swapoff: /swap.img: swapoff failed: Invalid argument
    modprobe: FATAL: Module nope not found in directory /lib/modules/0.0.0-drydock
    modprobe: FATAL: Module bridge is in use.
    sysctl: setting key "net.ipv4.ip_forward": Invalid argument
    sysctl: cannot open "/no": No such file or directory
    bash: line 2: echo: write error: Invalid argument
    rm: cannot remove '/proc/sys/vm/swappiness': Read-only file system
    E: Unable to locate package nginx
    hint: a simulated node downloads no packages. List those that it has with: apt list
    E: kubeadm is built into a simulated node, and can't be removed.
    Could not set static hostname: Invalid hostname 'a b'
    shutdown: nothing was changed
    hint: a simulated node restarts only at once, with: shutdown -r now
    exportfs: no NFS server runs on this node. Type: apt install nfs-kernel-server
    reboot: Operation not permitted
    Failed to restart containerd.service: the control process exited with error code. See: journalctl -xeu containerd
    "
  `);
});

it('reads a system file in UTF-16', async () => {
  const escaped = 'vm.swappiness=7\r\n'.replace(/./gs, '$&\\x00');
  expect(await ssh(`printf '\\xff\\xfe${escaped}' > /tmp/a; sysctl -p /tmp/a`)).toBe('vm.swappiness = 7\n');
});

it.each([
  ['/etc/sysctl.conf', 'sysctl -p', 'sysctl: cannot open "/etc/sysctl.conf"'],
  ['/etc/fstab', 'swapon -a', 'swapon: cannot open /etc/fstab'],
  ['/etc/exports', 'exportfs -a', 'exportfs: could not open /etc/exports for reading'],
])('says why %s cannot be read', async (path, command, message) => {
  await ssh(`apt-get install -y nfs-kernel-server; head -c 65537 /dev/zero > ${path}`);
  expect(await ssh(`exec 2>&1; ${command} || echo failed; : > ${path}`)).toBe(`${message}: File too large\nfailed\n`);
});

it.each([
  ['/tmp \\\n  a(rw) \\\n  b(ro)', '/tmp a(rw)\n/tmp b(ro)\n'],
  ['/tmp a(ro) # b \\\n/tmp c(ro)', '/tmp a(ro)\n/tmp c(ro)\n'],
  ['/tmp -rw a b(sync)', '/tmp a(rw)\n/tmp b(rw,sync)\n'],
  ['/tmp -rw', '/tmp <world>(rw)\n'],
  ['/tmp/a\\040b a(ro)', '/tmp/a b a(ro)\n'],
  ['/tmp 10.0.0.0/99(rw)', 'exportfs: Invalid IP address or netmask: 10.0.0.0/99\n'],
  [
    '/tmp a (rw)',
    'exportfs: No host name given with /tmp (rw), suggest *(rw) to avoid warning\n/tmp a()\n/tmp <world>(rw)\n',
  ],
])('reads the exports %j', async (text, output) => {
  await ssh(`apt-get install -y nfs-kernel-server; mkdir -p '/tmp/a b'; printf %s '${text}' > /etc/exports`);
  expect((await ssh('exportfs -a 2>&1 | grep -v squash; exportfs -v')).replace(/ *\t/g, ' ')).toBe(output);
});
