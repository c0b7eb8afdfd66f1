import { type GoStruct, type GoType, goSlice, goStrings } from '../../../formats/index.ts';

const strings = (names: string): Record<string, GoType> =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'string']));

const named = (name: string, field: string, entry: GoType): GoType =>
  goSlice({ name: `v1.Named${name}`, fields: { name: 'string', [field]: entry } });

const extensions = named('Extension', 'extension', 'any');

const exec: GoStruct = {
  name: 'v1.ExecConfig',
  fields: {
    ...strings('command apiVersion installHint interactiveMode'),
    args: goStrings,
    env: goSlice({ name: 'v1.ExecEnvVar', fields: strings('name value') }),
    provideClusterInfo: 'bool',
  },
};

const user: GoStruct = {
  name: 'v1.AuthInfo',
  fields: {
    ...strings('client-certificate client-certificate-data client-key client-key-data'),
    ...strings('token tokenFile as as-uid username password'),
    'as-groups': goStrings,
    'as-user-extra': { name: 'map[string][]string', values: goStrings },
    'auth-provider': { name: 'v1.AuthProviderConfig', fields: { name: 'string' } },
    exec,
    extensions,
  },
};

const cluster: GoStruct = {
  name: 'v1.Cluster',
  fields: {
    ...strings('server tls-server-name certificate-authority certificate-authority-data proxy-url'),
    'insecure-skip-tls-verify': 'bool',
    'disable-compression': 'bool',
    extensions,
  },
};

/** The form of a kubeconfig. Kubernetes: client-go/tools/clientcmd/api/v1. */
export const kubeconfigType: GoStruct = {
  name: 'v1.Config',
  fields: {
    ...strings('kind apiVersion current-context'),
    preferences: { name: 'v1.Preferences', fields: { colors: 'bool', extensions } },
    clusters: named('Cluster', 'cluster', cluster),
    users: named('AuthInfo', 'user', user),
    contexts: named('Context', 'context', {
      name: 'v1.Context',
      fields: { ...strings('cluster user namespace'), extensions },
    }),
    extensions,
  },
};
