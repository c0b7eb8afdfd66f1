import { serverText } from '../../../../base/index.ts';
import { toYaml } from '../../../../formats/index.ts';
import type { Program } from '../../../../linux/kernel/index.ts';
import { type Command, defineCommand, defineSubcommand, flag, printResult } from '../../../../linux/lib/index.ts';
import { version } from '../../version.ts';
import { checkExpirationCommand } from './check-expiration.ts';
import { globalFlags, KubeadmError, type KubeadmHost } from './host.ts';
import { imageCommands } from './images.ts';
import { initCommand } from './init.ts';
import { defaultInitFile } from './init-settings.ts';
import { joinCommand } from './join.ts';
import { resetCommand } from './reset.ts';
import { tokenCommands } from './token.ts';

/** The part of kubeadm that can be true in the lab. */
export function kubeadm(host: KubeadmHost): Program {
  const certs = {
    'check-expiration': checkExpirationCommand(host),
    'certificate-key': notInLab(serverText('makes the key with which control-plane nodes share certificates')),
    'generate-csr': notInLab(serverText('writes keys and signing requests for an external CA')),
    renew: notInLab(
      serverText('signs the certificates again, for one more year'),
      serverText('It renews unchanged ones by itself.'),
    ),
  };
  const config = {
    images: commandGroup('kubeadm config images', "List or pull the images of 'kubeadm init'", imageCommands(host)),
    print: commandGroup('kubeadm config print', 'Print default settings', {
      'init-defaults': {
        summary: "Print a file for 'kubeadm init --config'",
        flags: globalFlags,
        run: (process) => printResult(process, defaultInitFile()),
      },
      'join-defaults': notInLab(serverText("prints a file for 'kubeadm join --config'")),
    }),
    migrate: notInLab(serverText('converts a file of settings to the newest version')),
    validate: notInLab(serverText('checks a file of settings')),
  };
  return defineCommand({
    ...commandGroup('kubeadm', 'Create a cluster, join and reset nodes, and manage bootstrap tokens', {
      certs: commandGroup('kubeadm certs', "Check the control plane's certificates", certs),
      config: commandGroup('kubeadm config', 'List and pull images, and print settings', config),
      init: initCommand(host),
      join: joinCommand(host),
      reset: resetCommand(host),
      token: commandGroup('kubeadm token', 'Manage bootstrap tokens', tokenCommands(host)),
      version: versionCommand,
      completion: notInLab(serverText('prints a completion script for a shell')),
      kubeconfig: notInLab(
        serverText('signs a certificate for a user, and prints a kubeconfig'),
        serverText('Sign one with openssl and /etc/kubernetes/pki/ca.key on node-1.'),
      ),
      upgrade: notInLab(
        serverText("moves the static pods and the kubelet's settings to a newer version"),
        `It has only ${version.gitVersion}.`,
      ),
    }),
    rewrite: (args) => (args.length === 0 || args[0] === 'help' ? [...args.slice(1), '--help'] : args),
    refuse: (process, message) => process.complain(`error: ${message}`),
  });
}

function commandGroup(path: string, summary: string, commands: Readonly<Record<string, Command>>): Command {
  const helpFlags = '-h';
  return {
    summary,
    usage: 'COMMAND',
    helpFlags,
    flags: globalFlags,
    commands: Object.fromEntries(Object.entries(commands).map(([name, command]) => [name, { ...command, helpFlags }])),
    run(_process, _flags, [word]) {
      const problem = word === undefined ? 'missing command' : `unknown command "${word}"`;
      throw new KubeadmError(serverText('{0} for "{1}"\nhint: see {1} --help', problem, path));
    },
  };
}

/** Answers every command line in the same way. */
function notInLab(effect: string, instead = ''): Command {
  return {
    summary: 'Not in the lab',
    rewrite: () => [],
    run: (process) =>
      process.complain(
        `${serverText('On a real machine, this command {0}.\nThe lab does not do that.', effect)} ${instead}`.trimEnd(),
      ),
  };
}

const versionCommand = defineSubcommand({
  summary: 'Print the version',
  flags: { ...globalFlags, format: flag.text('-o --output FORMAT', 'short, json or yaml') },
  run(process, { format }) {
    if (format === 'short') return printResult(process, version.gitVersion);
    if (format === 'json') return printResult(process, JSON.stringify({ clientVersion: version }, undefined, 2));
    if (format === 'yaml') return printResult(process, toYaml({ clientVersion: version }));
    if (format) throw new KubeadmError(`invalid output format: ${format}`);
    const fields = Object.entries(version).map(
      ([key, value]) => `${key.charAt(0).toUpperCase()}${key.slice(1)}:"${value}"`,
    );
    return printResult(process, `kubeadm version: &version.Info{${fields.join(', ')}}`);
  },
});
