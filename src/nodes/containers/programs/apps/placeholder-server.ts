import { encodeText } from '../../../../base/index.ts';
import type { Program } from '../../process/process.ts';
import { acceptConnections } from '../connections.ts';
import { pause } from './pause.ts';
import { serve, text } from './web-app.ts';

/** `placeholder-server NAME PORT`: opens the port, so that Services and probes work, and tells clients what it is. */
export const placeholderServer: Program = (process) => {
  const [, name, port] = process.args;
  const notice = `This is a placeholder: the lab does not have ${name}. It opens port ${port}, but it stores nothing. The databases postgres and redis work here.`;
  process.post(1, `${notice}\n`);
  if (port === '80')
    return serve(process, 80, () => text(`${notice}\nHostname: ${process.system.hostname}\n`), { stopsCleanly: true });
  const isMysql = port === '3306';
  // Courses show this failure on purpose.
  const hasPassword = [...process.environment].some(
    ([key, value]) => /^(?:MYSQL|MARIADB)_\w*(?:ROOT|EMPTY)_PASSWORD/.test(key) && value !== '',
  );
  if (isMysql && !hasPassword)
    return process.complain(
      '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n    You need to specify one of MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD and MYSQL_RANDOM_ROOT_PASSWORD',
    );
  // MySQL's clients show an error packet: its length, its number, 255, and the code 1235 (not supported).
  const head = isMysql ? [notice.length + 3, 0, 0, 0, 255, 1235 & 255, 1235 >> 8] : [];
  acceptConnections(process, { port: Number(port) }, async (connection) =>
    connection.write(Uint8Array.from([...head, ...encodeText(notice)])),
  );
  return pause(process);
};
