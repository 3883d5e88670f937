// The run that a visitor gets after the opening. All that happens in it after the first election is their own doing.

/** In canonical form. S3 leads, as at the end of the opening. The settings are those of direct-write.ts. */
export const FRESH_RUN = `raft 1
title Your run: five servers
servers 5
clients 1
seed 1
set storage write-first
set client-retry never
set client-window 100
@0ms timeout S3
`;

/** Where the visitor takes over: the election is over, and the stage has nothing more to tell. */
export const FRESH_RUN_US = 200_000;
