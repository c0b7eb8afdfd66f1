import { encodeText, placeholderRefusalText } from '../../base/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { acceptConnections, reportStartFailure } from '../../linux/lib/index.ts';
import { refuseMongoRequest } from './mongo-error.ts';
import { pause } from './pause.ts';
import { startLikeOriginal } from './placeholder-checks.ts';
import { flag, serve, text, warnOfUnreadFlags } from './web-app.ts';

/** `placeholder-server NAME PORT`: opens the port, so that Services and probes work, and tells clients what it is. */
export const placeholderServer: Program = async (process) => {
  const [, name = '', usualPort = ''] = process.args;
  const port = flag(process, 'port') ?? usualPort;
  const notice = placeholderRefusalText(name, port);
  process.post(1, `${notice}\n`);
  let address: string | undefined;
  try {
    address = await startLikeOriginal(process, name);
  } catch (error) {
    return reportStartFailure(process, error);
  }
  if (port === '80') {
    const result = serve(process, 80, () => text(`${notice}\nHostname: ${process.system.hostname}\n`), {
      stopsCleanly: true,
    });
    return result === 'resident' ? process.exited : result;
  }
  warnOfUnreadFlags(process);
  const isMysql = usualPort === '3306';
  // MySQL's clients show an error packet: its length, its number, 255, and the code 1235 (not supported).
  const head = isMysql ? [notice.length + 3, 0, 0, 0, 255, 1235 & 255, 1235 >> 8] : [];
  acceptConnections(process, { port: Number(port), address }, async (connection) =>
    name === 'mongo'
      ? refuseMongoRequest(connection, notice)
      : connection.write(Uint8Array.from([...head, ...encodeText(notice)])),
  );
  pause(process);
  return process.exited;
};
