import { enums, type Received } from '../../../control-plane/etcd/wire/index.ts';
import { type Call, command } from '../command.ts';
import { badArguments } from '../exit.ts';
import { omitEmpty, show } from '../output.ts';

export const alarmList = command({
  summary: 'Lists the alarms, such as NOSPACE',
  run: async (call) => showAlarms(call, await alarmsOf(call, 'list')),
});

export const alarmDisarm = command({
  summary: 'Ends all alarms',
  async run(call) {
    const action = enums.alarmAction.indexOf('deactivate');
    const ended: Received<'AlarmMember'>[] = [];
    for (const { memberId, alarm } of await alarmsOf(call, 'disarm'))
      ended.push(...(await call.etcd.send('alarm', { action, memberId, alarm })).alarms);
    await showAlarms(call, ended);
  },
});

async function alarmsOf({ args, etcd }: Call, verb: string): Promise<readonly Received<'AlarmMember'>[]> {
  if (args.length > 0) throw badArguments(`alarm ${verb} command accepts no arguments`);
  return (await etcd.send('alarm', {})).alarms;
}

function showAlarms(call: Call, alarms: readonly Received<'AlarmMember'>[]): Promise<void> {
  return show(call, {
    simple: alarms.map(({ memberId, alarm }) => `memberID:${memberId} alarm:${enums.alarmType[alarm]} `),
    json: omitEmpty({ alarms: alarms.map(({ memberId, alarm }) => ({ memberID: memberId, alarm })) }),
  });
}
