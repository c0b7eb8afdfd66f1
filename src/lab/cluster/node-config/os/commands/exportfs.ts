import { serverText } from '../../../../../base/index.ts';
import type { Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, printLines, unsupported } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import { readExports } from '../nfs-exports.ts';

/** Linux: nfs-utils, exportfs. */
export const exportfs = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: 'List the folders that the NFS server shares, or read /etc/exports again',
    helpFlags: '-h',
    flags: {
      reads: flag.boolean('-a -r', 'Share what /etc/exports lists'),
      isVerbose: flag.boolean('-v -s', 'Show the options, or each folder that is read'),
    },
    async run(process, { reads, isVerbose }, operands) {
      const { nfsServer } = node.os;
      if (operands.length > 0) throw unsupported('a folder that is not in /etc/exports');
      if (nfsServer.config === undefined) {
        const fix = node.os.units().has('nfs-server') ? 'systemctl start nfs-server' : 'apt install nfs-kernel-server';
        return process.complain(serverText('exportfs: no NFS server runs on this node. Type: {0}', fix));
      }
      if (!reads) {
        for (const { path, client, options } of nfsServer.config)
          await process.print(
            `${path.padEnd(14)}\t${client === '*' ? '<world>' : client}${isVerbose ? `(${options.join()})` : ''}\n`,
          );
        return 0;
      }

      const { exports, errors, notes } = readExports(node.files);
      nfsServer.config = exports;
      if (isVerbose)
        await printLines(
          process,
          exports.map(({ client, path }) => `exporting ${client}:${path}`),
        );
      for (const line of [...errors, ...notes]) await process.complain(line);
      return errors.length > 0 ? 1 : 0;
    },
  });
