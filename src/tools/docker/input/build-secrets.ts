import { encodeBase64, encodeText, message, MessageError, ownValue } from '../../../base/index.ts';
import type { Docker } from '../docker-command.ts';

/** They travel in a header of the request. */
const secretBytesMax = 8 * 1024;

/** Reads the values of `build --secret`. Resolves with JSON that maps each id to its content in base64. */
export async function readBuildSecrets({ machine }: Docker, texts: readonly string[]): Promise<string> {
  const secrets = new Map<string, string>();
  let totalBytes = 0;
  for (const text of texts) {
    const fields = new Map(
      text.split(',').map((field) => {
        const [, key, value = ''] = /^(id|src|source|env|type(?==(?:file|env)$))=(.+)$/.exec(field) ?? [];
        if (key === undefined) throw new Error(`invalid field '${field}' in --secret`);
        return [key, value];
      }),
    );
    const id = fields.get('id') ?? '';
    if (!/^[!-~]+$/.test(id)) throw new Error('--secret needs an id, such as id=token');
    const source = fields.get('src') ?? fields.get('source');
    const isVariable = fields.get('type') === 'env' || (source === undefined && Object.hasOwn(machine.environment, id));
    const variable = fields.get('env') ?? (isVariable ? (source ?? id) : undefined);
    const bytes =
      variable === undefined
        ? await machine.files.read(source ?? id)
        : encodeText(ownValue(machine.environment, variable) ?? '');
    totalBytes += bytes.length;
    if (totalBytes > secretBytesMax)
      throw new MessageError(
        message('in this lab, the secrets of a build may have {0} KiB together', secretBytesMax / 1024),
      );
    secrets.set(id, encodeBase64(bytes));
  }
  return JSON.stringify(Object.fromEntries(secrets));
}
