/** The flags that say how to reach a chart repository. */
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
};

/** What to do if there is no repository yet. */
export const addHint: string = 'Add a repository with: helm repo add NAME URL';

/** A repository with what the flags say. The rest is as in `saved`. */
export function repositoryOfFlags(
  { files }: Machine,
  flags: FlagValues<typeof accessFlags>,
  url: string,
  saved: Repository = repositoryAt(url),
): Repository {
  const pathOf = (file: string) => file && files.resolve(file);
  return {
    ...saved,
    ...(flags.username !== '' && { username: flags.username, password: flags.password }),
    caFile: pathOf(flags['ca-file']) || saved.caFile,
    certFile: pathOf(flags['cert-file']) || saved.certFile,
    keyFile: pathOf(flags['key-file']) || saved.keyFile,
    insecure_skip_tls_verify: flags['insecure-skip-tls-verify'] || saved.insecure_skip_tls_verify,
    pass_credentials_all: flags['pass-credentials'] || saved.pass_credentials_all,
  };
}
