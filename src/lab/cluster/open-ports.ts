import { encodeText, messageOf, openPortsFile } from '../../base/index.ts';
import type { Sockets, World } from '../../platform/index.ts';

/** Sockets that keep a list of their ports in the lab's folder. */
export interface ListedSockets extends Sockets {
  /** Resolves when the list is written. */
  flush(): Promise<void>;
}

/**
 * All labs share the computer's ports, so a window has to know which lab holds one. Ports that the system picks are
 * left out. Call it once the folder is locked.
 */
export function listOpenPorts({ sockets, disk }: World, log: (line: string) => void): ListedSockets {
  const ports = new Set<number>();
  let written: string | undefined;
  let writing = Promise.resolve();
  const write = async (): Promise<void> => {
    const text = [...ports].join('\n');
    if (text === written) return;
    await (text === '' ? disk.remove(openPortsFile) : disk.writeAtomic(openPortsFile, encodeText(text)));
    written = text;
  };
  const flush = (): Promise<void> => (writing = writing.then(write).catch((error: unknown) => log(messageOf(error))));

  void flush(); // a killed lab has left its list
  return {
    flush,
    connect: (port) => sockets.connect(port),
    async listen(port, onConnection) {
      const listener = await sockets.listen(port, onConnection);
      if (port === 0) return listener;
      ports.add(port);
      void flush();
      return {
        port,
        dispose() {
          listener.dispose();
          ports.delete(port);
          void flush();
        },
      };
    },
  };
}
