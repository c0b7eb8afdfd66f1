import { encodeText, messageOf, openPortsFile } from '../../base/index.ts';
import type { ComputerPorts } from '../../platform/index.ts';
import type { HostOptions } from './host-options.ts';

/**
 * Keeps a list of the open ports in the lab's folder, for windows and other labs. Call it once the folder is locked.
 * Returns a function that resolves when the list is written.
 */
export function listOpenPorts(ports: ComputerPorts, { world, log, register }: HostOptions): () => Promise<void> {
  const { disk } = world;
  let written: string | undefined;
  let writing = Promise.resolve();
  let registered: Promise<void> | undefined;
  const logError = (error: unknown): void => log(messageOf(error));
  const write = async (): Promise<void> => {
    const text = ports.openPorts.join('\n');
    if (text === written) return;
    if (text !== '') await (registered ??= register?.().catch(logError));
    await (text === '' ? disk.remove(openPortsFile) : disk.writeAtomic(openPortsFile, encodeText(text)));
    written = text;
  };
  const flush = (): Promise<void> => (writing = writing.then(write).catch(logError));

  ports.onDidChange(() => void flush());
  void flush(); // a killed lab has left its list
  return flush;
}
