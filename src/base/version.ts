/** The version of Drydock, as in package.json. Kubelets report it as the version of their container runtime. */
export const drydockVersion = '0.10.0';
