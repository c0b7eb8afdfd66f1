import { type ByteDuplex, type Disposable, encodeText, messageOf, toDisposable } from '../../../base/index.ts';
import { unknownFolder, withFolders } from '../../../kubernetes/api/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { httpGet } from '../probes/http-get.ts';
import { decodePod, manifestsMax, parseManifest, toStaticPod } from './decode-manifest.ts';
import type { FilePod } from './file-pods.ts';

interface ManifestUrl {
  readonly url: string;
  readonly headers?: readonly { readonly name: string; readonly value: string }[];
  readonly nodeName: string;
  readonly clock: Clock;
  /** Connects from the node, in the simulated network. */
  readonly connect: (host: string, port: number) => Promise<ByteDuplex>;
  /** Not called after a failure: the pods of the last answer go on. */
  readonly onPods: (pods: readonly FilePod[]) => void;
  readonly log: (line: string) => void;
}

/** Kubernetes: httpCheckFrequency, and the timeout of its client. */
const periodMs = 20_000;
const timeoutMs = 10_000;

/** Reads a Pod or a PodList from staticPodURL, now and every 20 s. Kubernetes: kubelet/config/http.go. */
export function watchManifestUrl(source: ManifestUrl): Disposable {
  const stopped = new AbortController();
  void poll(source, stopped.signal);
  return toDisposable(() => stopped.abort());
}

async function poll(source: ManifestUrl, signal: AbortSignal): Promise<void> {
  let lastFailure: string | undefined;
  while (!signal.aborted) {
    try {
      const body = await download(source);
      if (signal.aborted) return;
      source.onPods(body.length === 0 ? [] : decodePods(body, source));
      if (body.length === 0) throw new Error(`zero-length data received from ${source.url}`);
      if (lastFailure !== undefined) source.log('"Successfully read pods from URL"');
      lastFailure = undefined;
    } catch (error) {
      const failure = `"Failed to read pods from URL" err=${JSON.stringify(messageOf(error))}`;
      if (failure !== lastFailure && !signal.aborted) source.log(failure);
      lastFailure = failure;
    }
    await source.clock.sleep(periodMs, signal);
  }
}

/** Nobody knows who wrote what a server answers, so such a pod is never trusted. */
function decodePods(body: Uint8Array, { url, nodeName }: ManifestUrl): readonly FilePod[] {
  const object = parseManifest(body);
  const items = object['kind'] === 'PodList' ? (object['items'] ?? []) : [object];
  if (!Array.isArray(items) || items.length > manifestsMax)
    throw new Error(`invalid pods list: items must be a list of at most ${manifestsMax} pods`);
  return items.map((item: object) => {
    const pod = toStaticPod(decodePod({ apiVersion: 'v1', kind: 'Pod', ...item }), nodeName, 'http', url);
    return { file: url, pod: withFolders(pod, [unknownFolder]) };
  });
}

async function download({ url, headers = [], connect, clock }: ManifestUrl): Promise<Uint8Array> {
  const { hostname: host, port, pathname } = new URL(url);
  const connection = await connect(host, Number(port || 80));
  const timer = clock.schedule(timeoutMs, () => connection.reader.cancel());
  const answer = await httpGet(connection, { host, port: Number(port || 80), path: pathname, headers }).finally(() =>
    timer.dispose(),
  );
  if (answer.statusCode !== 200) throw new Error(`${url}: ${answer.statusCode}`);
  return encodeText(answer.body);
}
