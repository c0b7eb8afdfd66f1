import { newStatusError } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { type ClientConfig, readContextConfig } from '../../../../tools/kubectl/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { readUserKubeconfig, type UserPlaces } from '../../../../project/clusters/computer/index.ts';
import { type PluginOptions, runPlugin } from './credential-plugin.ts';

/** The credentials of one context. They are kept in memory only. */
export interface Login {
  /** Names the proxy, and the system's authorities. */
  readonly environment: UserPlaces['environment'];
  /** Reads them when they are first needed, and again when they expire. Rejects with a 401 StatusError. */
  current(): Promise<ClientConfig>;
  /** Call this after a 401. Resolves with other credentials, or with undefined if there are no better ones. */
  renew(refused: ClientConfig): Promise<ClientConfig | undefined>;
}

export interface LoginOptions extends UserPlaces, PluginOptions {
  readonly clock: Pick<Clock, 'nowMs'>;
}

/** Files are read again after this time, as client-go does with a token file. */
const filesMs = 60_000;
/** Credentials are used at least so long, and renewed at most so often. A plugin may open a browser each time. */
const restMs = 10_000;

interface Read {
  readonly config: ClientConfig;
  readonly untilMs: number;
}

/**
 * Many requests wait for one run of a plugin. After a failure it is not run again: the user tries again with a new
 * login. Kubernetes: client-go/plugin/pkg/client/auth/exec, Authenticator.
 */
export function createLogin(context: string, options: LoginOptions): Login {
  const { clock } = options;
  let reading: Promise<Read> | undefined;
  let server: string | undefined;
  let renewedAtMs = Number.NEGATIVE_INFINITY;
  const read = async (): Promise<Read> => {
    const { config, hasPlugin } = await readContext(context, options).catch((error: unknown) => {
      throw refusal(messageOf(error));
    });
    server ??= config.server.url;
    if (config.server.url !== server) throw refusal(`the context now leads to another server, ${config.server.url}`);
    const expiresAtMs = Date.parse(config.expiresAt ?? '') || Number.POSITIVE_INFINITY;
    return { config, untilMs: hasPlugin ? Math.max(expiresAtMs, clock.nowMs() + restMs) : clock.nowMs() + filesMs };
  };
  /** Reads again if the credentials are stale, unless another request has begun to do so. */
  const fresh = async (isStale: (last: Read) => boolean): Promise<ClientConfig> => {
    reading ??= read();
    const last = reading;
    const known = await last;
    if (reading === last && isStale(known)) reading = read();
    return (await reading).config;
  };
  return {
    environment: options.environment,
    current: () => fresh(({ untilMs }) => clock.nowMs() >= untilMs),
    async renew(refused) {
      const next = await fresh(({ config }) => {
        if (config !== refused || clock.nowMs() - renewedAtMs < restMs) return false;
        renewedAtMs = clock.nowMs();
        return true;
      });
      return next === refused ? undefined : next;
    },
  };
}

const refusal = (message: string) => newStatusError(401, 'Unauthorized', message);

async function readContext(name: string, options: LoginOptions) {
  const { contexts, machine } = await readUserKubeconfig(options);
  const context = contexts.find((each) => each.name === name);
  if (context === undefined) throw new Error(`the kubeconfig has no context "${name}"`);
  if (context.server === '') throw new Error(`the context "${name}" has no cluster with a server`);
  if (context.authProvider !== undefined)
    throw new Error(`the auth-provider "${context.authProvider}" is not supported: use an exec plugin in its place`);
  let said = '';
  const config = await readContextConfig(
    {
      ...machine,
      input: { ...machine.input, isTerminal: false },
      errors: { ...machine.errors, write: async (text) => void (said = String(text).trim()) },
      run: (call) => runPlugin(call, options),
    },
    name,
  ).catch((error: unknown) => {
    throw new Error(`${messageOf(error).replace('Unable to connect to the server: ', '')}\n${said}`.trim());
  });
  return { config, hasPlugin: context.plugin !== undefined };
}
