// The run that the home page opens. The site's build plays it too, to find the code that a first visit needs.

export const homeRun = {
    sandbox: 'raft',
    nodes: 5,
    simulated: true,
    watchable: true,
    unlisted: true,
    seed: 1n, // This seed elects n1, which is at the top of the ring.
    settings: ['heartbeat_ms=50', 'election_ms_min=130', 'election_ms_max=330'],
};

export const majority = 3;

/** The visitor finds the run at this time, when the first election and the preset's writes are over. The leader has
 * just sent a heartbeat, so the first frame has messages in flight. */
export const formedMs = 803;

/** The delay of every link in Raft's sandbox. */
export const latencyNs = 20e6;
