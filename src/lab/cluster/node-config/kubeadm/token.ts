// Kubernetes: cmd/kubeadm/app/cmd/token.go.
import { serverText } from '../../../../base/index.ts';
import {
  parseBootstrapToken,
  tokenExpiryMs,
  tokenField,
  tokenInSecret,
  tokenNamespace as namespace,
  tokenSecretType as type,
} from '../../../../control-plane/controllers/index.ts';
import { alignRows, durationProblem, escapeTerminal, parseDuration, toYaml } from '../../../../formats/index.ts';
import { formatTime, hasReason, type NewObject, type Secret, secrets } from '../../../../kubernetes/api/index.ts';
import { createClient } from '../../../../kubernetes/client/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import {
  type Command,
  defineSubcommand,
  flag,
  type FlagValues,
  printResult,
  printText,
} from '../../../../linux/lib/index.ts';
import { kubernetesFolder } from '../credentials/layout.ts';
import { loadKubeconfig, publicKeyHashes, requestError } from '../credentials/load-kubeconfig.ts';
import { readClientSettings } from '../credentials/read-kubeconfig.ts';
import { installBootstrapObjects, nodeTokenGroup } from './bootstrap-objects.ts';
import {
  fileReader,
  globalFlags,
  invalidValue,
  KubeadmError,
  type KubeadmHost,
  splitValues,
  throwProblems,
  wrapErrors,
} from './host.ts';
import { shortDuration } from './short-duration.ts';

const tokenPattern = JSON.stringify(String.raw`\A([a-z0-9]{6})\.([a-z0-9]{16})\z`);
const idPattern = JSON.stringify(String.raw`\A([a-z0-9]{6})\z`);
const groupPattern = 'system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]';
const allUsages = ['signing', 'authentication'];
/** Go counts nanoseconds in 64 bits. */
const durationMsMax = 2 ** 63 / 1e6;

const clientFlags = {
  ...globalFlags,
  kubeconfig: flag.text('--kubeconfig FILE', 'Default: $KUBECONFIG, ~/.kube/config or admin.conf'),
};
const fieldFlags = {
  ttl: flag.text('--ttl DURATION', 'When the token is deleted (default: 24h; 0: never)'),
  description: flag.text('--description TEXT', 'What the token is for'),
  usages: flag.texts('--usages LIST', `Default: ${allUsages}`),
  groups: flag.texts('--groups LIST', `Default: ${nodeTokenGroup}`),
};

/** The subcommands of `kubeadm token`. */
export function tokenCommands(host: KubeadmHost): Readonly<Record<string, Command>> {
  return {
    create: createCommand(host),
    delete: defineSubcommand({
      summary: 'Delete bootstrap tokens',
      usage: 'TOKEN_OR_ID...',
      flags: clientFlags,
      async run(process, { kubeconfig }, operands) {
        if (operands.length === 0)
          throw new KubeadmError(
            `missing argument; 'token delete' is missing token of form ${tokenPattern} or ${idPattern}`,
          );
        const { client } = await connect(host, process, kubeconfig);
        for (const operand of operands) {
          const id = /^[a-z0-9]{6}$/.test(operand) ? operand : parseBootstrapToken(operand)?.id;
          if (id === undefined)
            throw new KubeadmError(`given token didn't match pattern ${tokenPattern} or ${idPattern}`);
          const deletion = client.delete({ namespace, name: `bootstrap-token-${id}` });
          await wrapErrors(process, `failed to delete bootstrap token "${id}"`, deletion);
          await process.print(`bootstrap token "${id}" deleted\n`);
        }
        return 0;
      },
    }),
    generate: {
      summary: 'Print a random token, without creating it',
      flags: globalFlags,
      run: (process) => printResult(process, generateToken(host)),
    },
    list: defineSubcommand({
      summary: 'List the bootstrap tokens',
      flags: { ...clientFlags, format: flag.text('-o --output FORMAT', 'text, json or yaml') },
      async run(process, { kubeconfig, format = 'text' }) {
        if (!['text', 'json', 'yaml'].includes(format))
          throw new KubeadmError(
            `unable to match a printer suitable for the output format ${JSON.stringify(format)}, allowed formats are: json,text,yaml`,
          );
        const { client } = await connect(host, process, kubeconfig);
        const listing = client.list({ namespace, fieldSelector: `type=${type}` });
        const { items } = await wrapErrors(process, 'failed to list bootstrap tokens', listing);
        if (format !== 'text') {
          const objects = items.filter(tokenInSecret).map(tokenObject);
          const texts = objects.map((each) =>
            format === 'json' ? `${JSON.stringify(each, undefined, 4)}\n` : toYaml(each),
          );
          await printText(process, texts.join(format === 'json' ? '' : '---\n'));
          return 0;
        }
        const rows = items.filter(tokenInSecret).map((secret) => tokenRow(secret, host.cluster.world.clock.nowMs()));
        const header = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'];
        if (rows.length > 0) await printText(process, alignRows([header, ...rows], { minWidth: 10, padding: 3 }));
        return 0;
      },
    }),
  };
}

