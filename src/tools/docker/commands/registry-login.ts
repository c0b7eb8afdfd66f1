import { dockerDifferences, encodeBase64, encodeText, ownValue } from '../../../base/index.ts';
import { decodeTextFile, refuseDamagedText } from '../../../formats/index.ts';
import { flag } from '../../shared/index.ts';
import { type Docker, dockerCommand } from '../docker-command.ts';
import { createAsker, noTerminalError } from '../output/ask-user.ts';
import { changeClientSettings, type Login, loginKey, savedLogins } from '../saved-logins.ts';

export const loginCommand = dockerCommand({
  summary: 'Authenticate to a registry',
  usage: '[SERVER]',
  flags: {
    password: flag.text('Password. Do not use a real one in the lab', { short: 'p' }),
    'password-stdin': flag.boolean('Take the password from stdin'),
    username: flag.text('Username', { short: 'u' }),
  },
  async run(docker, { username, password: typed, 'password-stdin': isPiped }, [server]) {
    const { machine } = docker;
    if (isPiped && typed !== '')
      throw new Error('conflicting options: cannot specify both --password and --password-stdin');
    if (isPiped && username === '') throw new Error('the --password-stdin option requires --username to be set');
    if (typed !== '') await docker.warn('WARNING! Using --password via the CLI is insecure. Use --password-stdin.');
    const password = isPiped
      ? refuseDamagedText(decodeTextFile(await machine.input.readAll()), { file: 'the password' }).replace(/\n$/, '')
      : typed;
    const serveraddress = loginKey(server);
    const saved = ownValue(await savedLogins(machine), serveraddress);
    const reuses = saved !== undefined && username === '' && password === '';
    if (reuses)
      await docker.warn(
        `Authenticating with existing credentials... [Username: ${saved.username}]`,
        '',
        " Info -> To login with a different account, run 'docker logout' followed by 'docker login'",
        '',
        '',
      );
    const login = reuses ? saved : await askForRest(docker, { username, password, serveraddress });
    const { Status } = await docker.engine.post<{ Status: string }>('/auth', {}, login);
    if (!reuses) {
      const auth = encodeBase64(encodeText(`${login.username}:${login.password}`));
      const file = await changeClientSettings(machine, (settings) => ({
        ...settings,
        auths: { ...settings.auths, [serveraddress]: { auth } },
      }));
      await docker.warn(
        '',
        `WARNING! Your credentials are stored unencrypted in '${file}'.`,
        'Configure a credential helper to remove this warning. See',
        'https://docs.docker.com/go/credential-store/',
        '',
      );
    }
    await docker.print(Status);
    if (typed !== '') await docker.warn(dockerDifferences.anyPassword().text);
  },
});

export const logoutCommand = dockerCommand({
  summary: 'Log out from a registry',
  usage: '[SERVER]',
  async run(docker, _flags, [server]) {
    await docker.print(`Removing login credentials for ${loginKey(server)}`);
    await changeClientSettings(docker.machine, (settings) => ({
      ...settings,
      auths: { ...settings.auths, [loginKey(server)]: undefined },
    }));
  },
});

async function askForRest(docker: Docker, login: Login): Promise<Login> {
  if (login.username !== '' && login.password !== '') return login;
  if (!docker.machine.input.isTerminal)
    throw noTerminalError(docker.machine, 'Error: Cannot perform an interactive login from a non TTY device');
  await docker.print(
    docker.machine.output.t("This is the lab's own registry. Make up a password; do not type a real one."),
  );
  const ask = createAsker(docker);
  const username = login.username || (await ask('Username: '));
  if (username === '') throw new Error('Error: Non-null Username Required');
  const password = login.password || (await ask('Password: ', true));
  if (password === '') throw new Error('Error: Password Required');
  return { ...login, username, password };
}
