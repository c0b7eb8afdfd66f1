import { once } from 'node:events';
import * as vscode from 'vscode';
import { hasReason } from '../../../../kubernetes/api/index.ts';
import { type Disposable, messageOf } from '../../../../base/index.ts';
import type { ClusterState } from '../../../protocol/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { createBackoff } from '../connection/backoff.ts';
import type { ClusterSession } from '../connection/session.ts';
import type { ClusterChange } from '../lab/cluster-lifecycle.ts';
import { t } from '../../ui/l10n.ts';
import { confirmWrite } from './confirm.ts';
import type { UserPlaces } from '../../../../project/clusters/computer/index.ts';
import { createLogin } from './login.ts';
import { connectOther, type OtherSessionOptions } from './other-session.ts';

/** A context of the user's kubeconfig, and perhaps the only namespace to show of it. */
export type Choice = Pick<OtherSessionOptions, 'context' | 'namespace'>;

/**
 * One try to use another cluster: starting, then running. While the server does not answer, it is lost, and tried again
 * by itself. It is stopped if it never answered, or if the login fails: only the user can mend that.
 */
export interface Connection extends Disposable {
  readonly choice: Choice;
  readonly state: ClusterState;
  /** Why it is lost or stopped, and what the user can do. */
  readonly message: string | undefined;
  readonly session: ClusterSession | undefined;
  /** The first session. Rejects with `message`, or with CancellationError after dispose. */
  readonly first: Promise<ClusterSession>;
}

export interface ConnectionOptions {
  readonly places: UserPlaces;
  log(line: string): void;
  onPluginText(text: string): void;
  onPluginPrompt(text: string): void;
  /** Not called for the first state, and not after dispose. */
  onChange(change: ClusterChange): void;
}

/** After trouble with a watch, the server is asked at most so often if it still answers. */
const checkMs = 5000;

/** Starts to connect. */
export function openConnection(choice: Choice, options: ConnectionOptions): Connection {
  const { places, log, onPluginText, onPluginPrompt } = options;
  const ended = new AbortController();
  const login = createLogin(choice.context, {
    ...places,
    onPluginText,
    onPluginPrompt,
    clock: realClock,
    signal: ended.signal,
  });
  const backoff = createBackoff(1000, 30_000, 60_000);
  let now: ClusterChange & { readonly session?: ClusterSession } = { state: 'starting' };
  let sinceMs = 0;
  let checkedAtMs = Number.NEGATIVE_INFINITY;
  let timer: Disposable | undefined;

  const enter = (next: typeof now) => {
    now.session?.dispose();
    now = next;
    sinceMs = realClock.elapsedMs();
    if (!ended.signal.aborted) options.onChange(next);
  };
  const connect = async (): Promise<ClusterSession> => {
    const session: ClusterSession = await connectOther({
      ...choice,
      login,
      async confirm(what) {
        const checkChosen = () => {
          if (now.session !== session)
            throw new Error(t('{0} is no longer connected. Nothing was sent.', choice.context));
        };
        checkChosen();
        await confirmWrite(choice.context, session.credentials.server, what);
        checkChosen();
      },
      onTrouble(line) {
        log(line);
        check(session);
      },
    });
    enter({ state: 'running', session });
    if (!ended.signal.aborted) return session;
    enter({ state: 'stopped' });
    throw new vscode.CancellationError();
  };
  /** One request tells a resource that fails from a cluster that is gone. Then all watches end, instead of retrying. */
  const check = (session: ClusterSession) => {
    if (realClock.elapsedMs() - checkedAtMs < checkMs) return;
    checkedAtMs = realClock.elapsedMs();
    // After any other answer the server is there, and the watch that has failed tries again by itself.
    session.transport.get('/api').catch((error: unknown) => {
      if (now.session === session && hasReason(error, 'Unauthorized', 'ServiceUnavailable')) lose(error);
    });
  };
  const lose = (error: unknown) => {
    if (ended.signal.aborted) return;
    const message = explain(choice.context, error);
    if (hasReason(error, 'Unauthorized')) return enter({ state: 'stopped', message });
    const ranMs = now.state === 'running' ? realClock.elapsedMs() - sinceMs : 0;
    timer = realClock.schedule(backoff.next(ranMs), () => void connect().catch(lose));
    if (now.state !== 'lost') enter({ state: 'lost', message });
  };
  // A server that is silent would keep the caller waiting long after the user has chosen another cluster.
  const cancelled = once(ended.signal, 'abort').then(() => Promise.reject(new vscode.CancellationError()));
  const first = Promise.race([connect(), cancelled]).catch((error: unknown) => {
    if (ended.signal.aborted) throw new vscode.CancellationError();
    enter({ state: 'stopped', message: explain(choice.context, error) });
    throw new Error(now.message);
  });
  return {
    choice,
    first,
    get state() {
      return now.state;
    },
    get message() {
      return now.message;
    },
    get session() {
      return now.session;
    },
    dispose() {
      ended.abort();
      timer?.dispose();
      enter({ state: 'stopped' });
    },
  };
}

function explain(name: string, error: unknown): string {
  const why = messageOf(error).replace(/\s+/g, ' ').replace(/^EOF$/, t('The connection was closed.'));
  return hasReason(error, 'Unauthorized', 'Forbidden')
    ? t('The login to {0} has failed or expired. Log in as you do for kubectl, then try again. ({1})', name, why)
    : t('{0} does not answer. Check your network, and that the cluster runs. ({1})', name, why);
}