function createCommand(host: KubeadmHost): Command {
  return defineSubcommand({
    summary: 'Create a bootstrap token',
    usage: '[TOKEN]',
    flags: {
      ...clientFlags,
      fields: flag.group(fieldFlags, secretFields),
      printsCommand: flag.boolean('--print-join-command', "Print the whole 'kubeadm join' line for it"),
    },
    async run(process, { kubeconfig, fields, printsCommand }, [text = generateToken(host)]) {
      const secret = tokenSecret(text, fields(host.cluster.world.clock.nowMs()));
      const { name } = secret.metadata;
      const { client, joinCommand } = await connect(host, process, kubeconfig);
      const creation = client
        .create(secret)
        .catch((error: unknown) => (hasReason(error, 'AlreadyExists') ? undefined : Promise.reject(error)));
      const created = await wrapErrors(
        process,
        `failed to create or update bootstrap token with name ${name}`,
        creation,
      );
      if (created === undefined) throw new KubeadmError(`a token with id "${text.split('.')[0]}" already exists`);
      await wrapErrors(process, 'failed to create the cluster-info ConfigMap', installBootstrapObjects(host.cluster));
      return printResult(process, printsCommand ? joinCommand(text) : text);
    },
  });
}

/** The token of `kubeadm init`. Throws KubeadmError if the text or the duration is invalid. */
export function firstToken(
  host: KubeadmHost,
  given: string | undefined,
  ttl: string | undefined,
): { readonly text: string; readonly secret: NewObject<Secret> } {
  const text = given || generateToken(host);
  const description = "The default bootstrap token generated by 'kubeadm init'.";
  const fields = secretFields({ ttl, description, usages: [], groups: [] });
  return { text, secret: tokenSecret(text, fields(host.cluster.world.clock.nowMs())) };
}

function tokenSecret(text: string, fields: Readonly<Record<string, string>>): NewObject<Secret> {
  const token = parseBootstrapToken(text);
  if (token === undefined)
    throw new KubeadmError(`the bootstrap token ${JSON.stringify(text)} was not of the form ${tokenPattern}`);
  const stringData = { 'token-id': token.id, 'token-secret': token.secret, ...fields };
  return { metadata: { namespace, name: `bootstrap-token-${token.id}` }, type, stringData };
}

