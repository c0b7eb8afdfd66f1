/** What a node uses without any pod, for its kernel, kubelet and runtime. The lab's nodes have none, so it is pretended. */
export const systemUse = { cores: 0.05, memoryBytes: 256 * 1024 ** 2 } as const;
