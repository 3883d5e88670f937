/** A link in which S1 times out at 1 ms. S2 refuses at 14.1 ms, because its shorter log ends in a later term. */
export const REFUSED_VOTE = `#raft+1/${['1+1+2+2', '1+1+3', '1+1+2', '1+1', '1+1'].map((log, i) => `begin+S${i + 1}+log+${log}`).join('/')}/set+latency+10ms/1ms+timeout+S1`;