/** Checks the flags, and returns the Secret's values for a time of creation. */
function secretFields({
  ttl = '24h',
  description,
  usages,
  groups,
}: FlagValues<typeof fieldFlags>): (nowMs: number) => Record<string, string> {
  const ttlMs = parseDuration(ttl);
  if (!(Math.abs(ttlMs) < durationMsMax))
    throw new KubeadmError(`invalid argument ${JSON.stringify(ttl)} for "--ttl" flag: ${durationProblem(ttl)}`);
  const usageList = usages.length > 0 ? splitValues(usages) : allUsages;
  const groupList = groups.length > 0 ? splitValues(groups) : [nodeTokenGroup];
  const unknown = usageList.filter((usage) => !allUsages.includes(usage));
  const wrongGroup = groupList.find((group) => !new RegExp(`^${groupPattern}$`).test(group));
  const groupProblem = (detail: string) => invalidValue('bootstrapTokens.0.groups', groupList, detail);
  throwProblems([
    unknown.length > 0 &&
      invalidValue(
        'bootstrapTokens.0.usages',
        usageList,
        `invalid bootstrap token usage string: ${unknown}, valid usage options: ${allUsages}`,
      ),
    groupList.length > 0 &&
      !usageList.includes('authentication') &&
      groupProblem('token groups cannot be specified unless --usages includes "authentication"'),
    wrongGroup !== undefined &&
      groupProblem(`bootstrap group "${wrongGroup}" is invalid (must match \\A${groupPattern}\\z)`),
  ]);
  return (nowMs) => ({
    ...(description && { description }),
    ...(ttlMs > 0 && { expiration: formatTime(nowMs + ttlMs) }),
    ...(groupList.length > 0 && { 'auth-extra-groups': groupList.join() }),
    ...Object.fromEntries(usageList.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
  });
}

function generateToken({ cluster }: KubeadmHost): string {
  const number = cluster.world.random.bytes(32).reduce((sum, byte) => sum * 256n + BigInt(byte), 1n);
  const digits = number.toString(36).slice(-22);
  return `${digits.slice(0, 6)}.${digits.slice(6)}`;
}

/** Kubernetes: cmd/kubeadm/app/apis/output. */
function tokenObject(secret: Secret): Record<string, string | string[]> {
  const field = (key: string) => tokenField(secret, key);
  const optional = {
    description: field('description'),
    expires: field('expiration'),
    usages: allUsages.filter((usage) => field(`usage-bootstrap-${usage}`) === 'true').sort(),
    groups: splitValues([field('auth-extra-groups')]),
  };
  return {
    kind: 'BootstrapToken',
    apiVersion: 'output.kubeadm.k8s.io/v1alpha3',
    token: `${field('token-id')}.${field('token-secret')}`,
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value.length > 0)),
  };
}

function tokenRow(secret: Secret, nowMs: number): string[] {
  const field = (key: string) => escapeTerminal(tokenField(secret, key));
  const expiryMs = tokenExpiryMs(secret);
  return [
    `${field('token-id')}.${field('token-secret')}`,
    expiryMs === Infinity ? '<forever>' : shortDuration(expiryMs - nowMs).padEnd(9),
    field('expiration') || '<never>',
    allUsages
      .filter((usage) => field(`usage-bootstrap-${usage}`) === 'true')
      .sort()
      .join() || '<none>',
    (field('description') || '<none>').padEnd(56),
    field('auth-extra-groups') || '<none>',
  ];
}

/** A client for Secrets, as the user of the kubeconfig. */
async function connect({ cluster, node }: KubeadmHost, process: Process, explicit: string | undefined) {
  const read = fileReader(process);
  const own = explicit || process.variable('KUBECONFIG') || `${process.variable('HOME')}/.kube/config`;
  const candidates = explicit ? [explicit] : [...own.split(':'), `${kubernetesFolder}/admin.conf`];
  const path = candidates.find((each) => read(each) !== undefined);
  if (path === undefined) {
    const hint = node.isControlPlane
      ? ''
      : serverText('\nhint: a worker has no admin.conf. Run this on the control-plane node.');
    throw new KubeadmError(`failed to load admin kubeconfig: open ${own}: no such file or directory${hint}`);
  }
  const loaded = await process.block(loadKubeconfig(cluster, node, read, path));
  if (loaded.kind === 'startError') throw new KubeadmError(`failed to load admin kubeconfig: ${loaded.message}`);
  if (loaded.kind === 'connectionError')
    throw new KubeadmError(requestError(loaded, 'Get', `/api/v1/namespaces/${namespace}/secrets`));
  const [hash] = publicKeyHashes(readClientSettings(read, path).authoritiesPem);
  return {
    client: createClient(cluster.transportFor(loaded.user)).resource(secrets),
    joinCommand(token: string): string {
      if (hash === undefined)
        throw new KubeadmError('failed to get join command: no CA certificates found in kubeconfig');
      return `kubeadm join ${loaded.server.replace('https://', '')} --token ${token} --discovery-token-ca-cert-hash sha256:${hash} `;
    },
  };
}
