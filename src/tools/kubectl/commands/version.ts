import { command } from '../command-line/command.ts';
import { boolean, text } from '../../shared/index.ts';
import { fail } from '../errors.ts';
import { kubectlVersion } from '../kubectl.ts';
import { toYaml } from '../../../formats/index.ts';

interface VersionInfo {
  readonly major: string;
  readonly minor: string;
  readonly gitVersion: string;
}

export const version = command({
  name: 'version',
  summary: 'Show the versions of kubectl and of the server',
  usage: '[flags]',
  examples: [['Show the versions of kubectl and of the server', 'kubectl version']],
  flags: {
    client: boolean('Only kubectl’s own version; needs no server'),
    output: text('json or yaml', { short: 'o' }),
  },
  async run({ kubectl, args }, { output, client, 'warnings-as-errors': warningsAsErrors }) {
    if (args.length > 0) fail(`extra arguments: [${args.join(' ')}]`);
    if (!['', 'json', 'yaml'].includes(output)) fail(`--output must be 'yaml' or 'json'`);
    const [major = '', minor = ''] = kubectlVersion.slice(1).split('.');
    const clientVersion = {
      major,
      minor,
      gitVersion: kubectlVersion,
      platform: `${kubectl.machine.platform === 'win32' ? 'windows' : kubectl.machine.platform}/${kubectl.machine.architecture}`,
    };
    const kustomizeVersion = 'v5.8.1';
    const show = async (serverVersion?: VersionInfo) => {
      const all = { clientVersion, kustomizeVersion, ...(serverVersion === undefined ? {} : { serverVersion }) };
      if (output === 'json') return kubectl.print(JSON.stringify(all, null, 2));
      if (output === 'yaml') return kubectl.write(toYaml(all));
      await kubectl.print(`Client Version: ${clientVersion.gitVersion}\nKustomize Version: ${kustomizeVersion}`);
      if (serverVersion !== undefined) await kubectl.print(`Server Version: ${serverVersion.gitVersion}`);
    };
    if (client) return show();
    const server = await kubectl.api.get<VersionInfo>('/version').catch(async (error: unknown) => {
      await show();
      throw error;
    });
    await show(server);
    const [, serverMajor = '', serverMinor = ''] = /^v(\d+)\.(\d+)/.exec(server.gitVersion) ?? [];
    if (serverMajor !== major || Math.abs(Number(serverMinor) - Number(minor)) > 1) {
      const warning = `version difference between client (${major}.${minor}) and server (${serverMajor}.${serverMinor}) exceeds the supported minor version skew of +/-1`;
      if (warningsAsErrors) throw new Error(warning);
      await kubectl.tell(`Warning: ${warning}`);
    }
  },
});
