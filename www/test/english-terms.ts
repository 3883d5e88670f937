// Chinese texts on Raft keep these terms in English.

const KEPT =
  /Leader|Follower|PreCandidate|Candidate|Learner|RequestVote|PreVote|ReadIndex|nextIndex|matchIndex/g;

export const withoutKeptTerms = (text: string): string => text.replace(KEPT, '');
