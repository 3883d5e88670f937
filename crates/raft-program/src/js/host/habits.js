// What the reader has found out about the program (`reader/habits.js`).

export const habits = {
  /** The fields that a message may lack without a mistake. */
  optionalFields: [],
  /** Fields of `me` that the program reads and never sets. */
  unsetFields: [],
  /** `Map` or `Set` for each of `votes`, `nextIndex` and `matchIndex` that the program uses as one. */
  kinds: {},
  /** The field in which the program keeps the index of an entry, if it does. */
  indexField: undefined,
  namesRole: true,
  namesNextIndex: false,
  /** Whether the program can change an object in a way that the reader does not see. */
  writesIndirectly: false,
  /** Whether its functions for AppendEntries and for the reply neither keep nor change their messages (`reader/messages.js`). */
  onlyReadsRequests: false,
  onlyReadsReplies: false,
  /** Whether it surely puts no own fields into AppendEntries, and into the reply. */
  sendsPlain: false,
  repliesPlain: false,
  /** Whether it repeats the answers of a program in another language (`pipe/recording.js`). */
  isRecording: false,
  /** For each line that changes something outside the functions, its name. */
  touched: {},
  /** For each missing function of the interface that an unused one seems to mean, what to say when the world needs it. */
  misnamed: {},
  /** What to say if the program has no function to call. */
  hint: '',
  /** How the program says that there is no vote, and no snapshot. */
  noVote: null,
  noSnapshot: undefined,
};

/** Whether a value stands for no index or term. */
export const isNone = (value) => value === undefined || value === null || value === -1;

/** No server has the number 0. */
export const isNoVote = (value) => isNone(value) || value === 0;

/** `nones` has the constants that the program puts into `votedFor` and `snapshot`, or compares them with. */
export function learnHabits(facts, { votedFor, snapshot }) {
  Object.assign(habits, facts);
  const noVotes = votedFor.filter(isNoVote);
  if (noVotes.length > 0 && !noVotes.includes(null)) habits.noVote = noVotes[0];
  if (snapshot.includes(null) && !snapshot.includes(undefined)) habits.noSnapshot = null;
}
