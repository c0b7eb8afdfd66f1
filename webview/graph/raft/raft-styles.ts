/** The style sheet of the Raft view, and of the control planes above the graph. Each role and state has its own shape. */
export const raftStyles = `
.raft, .planes { --raft: var(--vscode-charts-blue); --wire: color-mix(in srgb, var(--muted) 60%, var(--page)); }
.raft { display: flex; flex-direction: column; flex: 1; min-height: 0; container-type: inline-size; }
main:has(> .raft:not([hidden])) > :is(.time, .packet, .past, .planes), main:has(> .raft:not([hidden])) .tools > :not(.tabs, .summary) { display: none; }
.story { display: flex; flex: none; flex-wrap: wrap; gap: 6px 16px; align-items: center; padding: 8px 12px; border-bottom: 1px solid var(--line); }
.raft .story { min-height: 58px; }
.story.warning { box-shadow: inset 3px 0 var(--yellow); }
.story.error { box-shadow: inset 3px 0 var(--red); }
.story p { flex: 1 1 280px; margin: 0; line-height: 20px; }
.story b { display: block; font-weight: 600; }
.story span { font-size: 12px; color: var(--muted); }
.tiers { padding: 10px 12px; overflow: hidden auto; outline-offset: -2px; }
.tiers > * { max-width: 1000px; }
.tier { display: grid; grid-template-columns: clamp(112px, 27%, 260px) repeat(var(--members), minmax(0, 1fr)); }
.tier > :not(.about, .wires) { margin: 0 4px; }
.raft small { font-size: 11px; line-height: 15px; color: var(--muted); }
.raft b { font-weight: 600; }
.about { align-self: center; min-width: 0; padding-right: 6px; font-size: 12px; line-height: 16px; }
.about > * { display: block; }
.balancer, .wires { grid-column: 2 / -1; }
.balancer, .server { align-self: end; border: 1px solid var(--wire); border-radius: 3px; font-size: 12px; line-height: 22px; text-align: center; white-space: nowrap; }
.tier > .server { position: relative; margin-block: 9px; }
.server::before, .server::after { content: ''; position: absolute; left: 50%; height: 10px; border-left: 1px solid var(--wire); }
.server::before { bottom: 100%; }
.server::after { top: 100%; }
.server.idle { border: 1px dashed var(--yellow); }
.server.idle::before, .server.dark::before, .server.dark::after, .tier:first-child > .server::before { display: none; }
.member { position: relative; padding: 5px 8px; border: 1px solid var(--wire); border-radius: 3px; font-size: 12px; line-height: 18px; }
.member .break { position: absolute; right: 2px; top: 2px; height: 24px; color: var(--vscode-textLink-foreground); }
.member .role { margin-right: 3px; }
.member small { display: inline-block; }
.member.leader { border-color: var(--raft); box-shadow: inset 0 0 0 1px var(--raft); background: color-mix(in srgb, var(--raft) 12%, var(--page)); }
.member.candidate, .member.precandidate { border-color: var(--yellow); box-shadow: inset 0 0 0 1px var(--yellow); }
.member.dark, .server.dark { border: 1px dashed var(--muted); color: var(--muted); }
.tier .member.dark { background: repeating-linear-gradient(135deg, transparent 0 5px, color-mix(in srgb, var(--muted) 18%, transparent) 5px 6px); }
.member.dark .role { color: var(--vscode-foreground); background: var(--page); }
.role { white-space: nowrap; }
.role::before { content: '○ '; }
.leader .role { font-weight: 600; }
.leader .role::before { content: '★ '; color: var(--raft); }
.candidate .role::before, .precandidate .role::before { content: '◐ '; color: var(--yellow); }
.dark .role::before { content: '✕ '; color: var(--red); }
.member .slow { color: var(--yellow); }
.votes { min-height: 18px; }
.votes i { display: inline-block; width: 8px; height: 8px; margin-right: 3px; border: 1px solid var(--muted); border-radius: 50%; }
.votes i.given { border-color: var(--raft); background: var(--raft); }
.wires { position: relative; container-type: inline-size; }
.wire { position: absolute; top: 0; border: 1px solid var(--wire); border-top: 0; border-radius: 0 0 6px 6px; }
.wire small { position: absolute; z-index: 1; left: 50%; top: 100%; translate: -50% -50%; padding: 0 4px; white-space: nowrap; color: inherit; background: var(--page); }
.wire.weak { border-color: var(--yellow); color: var(--yellow); }
.wire.severed { border-style: dashed; border-top: 0; border-color: var(--red); color: var(--red); }
.message { position: absolute; left: 0; top: 0; z-index: 2; translate: -50% -50%; opacity: 0; padding: 0 6px; border: 1px solid var(--raft); border-radius: 9px; font-size: 11px; line-height: 15px; white-space: nowrap; background: var(--page); }
.message.vote, .message.preVote { z-index: 3; border-color: var(--yellow); font-weight: 600; }
.message.short { z-index: 2; }
.message.heartbeat { z-index: 0; padding: 2px; border-color: var(--muted); }
.message.heartbeat.asks { background: var(--muted); }
.message.lost { padding: 0; border: 0; color: var(--red); background: none; font-size: 14px; font-weight: 700; }
.message.lost.heartbeat { font-size: 11px; font-weight: 400; }
.legend { display: flex; flex-wrap: wrap; gap: 0 14px; align-items: baseline; margin-top: 4px; padding: 6px 0 4px; border-top: 1px solid var(--line); font-size: 11px; color: var(--muted); }
.legend b { font-size: 12px; color: var(--vscode-foreground); }
.legend i { display: inline-block; margin-right: 5px; vertical-align: -2px; }
.log .tier { align-items: center; padding: 2px 0; }
.log .about > * { overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.log .own .about { padding-left: 7px; border-left: 3px solid var(--raft); }
.log i { flex: none; width: 9px; height: 12px; border-radius: 2px; }
.log .tier > .marks { margin-right: 14px; }
.marks { display: flex; flex-flow: row-reverse wrap; justify-content: left; gap: 3px; height: 12px; overflow: hidden; }
.log i.mine { width: 12px; border-radius: 50%; }
.log .committed { border: 1px solid var(--raft); background: color-mix(in srgb, var(--raft) 55%, var(--page)); }
.log .proposed { border: 2px solid var(--yellow); }
.log .absent { border: 1px dotted var(--muted); color: var(--muted); }
.copy { height: 24px; align-content: center; border-radius: 3px; font-size: 11px; text-align: center; white-space: nowrap; overflow: hidden; }
.log .copy.committed { background: color-mix(in srgb, var(--raft) 22%, var(--page)); }
.yours { margin: 6px 0 0; padding-left: 7px; border-left: 3px dotted var(--muted); font-size: 12px; color: var(--muted); }
.tier .member { container-type: inline-size; }
.member .break svg { display: none; }
@container (max-width: 110px) { .member .break span { display: none; } .member .break svg { display: inline; } }
@container (max-width: 640px) {
  .many .tier { grid-template-columns: repeat(var(--members), minmax(0, 1fr)); }
  .many .tier > * { grid-column: auto; }
  .many .tier > :is(.about, .balancer, .wires) { grid-column: 1 / -1; }
  .many .about { display: none; }
  .many .log .about { display: flex; gap: 8px; margin: 3px 0; }
  .log .own > .about { display: flex; grid-column: 1 / -1; gap: 8px; margin: 3px 0; }
  .raft:not(.many) .own > :nth-child(2) { grid-column: 2; }
  .many .tier .member { margin: 0 2px; padding: 5px 4px; }
}
@media (max-height: 480px) {
  .raft .story { min-height: 44px; padding-block: 3px; font-size: 12px; }
  .raft .story p { line-height: 17px; }
  .tiers { padding-block: 5px; }
  .balancer, .server { line-height: 17px; }
  .tier:has(> .balancer) .about > * { display: inline; margin-right: 6px; }
  .tier > .server { margin-block: 5px; }
  .server::before, .server::after { height: 6px; }
  .tier .member { padding-block: 2px; }
  .member .break { top: -1px; }
  .raft .legend { margin-top: 0; padding: 3px 0 0; }
  .log .tier { padding: 1px 0; }
}
@media (max-height: 345px) {
  .tier:has(> .balancer), .server::before, .log .tier:not(.own) small { display: none; }
  .tier > .server { margin-top: 0; }
  .tier .member { line-height: 16px; }
}
@media (max-height: 299px) {
  .raft .story { min-height: 0; padding-block: 1px; }
  .tiers { padding-block: 2px; }
  .wires { margin-bottom: -10px; }
  .raft .legend { padding-top: 0; }
}
.planes { flex: none; }
.planes .notice { flex-wrap: wrap; gap: 4px 6px; font-size: 12px; }
.planes .notice > span { margin-right: 4px; color: var(--muted); }
.planes .member { padding: 2px 8px; white-space: nowrap; }
.planes .member:hover { border-color: var(--vscode-focusBorder); }
:is(.vscode-high-contrast, .vscode-high-contrast-light) :is(.raft, .planes) { --wire: var(--line); }
:is(.vscode-high-contrast, .vscode-high-contrast-light) :is(.member.leader, .log .copy.committed) { background: none; }
:is(.vscode-high-contrast, .vscode-high-contrast-light) .log i.committed { background: var(--raft); }
`;
