import { release } from 'node:os';
import * as vscode from 'vscode';
import type { ObjectRef, Pod, Service } from '../../../../kubernetes/api/index.ts';
import { type Disposable, isPortClosed, portProblemMessage, say } from '../../../../base/index.ts';
import { checkComputerPort } from '../../../../platform/real/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { askText } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { tell } from '../../ui/short-notices.ts';
import { createBrowserUrls } from './browser-url.ts';
import { pickPod, podsBehind } from './pick-pod.ts';
import { type PortForward, startPortForward } from './port-forward.ts';
import { openLabPage } from '../../ui/open-lab-page.ts';

/** All running port-forwards. */
export interface Forwards extends Disposable {
  /** Starts a port-forward. Asks the user for the pod and ports if they are not clear. */
  start(session: ClusterSession, ref: ObjectRef): Promise<void>;
  /** Lists the port-forwards. The user opens one in a browser, or stops it. */
  stop(): Promise<void>;
  /** Opens a host and port of the computer on which the cluster runs, also from a remote window. */
  openInBrowser(address: string): Promise<void>;
  /** Opens the port-forward of this name in a browser. Starts it first, unless it is running. */
  openShared(
    name: string,
    start: (onError: (message: string) => void) => Promise<PortForward>,
    addressOf?: (host: string) => string,
  ): Promise<void>;
  /** Stops all port-forwards. Call it when the cluster has stopped. */
  stopAll(): void;
}

interface Running {
  readonly name?: string;
  readonly title: string;
  readonly forward: PortForward;
}

/** Creates the manager of port-forwards. Errors of connections go to the log. */
export function createForwards(log: vscode.LogOutputChannel): Forwards {
  const running = new Set<Running>();
  const urls = createBrowserUrls({ isRemote: vscode.env.remoteName !== undefined, platform, release: release() });
  let status: vscode.StatusBarItem | undefined;
  /** Shows in the status bar what is forwarded. A click there lists the port-forwards. */
  const show = () => {
    const [first] = running;
    void vscode.commands.executeCommand('setContext', 'drydock.hasForwards', first !== undefined);
    if (first === undefined) {
      status?.dispose();
      status = undefined;
      return;
    }
    status ??= vscode.window.createStatusBarItem('drydock.forwards', vscode.StatusBarAlignment.Left);
    status.name = t('Port-forward');
    status.text = `$(plug) ${running.size === 1 ? first.title : t('{0} port-forwards', running.size)}`;
    status.tooltip = [...running].map(({ title }) => title).join('\n');
    status.command = 'drydock.stopPortForward';
    status.show();
  };
  const end = (one: Running) => {
    one.forward.dispose();
    running.delete(one);
    show();
  };
  const stopAll = () => {
    for (const one of [...running]) end(one);
    urls.dispose();
  };
  const openInBrowser = async (address: string) => {
    await openLabPage(await urls.urlOf(address));
  };
  return {
    openInBrowser,
    async openShared(name, start, addressOf = (host) => host) {
      let forward = [...running].find((one) => one.name === name)?.forward;
      if (forward === undefined) {
        forward = await start((message) => log.warn(`port-forward to ${name}: ${message}`));
        running.add({ name, title: `127.0.0.1:${forward.localPort} → ${name}`, forward });
        show();
      }
      await openInBrowser(addressOf(`127.0.0.1:${forward.localPort}`));
    },
    async start(session, ref) {
      const first = await pickPod(session, ref);
      if (first === undefined) return;
      const podPort = await pickPort(session, ref, first);
      if (podPort === undefined) return;
      const wanted = await askText({
        title: t('Port-forward {0}', ref.name),
        prompt: t('Local port (0: any free one)'),
        value: String(podPort < 1024 ? podPort + 8000 : podPort),
        validateInput: (text) => (isPort(text, 0) ? undefined : t('A number from 0 to 65535')),
      });
      if (wanted === undefined) return;
      const problem = Number(wanted) === 0 ? undefined : await checkComputerPort(Number(wanted));
      if (problem !== undefined && isPortClosed(problem)) throw new Error(say(portProblemMessage(problem), t));
      if (problem !== undefined) void showWarning(say(portProblemMessage(problem), t));
      let pod = first.metadata;
      const forward = await startPortForward({
        transport: session.transport,
        podPort,
        localPort: Number(wanted),
        podOf: () => pod,
        onError(message) {
          log.warn(`port-forward to ${pod.name}:${podPort}: ${message}`);
          if (ref.kind === 'Pod') return;
          // If the pod was replaced, the next connection goes to the new one.
          podsBehind(session, ref).then(
            ([newest]) => (pod = newest?.metadata ?? pod),
            () => undefined, // the next connection fails too, and asks again
          );
        },
      });
      running.add({ title: `127.0.0.1:${forward.localPort} → ${ref.kind} ${ref.name}:${podPort}`, forward });
      show();
    },
    async stop() {
      if (running.size === 0) return tell(t('No port-forward is running.'));
      const picked = await vscode.window.showQuickPick(
        [...running].flatMap((one) => [
          {
            label: t('Open in Browser'),
            description: one.title,
            run: () => openInBrowser(`127.0.0.1:${one.forward.localPort}`),
          },
          { label: t('Stop'), description: one.title, run: () => end(one) },
        ]),
        { placeHolder: t('Port-forward') },
      );
      await picked?.run();
    },
    stopAll,
    dispose: stopAll,
  };
}

/** Finds the port in the pod. If there are several, the user picks or types one. only: a Service's port. */
export async function pickPort(
  session: ClusterSession,
  ref: ObjectRef,
  pod: Pod,
  only?: string | number,
): Promise<number | undefined> {
  const ports =
    ref.kind === 'Service' ? servicePorts((await session.get(ref)) as Service, pod, only) : containerPorts(pod);
  if (ports.length === 1) return ports[0];
  const picked =
    ports.length > 1
      ? await vscode.window.showQuickPick(ports.map(String), { placeHolder: t('Port of {0}', ref.name) })
      : await askText({
          title: t('Port-forward {0}', ref.name),
          prompt: t('Port in the pod'),
          validateInput: (text) => (isPort(text, 1) ? undefined : t('A number from 1 to 65535')),
        });
  return picked === undefined ? undefined : Number(picked);
}

const isPort = (text: string, min: number) => /^\d{1,5}$/.test(text) && Number(text) >= min && Number(text) <= 65_535;
const portsOf = ({ spec }: Pod) => spec.containers.flatMap(({ ports }) => ports ?? []);
const containerPorts = (pod: Pod): readonly number[] => [...new Set(portsOf(pod).map((port) => port.containerPort))];

function servicePorts(service: Service, pod: Pod, only: string | number | undefined): readonly number[] {
  const named = new Map(portsOf(pod).map(({ name = '', containerPort }) => [name, containerPort]));
  return (service.spec?.ports ?? []).flatMap((port) => {
    if (only !== undefined && only !== port.port && only !== port.name) return [];
    const target = port.targetPort ?? port.port;
    const number = typeof target === 'number' ? target : named.get(target);
    return number === undefined ? [] : [number];
  });
}
