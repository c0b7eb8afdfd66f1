/** Kubernetes' objects have a few dozen levels at most. A deeper value could overflow the stack. */
export const yamlDepthMax = 1000;
