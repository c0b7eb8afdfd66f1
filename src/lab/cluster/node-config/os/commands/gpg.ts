import { decodeText, serverText } from '../../../../../base/index.ts';
import type { Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, unsupported } from '../../../../../linux/lib/index.ts';

const noKey = serverText(
  'hint: no key has arrived, so the keyring is empty. A simulated node needs none. Go on with the next step.',
);

/** `gpg --dearmor`, with which guides save the key of a package repository. */
export const gpg = (): Program =>
  defineCommand({
    summary: 'Convert a key from text to bytes',
    usage: '[FILE]',
    helpFlags: '-h',
    usageExitCode: 2,
    flags: {
      dearmors: flag.boolean('--dearmor --dearmour', 'Convert. A simulated node has no other action'),
      output: flag.text('-o --output FILE', 'Write to FILE'),
      questions: flag.noEffect('--yes, --batch, --no-tty', 'it asks nothing'),
    },
    async run(process, { dearmors, output }, [input]) {
      if (!dearmors) throw unsupported('an action other than --dearmor');
      const { files } = process.system;
      const text = input === undefined ? await process.readAllText() : decodeText(files.readFile(process.path(input)));
      const key = text === '' ? new Uint8Array() : dearmor(text);
      if (key === undefined) return process.complain('gpg: no valid OpenPGP data found.', 2);
      const path = output ?? (input === undefined ? '-' : `${input}.gpg`);
      if (path === '-') await process.write(1, key);
      else files.writeFile(process.path(path), key);
      return text === '' ? process.complain(noKey, 0) : 0;
    },
  });

/** RFC 4880, section 6.2. The checksum is not verified. */
function dearmor(text: string): Uint8Array | undefined {
  const lines = text.split('-----BEGIN PGP ')[1]?.split('-----END PGP ')[0]?.split(/\r?\n/) ?? [];
  try {
    const binary = atob(lines.filter((line) => /^[A-Za-z\d+/]+={0,2}$/.test(line)).join(''));
    return binary === '' ? undefined : Uint8Array.from(binary, (character) => character.charCodeAt(0));
  } catch {
    return undefined;
  }
}
