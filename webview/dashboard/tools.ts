import { durationMs } from '../../src/editor/dashboard/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { select } from './controls.ts';
import { spanText } from './drawing.ts';

const tabs = ['board', 'query', 'alerts'] as const;
export type Tab = (typeof tabs)[number];

/** The stretch of time that is shown, and how often it is read again. As in a dashboard's JSON. */
export interface Times {
  readonly from: string;
  readonly to: string;
  readonly refresh: string;
}

const spans = ['5m', '15m', '1h', '6h', '24h', '7d'];
const periods = ['5s', '30s', '1m', '5m'];

/** The three tabs. `badge` stands in that of the alerts. */
export function tabList(chosen: Tab, badge: HTMLElement, choose: (tab: Tab) => void): HTMLElement {
  const names = { board: translate('Dashboard'), query: translate('Query'), alerts: translate('Alerts') };
  const buttons = tabs.map((tab, index) => {
    const onkeydown = (event: Event) => {
      const by = { ArrowLeft: tabs.length - 1, ArrowRight: 1 }[(event as KeyboardEvent).key];
      const next = by === undefined ? undefined : buttons[(index + by) % tabs.length];
      next?.focus();
      next?.click();
    };
    const state = { 'aria-selected': String(tab === chosen), tabindex: tab === chosen ? '0' : '-1' };
    const attributes = { role: 'tab', 'data-key': tab, ...state, onclick: () => choose(tab), onkeydown };
    return element('button', attributes, names[tab], tab === 'alerts' ? badge : '');
  }) as readonly HTMLElement[];
  return element('div', { role: 'tablist' }, ...buttons);
}

/** The lists for the time range and the refresh. They also have the dashboard's own values. */
export function timeControls(times: Times, choose: (times: Partial<Times>) => void): readonly HTMLElement[] {
  const { from, to, refresh } = times;
  const ranges = new Set([...spans.map((span) => `now-${span}|now`), `${from}|${to}`]);
  const rangeText = (range: string) => {
    const span = /^now-(\w+)\|now$/.exec(range)?.[1];
    return span === undefined ? range.replace('|', ' – ') : translate('Last {0}', spanText(durationMs(span) ?? 0));
  };
  const periodText = (period: string) =>
    durationMs(period) === undefined ? translate('Paused') : translate('Every {0}', spanText(durationMs(period) ?? 0));
  return [
    select(
      translate('Time range'),
      [...ranges].map((range) => [range, rangeText(range)]),
      `${from}|${to}`,
      (range) => {
        const [start = '', end = ''] = range.split('|');
        choose({ from: start, to: end });
      },
    ),
    select(
      translate('Refresh'),
      [...new Set(['', ...periods, refresh])].map((period) => [period, periodText(period)]),
      refresh,
      (period) => choose({ refresh: period }),
    ),
  ];
}
