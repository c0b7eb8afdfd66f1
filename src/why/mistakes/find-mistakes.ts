import type { ConfigMap, KubernetesObject, Secret } from '../../kubernetes/api/index.ts';
import type { CauseId } from '../causes/table.ts';
import type { ContainerView } from '../container/container-view.ts';
import { boundToLoopback, callsLocalhost, serviceVariable } from './addresses.ts';
import { commandGap } from './command-gap.ts';
import {
  argumentsAsCommand,
  bashSyntax,
  commandInOneString,
  missingBash,
  programMode,
  scriptLineEnds,
  scriptMode,
  scriptSyntax,
  scriptWithoutShebang,
} from './commands.ts';
import { missingPassword, postgresConfig, postgresFolder, postgresMount, postgresVersion } from './databases.ts';
import { desktopOnly } from './desktop-only.ts';
import { flannelStart } from './flannel.ts';
import { handlerArguments, longPreStop, probeTimeout, probeVariable } from './handlers.ts';
import { untrustedKubelets } from './metrics-server.ts';
import type { ContainerRule, Mistake, Occasion, Symptom } from './mistake.ts';
import {
  coveredEtc,
  coveredMount,
  subPathOfEmptyVolume,
  blockedMountPoint,
  folderOnFile,
  hiddenFile,
  mismatchedDockerMount,
  misplacedFile,
  unknownSubPath,
} from './mounts.ts';
import { nginxIndex, nginxPageMode, nginxResolver, nginxTemplates, nginxUnreadSite } from './nginx-requests.ts';
import { nginxContext, nginxDaemon, nginxEvents, nginxLine, nginxUpstream, nginxVariable } from './nginx-start.ts';
import { failedInstall, installAsUser } from './packages.ts';
import { missingCapability, rootRefused } from './privileges.ts';
import { probeCommand, probeHost, probePortName, probeScheme, probeStatus, probeWithoutTls } from './probes.ts';
import { redisDaemon, serverConfig, skippedEntrypoint } from './servers.ts';
import { sharedPort } from './shared-port.ts';
import { shellArguments } from './shell-arguments.ts';
import { paddedArgument } from './stray-characters.ts';
import { ephemeralData, unmountedVolume } from './lost-data.ts';
import { flawedVariable, unexpandedArgument, unsetVariable } from './variables.ts';
import { deniedWrite, readOnlyWrite } from './writes.ts';
import { emptyFolder, mistypedFolder } from './server-folders.ts';

/** The table's section for containers. A rule that knows more comes before one that fits the same error. */
const containerRules: readonly ContainerRule[] = [
  desktopOnly,
  commandGap,
  unsetVariable,
  rootRefused,
  coveredEtc,
  blockedMountPoint,
  coveredMount,
  mismatchedDockerMount,
  unknownSubPath,
  subPathOfEmptyVolume,
  folderOnFile,
  misplacedFile,
  argumentsAsCommand,
  commandInOneString,
  paddedArgument,
  missingBash,
  shellArguments,
  probePortName,
  probeHost,
  probeScheme,
  probeWithoutTls,
  scriptMode,
  programMode,
  scriptLineEnds,
  scriptWithoutShebang,
  bashSyntax,
  scriptSyntax,
  failedInstall,
  installAsUser,
  unexpandedArgument,
  sharedPort,
  hiddenFile,
  missingPassword,
  postgresVersion,
  postgresMount,
  postgresFolder,
  postgresConfig,
  readOnlyWrite,
  handlerArguments,
  probeVariable,
  probeCommand,
  boundToLoopback,
  missingCapability,
  deniedWrite,
  serviceVariable,
  callsLocalhost,
  nginxDaemon,
  nginxContext,
  nginxEvents,
  nginxVariable,
  nginxUpstream,
  nginxLine,
  redisDaemon,
  serverConfig,
  skippedEntrypoint,
  nginxIndex,
  nginxPageMode,
  nginxResolver,
  nginxTemplates,
  emptyFolder,
  mistypedFolder,
  nginxUnreadSite,
  untrustedKubelets,
  flannelStart,
  probeStatus,
  probeTimeout,
  longPreStop,
  flawedVariable,
  unmountedVolume,
  ephemeralData,
];

const rulesFor = (...wanted: readonly Occasion[]): readonly ContainerRule[] =>
  containerRules.filter(({ occasions }) => occasions.some((each) => wanted.includes(each)));

/** The mistake that explains a symptom. */
export function explainSymptom(subject: ContainerView, symptom: Symptom): Mistake | undefined {
  for (const rule of rulesFor(symptom.probe === undefined ? 'exit' : 'probe')) {
    const mistake = rule(subject, symptom);
    if (mistake !== undefined) return mistake;
  }
  return undefined;
}

/** The mistake that explains an error of a running program. A rule that would fit any error explains none. */
export function explainLoggedError(subject: ContainerView, error: string): Mistake | undefined {
  for (const rule of rulesFor('exit')) {
    const mistake = rule(subject, { error, log: error });
    if (mistake !== undefined && rule(subject, { error: '', log: '' }) === undefined) return mistake;
  }
  return undefined;
}

/** The mistakes that the manifests prove before anything runs. */
export function foreseeMistakes(subject: ContainerView): readonly Mistake[] {
  const found = rulesFor('exit', 'probe').flatMap((rule) => rule(subject) ?? []);
  const has = (wanted: CauseId): boolean => found.some(({ id }) => id === wanted);
  // Each pair has one repair: volumes are writable for any user, and only root needs capabilities.
  return found.filter(
    ({ id }, index) =>
      !(id === 'nginx-unread' && found[index - 1]?.id === id) &&
      !(id === 'write-denied' && has('write-read-only')) &&
      !(id === 'capability-missing' && has('runs-as-root')),
  );
}

/** What does not stop a pod's containers, but does not do what it seems to. Forecasts come last. */
export function findSurprises(subjects: readonly ContainerView[]): readonly Mistake[] {
  const find = (...occasions: readonly Occasion[]): readonly Mistake[] =>
    rulesFor(...occasions).flatMap((rule) => subjects.flatMap((subject) => rule(subject) ?? []));
  // A pod that fails tells about its command itself.
  const present = subjects[0]?.isUnhealthy ? find('settings') : find('settings', 'running');
  return [...present, ...find('forecast').map((mistake) => ({ ...mistake, isForecast: true }))];
}

/** The keys of a ConfigMap or a Secret, as `Surroundings` gives them. The values of a Secret are never read. */
export function keysOf(
  kind: 'ConfigMap' | 'Secret',
  object: KubernetesObject,
): ReadonlyMap<string, string | undefined> {
  const { data, binaryData, stringData } = object as ConfigMap & Secret;
  const keys =
    knownKeys.get(object) ??
    new Map(
      Object.keys({ ...data, ...binaryData, ...stringData }).map((key) => [
        key,
        kind === 'ConfigMap' ? data?.[key] : undefined,
      ]),
    );
  knownKeys.set(object, keys);
  return keys;
}

const knownKeys = new WeakMap<KubernetesObject, ReadonlyMap<string, string | undefined>>();
