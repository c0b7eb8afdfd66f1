import fs from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { createTarParser } from '../../../../src/base/index.ts';
import type { Entry } from './random-tree.ts';

/** Each path of a tree, with its type, mode, time and content. */
export type Snapshot = ReadonlyMap<string, string>;

/** Creates a folder with these entries. */
export function writeTree(folder: string, entries: readonly Entry[]): void {
  fs.mkdirSync(folder);
  for (const { path, kind, data, target } of entries) {
    const at = `${folder}/${path}`;
    if (kind === 'folder') fs.mkdirSync(at);
    else if (kind === 'file') fs.writeFileSync(at, data);
    else if (kind === 'link') fs.symlinkSync(target, at);
    else fs.linkSync(`${folder}/${target}`, at);
  }
  for (const { path, kind, mode, modifiedMs } of entries) {
    if (kind === 'file' || kind === 'folder') fs.chmodSync(`${folder}/${path}`, mode);
    fs.lutimesSync(`${folder}/${path}`, modifiedMs / 1000, modifiedMs / 1000);
  }
}

/** Describes all that is in a folder, and empties it. */
export function takeTree(root: string): Snapshot {
  const found: (readonly [string, fs.Stats])[] = [];
  const visit = (folder: string): void => {
    for (const name of fs.readdirSync(folder)) {
      const path = `${folder}/${name}`;
      const stats = fs.lstatSync(path);
      found.push([path, stats]);
      if (!stats.isDirectory()) continue;
      if ((stats.mode & 0o700) !== 0o700) fs.chmodSync(path, 0o700);
      visit(path);
    }
  };
  visit(root);
  const snapshot = new Map<string, string>();
  for (const [path, stats] of found.reverse()) {
    snapshot.set(path.slice(root.length + 1).replace(/\b(tmp\.)\w{6,}/, '$1X'), describeEntry(path, stats));
    (stats.isDirectory() ? fs.rmdirSync : fs.unlinkSync)(path);
  }
  return snapshot;
}

function describeEntry(path: string, stats: fs.Stats): string {
  if (stats.isSymbolicLink()) return `-> ${fs.readlinkSync(path)}`;
  const mode = (stats.mode & 0o777).toString(8);
  if (stats.isDirectory()) return `folder ${mode}`;
  if ((stats.mode & 0o400) === 0) fs.chmodSync(path, 0o600);
  return `${mode} ${describeTime(stats.mtimeMs)} ${describeContent(fs.readFileSync(path))}`;
}

/** The trees and the command lines name only earlier times. */
const describeTime = (ms: number): string => (ms > Date.UTC(2024, 0) ? 'now' : new Date(ms).toISOString().slice(0, 19));

/** Two right archives need not have the same bytes, so this tells what they hold. */
function describeContent(data: Buffer): string {
  try {
    if (data[0] === 0x1f && data[1] === 0x8b) return `gzip ${describeContent(gunzipSync(data))}`;
    if (data.length % 512 === 0 && data.length >= 1024) return `tar ${describeArchive(data)}`;
  } catch {
    // A damaged archive is compared byte by byte.
  }
  return data.toString('latin1');
}

/** A hard link counts as a copy, which is how the lab stores it. */
function describeArchive(data: Buffer): string {
  const members = [...createTarParser().write(data)];
  const described = members.map((member) => {
    const original = members.find(({ name }) => member.flag === '1' && name === member.target);
    const { flag, mode, modifiedMs, target, parts } = original ?? member;
    const content = flag === '0' ? `${describeTime(modifiedMs)} ${Buffer.concat(parts).toString('latin1')}` : target;
    return `${member.name} ${flag} ${mode.toString(8)} ${content}`;
  });
  return described.join(' | ');
}
