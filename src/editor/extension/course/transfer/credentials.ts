/** Recognizes the files that let their holder log in somewhere. No archive has them. */

/** Where other programs keep logins, and the shell its history with the passwords that were typed. */
const credentialPath =
  /(?:^|\/)(?:\.(?:ssh|kube|docker|aws|azure|gnupg|netrc|git-credentials|npmrc|pypirc|pgpass|vault-token|\w+_history|kubeconfig[^/]*)|\.config\/(?:gh|git\/credentials|gcloud|argocd|helm\/registry))$/;

/** Example: `-----BEGIN RSA PRIVATE KEY-----`. A manifest that has a key indents it. */
const privateKey = /^-----BEGIN [A-Z ]*PRIVATE KEY/m;
/** A kubeconfig's list of contexts, in YAML or JSON. */
const kubeconfig = /^contexts:|^kind: Config\s*$|"kind":\s*"Config"/m;
/** Example: `token: abc`. */
const loginField = /\b(?:client-key-data|token|password)"?:[ \t]*"?[^\s"]/;
/** Docker's `config.json` with a registry. Example: `{"auths": {"example.com": …`. */
const registryLogin = /"auths"\s*:\s*\{\s*"/;
/** Git's settings: those of the user, of a repository, which may be bare, and of its submodules and work trees. */
const gitSettingsPath =
  /(?:^|\/)\.git(?:config|modules)[^/]*$|(?:\.git\/(?:(?:modules|worktrees)\/.+\/)?|\.config\/git\/)config(?:\.worktree)?$/;
/** Examples: `token = abc`, `extraHeader = Authorization: Bearer abc`. */
const gitLoginField = /authorization:|^[ \t]*(?:\w*(?:token|pass|password)[ \t]*=|extraheader[ \t]*=.*token)/im;
/** The group is `kim:token` in `https://kim:token@example.com/app.git`. */
const userInfo = /https?:\/\/([^\s/]+)@/gi;
/** A token can stand in place of the user's name. Unlike a name, it is long, and has digits or capitals. */
const tokenAsUser = /^(?=.*[\dA-Z])[\w.=+-]{20,}$/;

/** Keys and kubeconfigs are far smaller. */
const textBytesMax = 256 * 1024;

/** True for a file or a folder that holds credentials, whatever its content. */
export const isCredentialPath = (name: string): boolean => credentialPath.test(name);

/** True for a private key, and for a tool's settings that have a login. */
export function holdsCredentials(name: string, content: Buffer): boolean {
  if (content.length > textBytesMax || content.includes(0)) return false;
  const text = content.toString();
  if (gitSettingsPath.test(name)) return hasGitLogin(text);
  const isSettings = name.endsWith('helm/repositories.yaml') || kubeconfig.test(text);
  return (
    privateKey.test(text) || (isSettings && loginField.test(text)) || (text.startsWith('{') && registryLogin.test(text))
  );
}

/** A user's name alone, as in `https://kim@bitbucket.org/kim/app.git`, is no login. */
function hasGitLogin(settings: string): boolean {
  const users = Array.from(settings.matchAll(userInfo), ([, user = '']) => user);
  return gitLoginField.test(settings) || users.some((user) => user.includes(':') || tokenAsUser.test(user));
}
