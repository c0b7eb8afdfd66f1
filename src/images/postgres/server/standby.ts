// A server that should be a standby would be an empty database here. These checks tell the learner so.
import { decodeText, serverText } from '../../../base/index.ts';
import { type Process, unlessFileError } from '../../../linux/kernel/index.ts';

const noReplication = serverText("the lab's PostgreSQL has no replication");
const settingsBytesMax = 64 * 1024;
const standbySetting =
  /^[ \t]{0,80}(?:--|-c)?(hot[_-]standby(?=[ \t=']{1,80}(?:on|true|yes|1)\b)|primary[_-]conninfo(?=[ \t=']{1,80}\w))/im;

/** Why the server must not start: a file in its data folder makes it a standby. */
export function standbyRefusal({ system }: Process, data: string): string | undefined {
  const file = ['standby.signal', 'recovery.conf'].find((name) => system.files.find(`${data}/${name}`) !== undefined);
  return file && `FATAL:  "${data}/${file}" asks for a standby, but ${noReplication}`;
}

/** The warning for a standby's setting, on the command line or in a file. A primary may have such settings too. */
export function standbyWarning(process: Process, data: string): string | undefined {
  const { files } = process.system;
  const named = process.args.map((arg) => /^(?:--|-c)?config[_-]file=(.+)/.exec(arg)?.[1]).findLast(Boolean);
  const texts = [process.path(named ?? `${data}/postgresql.conf`), `${data}/postgresql.auto.conf`].map(
    (path) => unlessFileError(() => decodeText(files.readFile(path).subarray(0, settingsBytesMax))) ?? '',
  );
  const setting = standbySetting.exec([...process.args, ...texts].join('\n'))?.[1];
  return (
    setting &&
    `WARNING:  "${setting}" has no effect: ${noReplication}. This server is not a standby, and gets no data from a primary`
  );
}
