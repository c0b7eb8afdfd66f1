import type { FileSystem } from '../../../../linux/kernel/index.ts';
import { readContainerdConfig } from './containerd-config.ts';
import { NodeKernel } from './node-kernel.ts';

/** The state of a node's operating system. A boot reads it from the files. */
export class NodeOs {
  readonly kernel: NodeKernel;
  private readonly servesCri: boolean;

  constructor(nodeName: string, files: FileSystem) {
    this.kernel = new NodeKernel(nodeName, files);
    try {
      this.servesCri = readContainerdConfig(files).servesCri;
    } catch {
      this.servesCri = false;
    }
  }

  /** Why a client can't use the container runtime, in the words of Kubernetes' CRI client. */
  runtimeProblem(endpoint = 'unix:///var/run/containerd/containerd.sock'): string | undefined {
    if (this.servesCri) return undefined;
    return `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService`;
  }
}
