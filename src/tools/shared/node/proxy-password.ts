/** Keeps the password of VS Code's `http.proxy` off the screen. The learner's own variables stay as they are. */

/** The setting's value, and how the shell shows it. `proxyVariables` of the extension sets the marker. */
const real = process.env['DRYDOCK_PROXY_SOURCE'] === 'setting' ? (process.env['https_proxy'] ?? '') : '';
const masked = real.replace(/^((?:\w+:\/\/)?[^:]*:)(?!\/\/).+@/s, '$1xxxxx@');

/** The value that the shell gets for a variable of the computer. */
export function maskProxyPassword(value: string): string {
  return value === real ? masked : value;
}

/** The variables for a tool, which may print any of them. It is a view, because Windows ignores the case of names. */
export const maskedEnvironment: NodeJS.ProcessEnv =
  real === masked
    ? process.env
    : new Proxy(process.env, { get: (variables, name) => maskProxyPassword(Reflect.get(variables, name)) });

/** A proxy's address for the code that connects to it. */
export function unmaskProxyPassword(value: string): string {
  return value === masked ? real : value;
}

/** The shell's variables for the code that connects to the proxy. */
export function withProxyPassword(variables: Iterable<readonly [string, string | undefined]>): Record<string, string> {
  return Object.fromEntries(
    [...variables].map(([name, value = '']) => [name, /_proxy$/i.test(name) ? unmaskProxyPassword(value) : value]),
  );
}
