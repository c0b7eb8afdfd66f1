/** A container can't be created from its spec. The message is upstream's, for CreateContainerConfigError. */
export class ContainerConfigError extends Error {}
