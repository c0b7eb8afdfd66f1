import { randomBytes } from 'node:crypto';
import { createServer, type Socket } from 'node:net';
import { type Disposable, messageOf } from '../../../../base/index.ts';
import { system } from '../../../../platform/real/systems/index.ts';
import { openForEditing } from './edit-file.ts';

/** Opens the files that `kubectl edit` wants to edit. The requests come from kubectl-editor.ts. */
export interface EditRequests extends Disposable {
  /** The path of this window's socket. It is short, because macOS allows at most 103 bytes. */
  readonly socket: string;
}

/** Starts to listen. A request ends when the file's last tab is closed. */
export function createEditRequests(log: (line: string) => void): EditRequests {
  const name = `drydock-${randomBytes(8).toString('hex')}`;
  const socket = system.socketPath(name);
  const waiting = new Set<Socket>();
  const open = async (file: string, connection: Socket) => {
    waiting.add(connection);
    await openForEditing(file, true).finally(() => waiting.delete(connection));
    connection.end();
  };
  const server = createServer((connection) => {
    let line = '';
    connection.setEncoding('utf8');
    connection.on('error', () => undefined); // kubectl has ended
    connection.on('data', (text: string) => {
      line += text;
      if (!line.endsWith('\n')) return;
      open(line.trimEnd(), connection).catch((error: unknown) => {
        log(`kubectl edit: ${messageOf(error)}`);
        connection.end();
      });
    });
  });
  server.on('error', (error) => log(`kubectl edit: ${error.message}`));
  server.listen(socket);
  return {
    socket,
    dispose() {
      server.close();
      for (const connection of waiting) connection.destroy();
    },
  };
}
