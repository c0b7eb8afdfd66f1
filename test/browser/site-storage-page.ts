/* The script of the page in site-storage.test.ts. It uses the product's own disk and lock on the tab's files. */
import { appendFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { codeOf, encodeText } from '../../src/base/index.ts';
import { openBindAttributes } from '../../src/lab/docker-engine/files/bind-attributes.ts';
import { createBindVolume } from '../../src/lab/docker-engine/files/bind-volume.ts';
import { FileSystem } from '../../src/linux/kernel/index.ts';
import { flush, onStorageState, openTabStorage } from '../../src/platform/browser/storage/tab-storage.ts';
import { createRealDisk } from '../../src/platform/real/disk.ts';
import { lockHolder } from '../../src/platform/real/lock.ts';
import { openMachineFolder } from '../../src/platform/real/machine-folder.ts';
import { openDirectFolder } from '../../src/platform/real/systems/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';

declare const XMLHttpRequest: new () => { open(method: string, url: string, isAsync: false): void; send(): void };

const folder = '/home/lab';
const disk = createRealDisk(folder);
const states: string[] = [];
onStorageState((state) => states.push(state));
const outcomeOf = (work: Promise<unknown>) => work.then(() => 'ok', codeOf);

const tab = {
  open: (takeOver: boolean, handOverMs = 60_000) =>
    openTabStorage({
      roots: ['/home'],
      takeOver,
      handOverMs,
      beforeHandOver: async () => writeFileSync(`${folder}/last-words`, ''),
    }),
  states: () => states,
  holder: () => lockHolder(folder),
  lock: () => outcomeOf(disk.lock()),
  list: () => disk.list(''),
  listAsMounts: async () => [openDirectFolder(folder).list(''), (await openMachineFolder(folder)).folder.list('')],
  /** Works in a bind mount as a container does. Returns what the user and the container then see. */
  async useBindMount() {
    const attributes = await openBindAttributes({ world: createSimulatedWorld(1), log() {} });
    const files = new FileSystem(createBindVolume(await openMachineFolder('/home/work/data'), attributes));
    const { node, volume } = files.hold('/new', 'append', 0o400);
    files.changeOwner('/new', 999, 999);
    files.rename('/new', '/log');
    files.writeFile('/log', encodeText('root '));
    files.changeMode('/log', 0o600);
    appendFileSync('/home/work/data/log', 'user ');
    if (node.kind === 'file') volume.append(node, encodeText('container'), 0);
    files.makeLink('/log', '/link');
    const { mode } = statSync('/home/work/data/log');
    return [readFileSync('/home/work/data/log', 'utf8'), mode & 0o777, files.get('/link').node.uid];
  },
  read: async (name: string) => new TextDecoder().decode(await disk.read(name)),
  remove: (name: string) => outcomeOf(disk.remove(name).then(flush)),
  /** The bytes are random, because the browser compresses. */
  write(name: string, sizeBytes: number) {
    const bytes = new Uint8Array(sizeBytes).map(() => Math.random() * 256);
    return outcomeOf(disk.writeAtomic(name, bytes));
  },
  async appendLines(count: number) {
    const file = await disk.openAppend('wal');
    for (let line = 0; line < count; line++) {
      await file.append(Buffer.from(`${line}\n`));
      await file.sync();
    }
  },
  /** Blocks the tab until the server answers, and writes before any message can arrive. */
  hangThenWrite() {
    const request = new XMLHttpRequest();
    request.open('GET', '/hang', false);
    request.send();
    writeFileSync(`${folder}/too-late`, '');
    return outcomeOf(flush());
  },
};

/** What the page offers to the test. */
export type StorageTab = typeof tab;

Object.assign(globalThis, { tab });
