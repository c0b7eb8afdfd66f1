import type { JSX } from 'preact';

const disc = 'M8 0a8 8 0 1 0 0 16A8 8 0 0 0 8 0';
const icons = {
  right: { shape: disc, sign: 'M4.5 8.3l2.4 2.4 4.6-5' },
  wrong: { shape: disc, sign: 'M5.2 5.2l5.6 5.6m0-5.6l-5.6 5.6' },
  warning: { shape: 'M7 1q1-1.4 2 0l6.8 12.5q.6 1.5-1 1.5H1.2q-1.6 0-1-1.5z', sign: 'M8 5.2v4M8 12.2v.1' },
  info: { shape: disc, sign: 'M8 7.5v4.3M8 4.4v.1' },
} as const;

/** Shows a status by shape as well as by colour. The caller adds words for screen readers. */
export const StatusIcon = ({ status }: { readonly status: keyof typeof icons }): JSX.Element => (
  <svg class={`status-icon ${status}`} viewBox="0 0 16 16" aria-hidden="true">
    <path d={icons[status].shape} />
    <path class="sign" d={icons[status].sign} />
  </svg>
);
