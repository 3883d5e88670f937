// The pictures that a lesson's `show` line or a scene can choose for the stage.

/** `terms` are logs whose entries show only their term. `indexes` adds the leader's nextIndex and matchIndex to the logs, `values` what each server stores. `leases` adds each leader's lease to the cluster. */
export type Picture =
  | 'cluster'
  | 'logs'
  | 'terms'
  | 'space-time'
  | 'reads'
  | 'costs'
  | 'indexes'
  | 'values'
  | 'leases';

const COMBINATIONS =
  /^(cluster( leases)?( values)?|(cluster( leases)? )?((logs|terms)( indexes)?|logs values|space-time|reads)|costs)$/;

/** Returns `undefined` if the stage cannot draw these words. */
export const readPictures = (text: string): readonly Picture[] | undefined =>
  COMBINATIONS.test(text) ? (text.split(' ') as Picture[]) : undefined;
