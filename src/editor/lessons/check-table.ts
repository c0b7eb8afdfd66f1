import type { CheckKind } from './checks/shared/check-kind.ts';
import { absentCheck } from './checks/absent.ts';
import { accessCheck } from './checks/access.ts';
import { answerCheck } from './checks/answer.ts';
import { celCheck } from './checks/cel.ts';
import { conditionCheck } from './checks/condition.ts';
import { endpointsCheck } from './checks/endpoints.ts';
import { envCheck } from './checks/env.ts';
import { eventCheck } from './checks/event.ts';
import { execCheck } from './checks/exec.ts';
import { fileCheck } from './checks/file.ts';
import { httpCheck } from './checks/http.ts';
import { logsCheck } from './checks/logs.ts';
import { objectCheck } from './checks/object.ts';
import { orderCheck } from './checks/order.ts';
import { packetCheck } from './checks/packet.ts';
import { podsCheck } from './checks/pods.ts';
import { promqlCheck } from './checks/promql.ts';
import { requestCheck } from './checks/request.ts';
import { restartsCheck } from './checks/restarts.ts';
import { trialCheck } from './checks/trial.ts';
import type { BaseCheck, LessonKind, LessonResource } from './lesson-check.ts';

/** All kinds of checks, by the field that names them in lesson.yaml. If a check has two such fields, the first row wins. */
export const checkKinds = {
  object: objectCheck,
  absent: absentCheck,
  pods: podsCheck,
  endpoints: endpointsCheck,
  logs: logsCheck,
  condition: conditionCheck,
  event: eventCheck,
  order: orderCheck,
  restarts: restartsCheck,
  packet: packetCheck,
  request: requestCheck,
  http: httpCheck,
  promql: promqlCheck,
  access: accessCheck,
  answer: answerCheck,
  exec: execCheck,
  env: envCheck,
  file: fileCheck,
  trial: trialCheck,
  cel: celCheck,
};

type KindName = keyof typeof checkKinds;

/** A check of one kind. */
export type CheckOf<Name extends KindName> = Parameters<(typeof checkKinds)[Name]['evaluate']>[0] & {
  readonly kind: Name;
};

/** A goal of a step. The cluster's state shows if it is reached. */
export type LessonCheck = { [Name in KindName]: CheckOf<Name> }[KindName];

/** The row of a check's kind. Pass only that check to its functions. */
export const checkKindOf = ({ kind }: LessonCheck): CheckKind<BaseCheck> => checkKinds[kind];

/** The objects that a check is about, if it names any. */
export const targetOf = (check: LessonCheck): LessonResource | undefined => checkKindOf(check).target?.(check);

/** The kinds of objects that a check reads. */
export const kindsWatchedBy = (check: LessonCheck): readonly LessonKind[] => checkKindOf(check).watch?.(check) ?? [];
