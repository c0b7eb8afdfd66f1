import { formatDuration } from '../../../formats/index.ts';
import { apiVersionOf, formatMicroTime } from '../../../kubernetes/api/index.ts';
import type { FlowControl } from './flow-control.ts';
import type { FlowRequest } from './queue-set.ts';

type Row = readonly (string | number | boolean)[];

/** The priority levels as a table. Kubernetes: /debug/api_priority_and_fairness/dump_priority_levels. */
export function dumpPriorityLevels(flowControl: FlowControl): string {
  const header = [
    'PriorityLevelName',
    'ActiveQueues',
    'IsIdle',
    'IsQuiescing',
    'WaitingRequests',
    'ExecutingRequests',
    'DispatchedRequests',
    'RejectedRequests',
    'TimedoutRequests',
    'CancelledRequests',
  ];
  const levels = [...flowControl.levels.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  return table([
    header,
    ...levels.map(({ name, quiescing, queues }) => [
      name,
      queues.queues.filter(({ waiting }) => waiting.length > 0).length,
      queues.isIdle,
      quiescing,
      queues.waiting,
      queues.executing,
      queues.dispatchedTotal,
      queues.rejectedTotal,
      0,
      queues.cancelledTotal,
    ]),
  ]);
}

/** All queues as a table. Kubernetes: dump_queues. */
export function dumpQueues(flowControl: FlowControl): string {
  const rows: Row[] = [
    [
      'PriorityLevelName',
      'Index',
      'PendingRequests',
      'ExecutingRequests',
      'SeatsInUse',
      'NextDispatchR',
      'InitialSeatsSum',
      'MaxSeatsSum',
      'TotalWorkSum',
    ],
  ];
  for (const { name, queues } of flowControl.levels.values()) {
    queues.queues.forEach(({ waiting, executing, seatsInUse, nextDispatch, seatsWaiting, workWaiting }, index) => {
      const initialSeats = waiting.reduce((sum, { estimate }) => sum + estimate.initialSeats, 0);
      rows.push([
        name,
        index,
        waiting.length,
        executing,
        seatsInUse,
        seatSeconds(nextDispatch),
        initialSeats,
        seatsWaiting,
        seatSeconds(workWaiting),
      ]);
    });
  }
  return table(rows);
}

/** All requests that wait or run. Kubernetes: dump_requests. */
export function dumpRequests(flowControl: FlowControl, withDetails: boolean): string {
  const rows: Row[] = [
    [
      'PriorityLevelName',
      'FlowSchemaName',
      'QueueIndex',
      'RequestIndexInQueue',
      'FlowDistingsher',
      'ArriveTime',
      'InitialSeats',
      'FinalSeats',
      'AdditionalLatency',
      'StartTime',
      ...(withDetails
        ? ['UserName', 'Verb', 'APIPath', 'Namespace', 'Name', 'APIVersion', 'Resource', 'SubResource']
        : []),
    ],
  ];
  for (const { name, queues } of flowControl.levels.values()) {
    const add = (queueIndex: number, index: number, request: FlowRequest) => {
      const { estimate, info } = request;
      rows.push([
        name,
        request.flowSchemaName,
        queueIndex,
        index,
        request.flowDistinguisher,
        date(flowControl, request.arrivedMs),
        estimate.initialSeats,
        estimate.finalSeats,
        formatDuration(estimate.additionalSeconds * 1000),
        date(flowControl, request.startedMs),
        ...(withDetails
          ? [
              request.userName,
              info.verb,
              info.urlPath ?? '',
              info.namespace,
              info.name,
              apiVersionOf(info),
              info.resource,
              info.subresource ?? '',
            ]
          : []),
      ]);
    };
    queues.queues.forEach((queue, queueIndex) => {
      queue.waiting.forEach((request, index) => add(queueIndex, index, request));
      for (const request of queues.requestsExecuting) if (request.queue === queue) add(queueIndex, -1, request);
    });
    for (const request of queues.requestsExecuting) if (request.queue === undefined) add(-1, -1, request);
  }
  return table(rows);
}

/** The date of a moment, or Go's zero time if the request has not started. */
function date(flowControl: FlowControl, elapsedMs: number): string {
  return elapsedMs === 0 ? '0001-01-01T00:00:00Z' : formatMicroTime(flowControl.dateOf(elapsedMs));
}

function seatSeconds(value: number): string {
  return `${value.toFixed(8)}ss`;
}

/** Aligns columns like Go's tabwriter: each is as wide as its widest cell plus a space, and at least 8. */
function table(rows: readonly Row[]): string {
  const cells = rows.map((row) => row.map((cell, index) => (index < row.length - 1 ? `${cell},` : String(cell))));
  const widths = (cells[0] ?? []).map((_, column) =>
    Math.max(8, ...cells.map((row) => (row[column]?.length ?? 0) + 1)),
  );
  return cells
    .map(
      (row) =>
        `${row.map((cell, index) => (index < row.length - 1 ? cell.padEnd(widths[index] ?? 0) : cell)).join('')}\n`,
    )
    .join('');
}
