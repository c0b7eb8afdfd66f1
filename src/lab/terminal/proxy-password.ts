/** Keeps the password of VS Code's `http.proxy` off the screen. The learner's own variables stay as they are. */

/** The setting's value, and how the shell shows it. `proxyVariables` of the extension sets the marker. */
const real = process.env['DRYDOCK_PROXY_SOURCE'] === 'setting' ? (process.env['https_proxy'] ?? '') : '';
const masked = real.replace(/^((?:\w+:\/\/)?[^:]*:)(?!\/\/).+@/s, '$1xxxxx@');

/** The value that the shell gets for a variable of the computer. */
export function maskProxyPassword(value: string): string {
  return value === real ? masked : value;
}

/** The shell's variables for the code that connects to the proxy. */
export function withProxyPassword(variables: Iterable<readonly [string, string | undefined]>): Record<string, string> {
  return Object.fromEntries(
    [...variables].map(([name, value = '']) => [name, value === masked && /_proxy$/i.test(name) ? real : value]),
  );
}
