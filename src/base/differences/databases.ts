import { serverText } from '../server-text.ts';
import { note, would, type Table } from './difference.ts';

/** Found by a database server. All are notes, also where the original fails, because a stored database must start. */
export const databaseDifferences = {
  mysqlWithoutEntrypoint: () =>
    note(
      serverText(
        "On a real cluster this would fail as root, or with an empty data folder, unless the image's entrypoint starts the server. `command` replaces the entrypoint; `args` keeps it.",
      ),
    ),
  redisSocket: () =>
    would('unixsocket', serverText("also listen on a Unix socket, but the lab's Redis has only its TCP port")),
  redisFull: () =>
    note(
      serverText(
        "The lab's Redis is full. On a real cluster this would grow until it is OOMKilled: set maxmemory below the memory limit.",
      ),
    ),
  postgresMountAboveVolume: (volume: string, mount: string) =>
    note(
      serverText(
        'On a real cluster this would lose the data with the container: the image has a VOLUME of its own at {0}. Mount your volume there, not at {1}.',
        volume,
        mount,
      ),
    ),
  postgresUnversionedData: (folder: string, condition: string) =>
    note(
      serverText(
        'An earlier release of Drydock wrote {0}, so every tag opens it. On a real cluster this would fail {1}.',
        folder,
        condition,
      ),
    ),
  postgresUncheckedClients: () =>
    would(
      'postgres',
      serverText('admit or refuse clients by pg_hba.conf, which the lab ignores for the data of an earlier release'),
    ),
} satisfies Table;
