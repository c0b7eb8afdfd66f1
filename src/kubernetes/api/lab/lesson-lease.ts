/** The label of a Lease in kube-system that a lesson holds while it is open in the user's lab. */
export const lessonLeaseLabel: string = 'lab.drydock.dev/open-lesson';

/** The annotations of such a Lease. They say where the lesson works outside its own namespace. */
export const lessonLeaseKeys = {
  /** Label selectors, separated by semicolons. */
  namespaces: 'lab.drydock.dev/namespaces',
  /** "true" or "false". */
  usesDocker: 'lab.drydock.dev/uses-docker',
} as const;
