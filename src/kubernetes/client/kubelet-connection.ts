import type { ByteDuplex, ByteReader, ByteWriter } from '../../base/index.ts';

/** What the API server requests from a kubelet: logs, streams and usage of pods. Kubernetes: the kubelet's HTTPS server. */
export interface KubeletConnection {
  /** Reads a container's log as text. Rejects with StatusError; with 400 and upstream's text if no log exists yet. */
  readLog(pod: PodName, container: string, options: LogOptions): Promise<ByteReader>;
  /** Runs a command in a running container. Resolves with its exit code. Rejects with StatusError if it can't start. */
  exec(pod: PodName, container: string, command: readonly string[], streams: ProcessStreams): Promise<ExitResult>;
  /** Connects to the container's main process until it ends; without stdinOnce, until stdin ends. */
  attach(pod: PodName, container: string, streams: ProcessStreams): Promise<ExitResult>;
  /** Connects to a port on the pod's own loopback. Rejects if nothing listens there. */
  portForward(pod: PodName, port: number): Promise<ByteDuplex>;
  /** What the running containers of a pod use. Kubernetes: /metrics/resource. */
  usage(pod: PodName): readonly ContainerUsage[];
  /** The text of /metrics, or of `resource`, `cadvisor` or `probes` below it. Undefined for other paths. */
  metrics(path: string): string | undefined;
}

export interface ContainerUsage {
  readonly name: string;
  /** How many processors were busy on average in the last `windowMs`. */
  readonly cores: number;
  readonly windowMs: number;
  readonly memoryBytes: number;
}

export interface PodName {
  readonly namespace: string;
  readonly name: string;
  readonly uid?: string;
}

export interface LogOptions {
  readonly follow?: boolean;
  readonly previous?: boolean;
  readonly timestamps?: boolean;
  readonly tailLines?: number;
  readonly sinceSeconds?: number;
  /** RFC 3339. */
  readonly sinceTime?: string;
  readonly limitBytes?: number;
}

/** The standard streams of a process in a container. With tty there is no stderr. */
export interface ProcessStreams {
  readonly stdin?: ByteReader;
  readonly stdout?: ByteWriter;
  readonly stderr?: ByteWriter;
  readonly tty: boolean;
  /** A lesson's check runs the command, so its traffic is not recorded. */
  readonly isCheck?: boolean | undefined;
  /** Registers a listener for changes of the terminal size. */
  readonly onResize?: (listener: (size: TerminalSize) => void) => void;
}

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

export interface ExitResult {
  readonly exitCode: number;
}

/** Finds the kubelet of a node. */
export interface KubeletConnector {
  /** Returns undefined if no kubelet runs on this node. */
  connect(nodeName: string): KubeletConnection | undefined;
  /** Connects to a node itself, by its name or IP. That needs no kubelet. Throws StatusError if it is off or unknown. */
  connectShell?(host: string): (request: ShellRequest) => Promise<ExitResult>;
}

/** A shell session on a node. */
export interface ShellRequest {
  /** Empty: the shell reads its commands from stdin. */
  readonly commandLine: string;
  /** Throws if the user may not go on to this node with ssh or scp. Default: all nodes are allowed. */
  readonly authorize?: (node: string) => void;
  /** The language of the banner, and of the hints of the node's tools. */
  readonly language: string | undefined;
  readonly streams: ProcessStreams;
  /** Aborts when the client has gone. */
  readonly signal: AbortSignal;
}

/** Opens connections into the cluster network, for the pods/services proxy, port-forward to a Service and webhooks. */
export interface ClusterDialer {
  /** Rejects with an error like SocketError (code ECONNREFUSED or EHOSTUNREACH) if it can't connect. */
  dial(ip: string, port: number): Promise<ByteDuplex>;
  /** True for an address of MetalLB's pools. It is in the cluster's network, although outside of its fixed ranges. */
  isInPool?(ip: string): boolean;
}
