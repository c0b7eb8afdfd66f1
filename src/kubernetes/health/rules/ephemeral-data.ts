import {
  type Container,
  controllerOf,
  type Deployment,
  type KubernetesObject,
  type Pod,
  type PodSpec,
} from '../../api/index.ts';
import { openManifest } from '../fixes.ts';
import { message } from '../message.ts';
import { dataBesideVolume } from '../mistakes/databases.ts';
import { setupsOf } from '../mistakes/find-mistakes.ts';
import { imageNameOf } from '../mistakes/known-images.ts';
import { specPath } from '../pod-source.ts';
import { quote } from '../proofs.ts';
import type { Reason } from '../reason.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import { explanationOf, surroundingsOf } from './pod-mistake.ts';

type Kind = 'Pod' | 'Deployment' | 'StatefulSet';

/** Where the official images of databases keep their data. Redis is not among them, because it is often a cache. */
const dataFolders: ReadonlyMap<string, string> = new Map([
  ['postgres', '/var/lib/postgresql/data'],
  ['mysql', '/var/lib/mysql'],
  ['mariadb', '/var/lib/mysql'],
  ['mongo', '/data/db'],
]);

/** False if `dataAdvice` has nothing to say. It is cheap enough for each change of each pod. */
export function mayLoseData(object: KubernetesObject, kind: Kind): boolean {
  const spec = writtenSpecOf(object, kind);
  return spec?.volumes !== undefined && spec.containers.some(isDatabaseServer);
}

/** True if the container runs the server of a well-known database. */
export const isDatabaseServer = (container: Container): boolean => dataFolderOf(container) !== undefined;

/** A database whose data folder is on no lasting volume. For a controller's pods, it is said once, of the controller. */
export function dataAdvice(workload: KubernetesObject, kind: Kind, view: HealthView): Reason | undefined {
  const data = findData(workload, kind);
  if (data === undefined) return besideVolumeAdvice(workload, kind, view);
  const object = refOf(workload, kind);
  return {
    id: 'data-ephemeral',
    health: 'none',
    advice: 'forecast',
    object,
    sentence: message('The database in {0} loses its data when its pod is deleted or replaced.', data.container),
    more: message('An emptyDir lasts only as long as its pod. A PersistentVolumeClaim keeps the data.'),
    short: message('data is not kept'),
    proof: quote(message('Its data folder'), `${data.folder} → ${data.volume} (emptyDir)`),
    fixes: [openManifest(object)],
  };
}

function besideVolumeAdvice(workload: KubernetesObject, kind: Kind, view: HealthView): Reason | undefined {
  if (!writtenSpecOf(workload, kind)?.containers.some(isDatabaseServer)) return undefined;
  const [object, path] = [refOf(workload, kind), specPath(kind)];
  for (const setup of setupsOf(workload, path, surroundingsOf(workload, view))) {
    const folder = dataFolderOf(setup.container);
    const mistake = folder === undefined ? undefined : dataBesideVolume(setup, folder);
    if (mistake !== undefined)
      return { ...explanationOf(mistake, object, path), health: 'none', advice: 'forecast', object };
  }
  return undefined;
}

function writtenSpecOf(object: KubernetesObject, kind: Kind): PodSpec | undefined {
  if (kind === 'Pod' && (controllerOf(object) ?? object.metadata.deletionTimestamp) !== undefined) return undefined;
  return kind === 'Pod' ? (object as Pod).spec : (object as Deployment).spec.template.spec;
}

function findData(object: KubernetesObject, kind: Kind) {
  const spec = writtenSpecOf(object, kind);
  if (spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined) !== true) return undefined;
  for (const container of spec.containers) {
    const folder = dataFolderOf(container);
    if (folder === undefined) continue;
    const [mount] = (container.volumeMounts ?? [])
      .filter(({ mountPath }) => `${folder}/`.startsWith(`${mountPath.replace(/\/$/, '')}/`))
      .sort((a, b) => b.mountPath.length - a.mountPath.length);
    const volume = spec.volumes.find(({ name }) => name === mount?.name);
    // Whoever puts a database into memory knows that it does not last.
    if (volume?.emptyDir !== undefined && volume.emptyDir.medium !== 'Memory')
      return { container: container.name, folder, volume: volume.name };
  }
  return undefined;
}

/** Undefined if the container is no database server, or if its data may be elsewhere. */
function dataFolderOf(container: Container): string | undefined {
  const { image = '', command, args = [], env = [] } = container;
  const name = imageNameOf(container);
  const isServer = command === undefined && /^(-|postgres$|mysqld$|mariadbd$|mongod$)/.test(args[0] ?? '-');
  if (!isServer || args.some((arg) => /^(-D|--datadir|--dbpath)|data_directory/.test(arg))) return undefined;
  const moved = name === 'postgres' ? env.findLast((variable) => variable.name === 'PGDATA') : undefined;
  if (moved === undefined && name === 'postgres' && !/:(?:[89]|1[0-7])\b|@/.test(image)) return '/var/lib/postgresql';
  return moved === undefined ? dataFolders.get(name) : moved.value;
}
