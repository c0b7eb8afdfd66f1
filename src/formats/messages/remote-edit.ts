/**
 * `nano` on a node and the window of its terminal talk in escape sequences, so that works through any chain of `ssh`
 * and `sudo`. Only the program touches the file. The window sends nothing but what the user has saved in its tab.
 * `vi` reports its unsaved text in the same way, and gets no answer.
 */
import { decodeBase64, encodeBase64, encodeText } from '../../base/index.ts';

/** The largest file that can be edited. */
export const remoteEditBytesMax = 1024 * 1024;

/**
 * The program says `hello` with a title, and after `ready` it says `open` with the content. It answers each `save` with
 * `saved`, which holds the error if there was one. Either side may say `close`.
 * `part` and `draft` are those of `encodeDraft`. `begin` comes before the first draft of each `vi`.
 */
export interface RemoteEditMessage {
  readonly type: 'hello' | 'ready' | 'open' | 'save' | 'saved' | 'close' | 'begin' | 'part' | 'draft';
  readonly body: Uint8Array;
}

/** An operating system command (OSC) with a private number. Other terminals ignore it. */
const introducer = '\x1b]7717;';
const wholeMessage = /\x1b\]7717;(hello|ready|open|saved?|close|begin|part|draft);([A-Za-z\d+/=]*)\x07/g;

/** A message as it is written to the terminal. It has no newline, so a shell that gets it runs nothing. */
export function encodeRemoteEdit(type: RemoteEditMessage['type'], body: Uint8Array | string = ''): string {
  return `${introducer}${type};${encodeBase64(typeof body === 'string' ? encodeText(body) : body)}\x07`;
}

/** The unsaved text of an editor. The name is empty if the text has no file yet. */
export interface Draft {
  readonly name: string;
  readonly content: Uint8Array;
}

/** vi's longest text, in the widest encoding. */
export const draftBytesMax = 2 * 1024 * 1024;
/** Any terminal may get a draft. GNU screen ignores 768 characters of an unknown sequence, and shows the rest. */
const partBytesMax = 510;

/** The content in `part`s, and then `draft` with the name. It replaces the last draft. An empty one withdraws it. */
export function encodeDraft(name: string, content: Uint8Array): string {
  let messages = '';
  for (let at = 0; at < content.length; at += partBytesMax)
    messages += encodeRemoteEdit('part', content.subarray(at, at + partBytesMax));
  return messages + encodeRemoteEdit('draft', encodeText(name).subarray(-partBytesMax));
}

/** Separates the messages in a terminal's stream from its other text. */
export class RemoteEditDecoder {
  /** The start of a message whose end has not arrived. */
  private held = '';

  push(chunk: string): { readonly text: string; readonly messages: readonly RemoteEditMessage[] } {
    const messages: RemoteEditMessage[] = [];
    const text = (this.held + chunk).replace(wholeMessage, (_, type: RemoteEditMessage['type'], base64: string) => {
      const body = decodeBase64(base64);
      if (body !== undefined && body.length <= remoteEditBytesMax) messages.push({ type, body });
      return '';
    });
    const tail = text.slice(Math.max(0, text.lastIndexOf('\x1b')));
    const isUnfinished =
      introducer.startsWith(tail) || (tail.startsWith(introducer) && !/[^A-Za-z\d+/=;]/.test(tail.slice(2)));
    this.held = isUnfinished && tail.length <= 2 * remoteEditBytesMax ? tail : '';
    return { text: text.slice(0, text.length - this.held.length), messages };
  }
}
