// The last file operation that a crashed container was refused, and the setting behind that.
import { type Message, message } from '../../base/index.ts';
import type { PersistentVolume, RefusedOperation } from '../../kubernetes/api/index.ts';
import type { ContainerView } from '../container/container-view.ts';
import { isTolerated, networkError } from '../error-lines.ts';
import {
  baseName,
  isProjected,
  isWithin,
  pathInError,
  type Mount,
  mountAt,
  mountedFiles,
  octalMode,
} from '../mistakes/mounted-files.ts';
import { userOf } from '../mistakes/writes.ts';
import { type Failure, mentions } from './failure.ts';

/** Examples: `EACCES: permission denied`, `Read-only file system`, `Operation not permitted`. */
const refusalError = /permission denied|read-only|not permitted|\bE(ACCES|ROFS|PERM)\b/i;

/** Examples: `TypeError: a is not a function`, `Cannot find module 'express'`. */
const codeError = /\b(Syntax|Type|Reference|Name|Key|Attribute|Import|ModuleNotFound)Error\b|Cannot find module/;

/** What the user writes for a setting. */
const settingNames = {
  pod: { root: 'readOnlyRootFilesystem: true', mount: 'readOnly: true', user: 'runAsUser', drop: 'capabilities.drop' },
  run: { root: '--read-only', mount: ':ro', user: '--user', drop: '--cap-drop' },
  compose: { root: 'read_only: true', mount: ':ro', user: 'user', drop: 'cap_drop' },
} as const;

/** The refused operation, and then the settings that have refused it. */
export function refusalFacts(subject: ContainerView, failure: Failure): readonly Message[] {
  const { refusal } = subject.access;
  if (refusal === undefined || subject.phase !== 'crashed' || !bears(subject, refusal, failure)) return [];
  const settings = refusal.readOnly ? readOnlyFacts(subject, refusal) : rightsFacts(subject, refusal);
  return [
    message('The last file operation that was refused: {0}', `${refusal.operation} ${refusal.path}`),
    ...settings,
  ];
}

/** Many programs try a file and go on without it. So a refusal is left out where the crash is about something else. */
function bears(subject: ContainerView, { operation, path, readOnly }: RefusedOperation, failure: Failure): boolean {
  const { told = [], text, isOpen } = failure;
  const namesFile = (line: string): boolean => mentions({ ...failure, text: line }, baseName(path));
  if (text.split('\n').some((line) => refusalError.test(line) && namesFile(line)))
    // A reason about this very path has named the mode or the read-only setting, but knows no owners.
    return !told.includes(path) || (readOnly === undefined && operation !== 'execute');
  // Behind a folder without x, Node.js takes a module for missing.
  if (operation === 'lookup' && text.includes(path)) return true;
  if (!isOpen) return false;

  const { lastWords = '', tail = '' } = subject.log() ?? {};
  if (refusalError.test(lastWords)) return true;
  const blamed = pathInError(subject, lastWords);
  const isAboutOtherFile = blamed?.startsWith('/') && !isWithin(blamed, path) && !isWithin(path, blamed);
  const doesWithout = tail.split('\n').some((line) => namesFile(line) && isTolerated(line));
  return !(isAboutOtherFile || doesWithout || networkError.test(lastWords) || codeError.test(lastWords));
}

function readOnlyFacts(subject: ContainerView, { readOnly, file }: RefusedOperation): readonly Message[] {
  const names = settingNames[subject.starter];
  if (readOnly === 'root') return [message('With {0}, it can write only to volumes.', names.root)];
  const mount = mountAt(subject, file.path);
  if (mount === undefined) return [];
  const { spec, target, volume } = mount;
  if (isProjected(mount))
    return [message('The volume {0} at {1} is always read-only, because Kubernetes fills it.', spec.name, target)];
  return spec.readOnly || volume?.persistentVolumeClaim?.readOnly
    ? [message('The mount at {0} has {1}.', target, names.mount)]
    : [];
}

function rightsFacts(subject: ContainerView, refusal: RefusedOperation): readonly Message[] {
  const { operation, file } = refusal;
  const mount = mountAt(subject, file.path);
  const ofFile = message(
    '{0} belongs to user {1} and group {2}, and has the mode {3}.',
    file.path,
    file.uid,
    file.gid,
    octalMode(file.mode),
  );
  const ofVolume = mount && subject.starter === 'pod' ? volumeFacts(subject, mount, refusal) : [];
  // No user may execute a file that lacks the permission.
  return operation === 'execute' ? [ofFile, ...ofVolume] : [userFact(subject, refusal), ofFile, ...ofVolume];
}

function userFact(subject: ContainerView, { operation, uid, isOtherUser }: RefusedOperation): Message {
  const names = settingNames[subject.starter];
  if (isOtherUser) return message('The program has switched to user {0} by itself.', uid);
  if (uid === 0) {
    const capability = operation === 'chown' ? 'CHOWN' : operation === 'chmod' ? 'FOWNER' : 'DAC_OVERRIDE';
    return message('It runs as root, but {0} has taken the capability {1} from it.', names.drop, capability);
  }
  return userOf(subject) !== undefined || subject.hasDockerUser
    ? message('It runs as user {0}, which {1} sets.', uid, names.user)
    : message('It runs as user {0}, which the image’s {1} sets.', uid, 'USER');
}

function volumeFacts(subject: ContainerView, mount: Mount, { operation, file }: RefusedOperation): readonly Message[] {
  const { spec, volume } = mount;
  const facts: Message[] = [];
  if (isProjected(mount)) {
    // The kubelet keeps such a file in a hidden folder, and links to it.
    const known = mountedFiles(subject).find(
      (each) => each.mount === mount && baseName(each.path) === baseName(file.path),
    );
    facts.push(message('The volume {0} sets that mode with {1}.', spec.name, known?.modeField.at(-1) ?? 'defaultMode'));
  }
  if (operation === 'execute' || operation === 'chown' || operation === 'chmod') return facts;
  const source = persistentVolumeOf(subject, mount)?.spec ?? volume;
  const unowned = (['hostPath', 'nfs'] as const).find((type) => source?.[type] !== undefined);
  if (unowned !== undefined) facts.push(message('{0} has no effect on a volume of the type {1}.', 'fsGroup', unowned));
  else if (subject.pod.securityContext?.fsGroup === undefined)
    facts.push(
      message('The pod has no {0}, which would give its group access to the volume {1}.', 'fsGroup', spec.name),
    );
  return facts;
}

function persistentVolumeOf({ cluster }: ContainerView, { spec }: Mount): PersistentVolume | undefined {
  if (cluster === undefined) return undefined;
  const { pod, view } = cluster;
  const claimName = pod.spec.volumes?.find(({ name }) => name === spec.name)?.persistentVolumeClaim?.claimName;
  const claim =
    claimName === undefined ? undefined : view.get('PersistentVolumeClaim', pod.metadata.namespace, claimName);
  return claim && view.get('PersistentVolume', undefined, claim.spec.volumeName ?? '');
}
