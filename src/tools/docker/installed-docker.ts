import type { Machine } from '../shared/index.ts';
import { findEngine, findLabAccess } from './lab-engine.ts';
import { changeClientSettings, writeConfigFile } from './saved-logins.ts';

/** Writes the files that other Docker clients need, and returns the variables that point them at the lab. */
export async function dockerVariables(machine: Machine): Promise<Readonly<Record<string, string>>> {
  const { configFolder } = await findLabAccess(machine);
  const engine = await findEngine(machine);
  await writeConfigFile(machine, 'ca.pem', engine.certificateAuthority ?? '');
  await writeConfigFile(machine, 'cert.pem', engine.clientCertificate ?? '');
  await writeConfigFile(machine, 'key.pem', engine.clientKey ?? '');
  await changeClientSettings(machine, (settings) => ({
    ...settings,
    // Without any entry, docker would use the system's keychain, which has the user's real logins.
    auths: { ...settings.auths, 'drydock.invalid': {} },
    // Docker Desktop installs Compose here.
    cliPluginsExtraDirs: [machine.files.join(machine.homeFolder, '.docker', 'cli-plugins')],
  }));
  return {
    DOCKER_HOST: engine.url.replace('https:', 'tcp:'),
    DOCKER_TLS_VERIFY: '1',
    DOCKER_CERT_PATH: configFolder,
    DOCKER_CONFIG: configFolder,
    DOCKER_BUILDKIT: '0',
    DOCKER_CONTEXT: '',
  };
}

/** Runs the user's own docker against the lab. Returns its exit code. */
export async function runInstalledDocker(machine: Machine, command: string, args: readonly string[]): Promise<number> {
  const ofUser = Object.keys(machine.environment).filter((name) => /^(DOCKER_(AUTH|API|CONTENT)|BUILDX)_/.test(name));
  const environment = {
    ...Object.fromEntries(ofUser.map((name) => [name, ''])),
    ...(await dockerVariables(machine)),
    DOCKER_CLI_HINTS: 'false',
  };
  // The terminal sends Ctrl-C to the other program too, which decides when to end.
  const interrupts = machine.onInterrupt(() => undefined);
  try {
    return (await machine.run({ command, args, environment })).exitCode;
  } finally {
    interrupts.dispose();
  }
}
