const unitSeconds = [
  ['y', 365 * 86_400],
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
] as const;

/** A time span in its largest unit, such as 23h. Kubernetes: duration.ShortHumanDuration. */
export function shortDuration(ms: number): string {
  const seconds = Math.trunc(ms / 1000);
  if (seconds < -1) return '<invalid>';
  const [unit, length] = unitSeconds.find(([, each]) => seconds >= each) ?? ['s', 1];
  return `${Math.max(0, Math.trunc(seconds / length))}${unit}`;
}
