import { encodeText } from '../base/index.ts';
import {
  findInImage,
  folderName,
  type OriginalImage,
  type Process,
  type System,
  unlessFileError,
} from '../linux/kernel/index.ts';
import { distributionOf, readSetting, zoneInFile } from '../linux/lib/index.ts';
import { recordOf } from './apt-apk-yum/package-records.ts';
import { lacksDebianCommand } from './debian-base.ts';
import { findOriginalCommand } from './original-commands.ts';

/** Recognises the original by variables and files, because an image that is built on it inherits those. */
export const originalImage: OriginalImage = {
  hasTimeZones,
  lacksCommand: (system, path) => lacksDebianCommand(system, path),
  hasPackage,
  findCommand: (system, path) => findOriginalCommand(system, path),
  hasBashAsSh: (process) =>
    findInImage(process.system.spec.imageRoot, '/etc/redhat-release') !== undefined || isBasedOn(process, ['MYSQL']),
  repairsShebang: (realPath) => realPath.includes('/node_modules/'), // npm does so for a package's commands
  provideFiles: provideZoneFiles,
};

function isBasedOn(process: Process, products: readonly string[]): boolean {
  return products.some((name) => process.variable(`${name}_VERSION`));
}

function hasTimeZones(process: Process): boolean {
  return (
    isBasedOn(process, ['PYTHON', 'NGINX', 'PG', 'REDIS']) || /^(?:debian|centos)$/.test(distributionOf(process).id)
  );
}

function hasPackage(system: System, name: string): boolean {
  const isOfAgnhost = /^(?:netcat-openbsd|iproute2)$/.test(name) && system.tryFind('/agnhost') !== undefined;
  return isOfAgnhost || system.tryFind(recordOf(name)) !== undefined;
}

/** All zones would bloat each image. */
function provideZoneFiles(process: Process, paths: readonly string[]): void {
  const { files } = process.system;
  for (const path of paths.map((each) => process.path(each))) {
    const id = /^\/usr\/share\/zoneinfo\/(.+)/.exec(path)?.[1];
    if (id === undefined || readSetting(process, path) !== undefined || !hasTimeZones(process)) continue;
    if (id !== 'UTC' && id !== 'GMT' && zoneInFile(process, path) === undefined) continue;
    unlessFileError(() =>
      files.asRoot(() => {
        files.makeFolders(folderName(path));
        files.writeFile(path, encodeText(`${id}\n`));
      }),
    );
  }
}
