/** On a pod, as "true": its containers may use the commands, flags and settings that their original images lack. */
export const lenientAnnotation = 'lab.drydock.dev/lenient';
