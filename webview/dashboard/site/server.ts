import { fieldsOf, messageOf, textOf } from '../../../src/base/index.ts';
import type { Ask, KnownSource } from '../../../src/editor/dashboard/index.ts';
import { Requests } from '../requests.ts';

/** The pod that has served the page. */
export class Server {
  /** The relative URL of the site's root. */
  readonly root: string;
  private readonly requests = new Requests();

  constructor(root: string) {
    this.root = root;
  }

  /** Resolves with the body, or rejects with the server's message. If the session has ended, it opens the login. */
  async read(path: string, init?: RequestInit): Promise<string> {
    const response = await fetch(this.root + path, init);
    if (response.ok) return response.text();
    if (response.status === 401) location.reload();
    const { error, message } = fieldsOf(await response.json().catch(() => undefined));
    throw new Error(textOf(error ?? message) || `HTTP ${response.status}`);
  }

  /** Sends queries through the pod to a data source. */
  connect({ uid }: KnownSource): Ask {
    const headers = { 'X-CSRF-Token': document.querySelector<HTMLInputElement>('input[name=csrf]')?.value ?? '' };
    return (path, parameters) =>
      this.requests.make(async (id) => {
        const init = { method: 'POST', headers, body: new URLSearchParams(parameters) };
        const answer = await this.read(`api/datasources/proxy/uid/${uid}/api/v1/${path}`, init).then(
          (text) => ({ text }),
          (error) => ({ error: messageOf(error) }),
        );
        this.requests.receive({ type: 'answer', id, ...answer });
      });
  }
}
