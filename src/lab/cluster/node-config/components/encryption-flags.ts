import { messageOf, serverText } from '../../../../base/index.ts';
import { type Encryption, noEncryption, registryPrefix } from '../../../../control-plane/apiserver/index.ts';
import { prefixRangeEnd } from '../../../../control-plane/etcd/index.ts';
import { readYaml } from '../../../../formats/index.ts';
import { log, readText, type Run, wrapped } from './run.ts';

const flag = 'encryption-provider-config';

/** The encryption at rest that the flags ask for. */
export async function readEncryption(run: Run): Promise<Encryption | undefined> {
  const { spec, planes } = run.cluster;
  const path = run.flags.get(flag);
  // Other API servers on an outer etcd would lack the keys.
  if (spec.encryption !== undefined || planes.members === undefined) {
    if (path)
      await log(run, 'W', serverText('--{0} has no effect: in this lab, only the flag of drydock up sets it', flag));
    return undefined;
  }
  const encryption = path ? await load(run, path) : undefined;
  // It only warns, and etcd may have no quorum to answer with.
  warnOfUnreadable(run, encryption ?? noEncryption).catch(() => undefined);
  return encryption;
}

async function load(run: Run, path: string): Promise<Encryption> {
  const file = `encryption provider configuration file ${JSON.stringify(path)}: `;
  try {
    const text = wrapped(`error while loading file: error reading ${file}`, () => readText(run, path));
    return await run.cluster.keyring.add(wrapped(`error decoding ${file}`, () => readYaml(text)));
  } catch (error) {
    throw new Error(`error while parsing file: ${messageOf(error)}`);
  }
}

async function warnOfUnreadable(run: Run, encryption: Encryption): Promise<void> {
  const prefix = `${registryPrefix}secrets/`;
  const { items } = await run.cluster.planes.store.range({ key: prefix, rangeEnd: prefixRangeEnd(prefix) });
  for (const { key, value } of items) {
    try {
      if (encryption.needsIdentity(key, value.bytes())) throw new Error('it is plain, and the providers lack identity');
      encryption.decrypt(key, value.bytes());
    } catch (error) {
      return log(
        run,
        'W',
        serverText('a real cluster could not read {0} now: {1}. The lab still reads it', key, messageOf(error)),
      );
    }
  }
}
