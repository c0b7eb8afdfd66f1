/** The flags that say how to reach a chart repository. */
import { message, type Message } from '../../../base/index.ts';
import { flag, type FlagValues, type Machine } from '../../shared/index.ts';
import { type Repository, repositoryAt } from '../repository/saved-repositories.ts';

/** The lab's registry ignores them: it takes any login, and has its own certificates. */
export const accessFlags = {
  'ca-file': flag.text("the authority that has signed a repository's certificate"),
  'cert-file': flag.text('your certificate for a repository'),
  'insecure-skip-tls-verify': flag.boolean("do not check a repository's certificate"),
  'key-file': flag.text('the key of --cert-file'),
  'pass-credentials': flag.boolean('send the password also to other servers that a repository names'),
  password: flag.text('your password for a repository'),
  username: flag.text('your name for a repository'),
  ...flag.readBy({ repositoryOfFlags }),
};

/** What to do if there is no repository yet. */
export const addHint: Message = message('Add a repository with: helm repo add NAME URL');

/** A repository with what the flags say. The rest is as in `saved`. */
function repositoryOfFlags(
  {
    username,
    password,
    'ca-file': caFile,
    'cert-file': certFile,
    'key-file': keyFile,
    'insecure-skip-tls-verify': insecureSkipTlsVerify,
    'pass-credentials': passCredentials,
  }: FlagValues<typeof accessFlags>,
  { files }: Machine,
  url: string,
  saved: Repository = repositoryAt(url),
): Repository {
  const pathOf = (file: string) => file && files.resolve(file);
  return {
    ...saved,
    ...(username !== '' && { username, password }),
    caFile: pathOf(caFile) || saved.caFile,
    certFile: pathOf(certFile) || saved.certFile,
    keyFile: pathOf(keyFile) || saved.keyFile,
    insecure_skip_tls_verify: insecureSkipTlsVerify || saved.insecure_skip_tls_verify,
    pass_credentials_all: passCredentials || saved.pass_credentials_all,
  };
}
