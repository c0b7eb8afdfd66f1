/* Text from a server, a file or a program is shown as text. It must not act where it is shown. */

/**
 * For notifications. A link can run a command of VS Code or hide its address, and an image is fetched
 * without a click. The words and the address stay readable.
 */
export const withoutLinks = (text: string): string => text.replaceAll('](', '] (');

/** For Markdown, which also has links and images by reference: `[name]: address`. */
export const withoutMarkdownLinks = (text: string): string => withoutLinks(text).replaceAll(']:', '] :');

/** For one line in a terminal. A control character could move the cursor, or begin an escape sequence. */
export const withoutControls = (text: string): string => text.replace(/\p{Cc}/gu, ' ');

/** Removes the escape sequences that set colours. */
export const withoutColours = (text: string): string => text.replace(/\x1b\[[\d;]*m/g, '');

/**
 * For one line of a log among others. Colours and tabs pass. Sequences that move the cursor or choose a character set
 * are dropped, and every other control character is shown as its symbol, such as ␛.
 */
export function withOnlyColours(line: string): string {
  return line.replace(/\r$|(\x1b\[[\d;]*m|\t)|\x1b\[[0-?]*[ -/]*[@-~]|\x1b\(B|(\p{Cc})/gu, (_, kept = '', control) =>
    control === undefined ? kept : String.fromCharCode(control < ' ' ? 0x2400 + control.charCodeAt(0) : 0xfffd),
  );
}
