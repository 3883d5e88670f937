// The run that a visitor gets after the opening. One write is committed, so that there is data to lose and to read.

/** In canonical form. S3 leads, as at the end of the opening. The settings are those of direct-write.ts. */
export const FRESH_RUN = `raft 1
title Your run: five servers
servers 5
clients 1
seed 1
set storage write-first
set client-retry never
set client-window 100
@0ms  timeout S3
@70ms C1 put x=1 via S3
`;

/** Where the visitor takes over: every server has applied x=1, and the stage has nothing more to tell. */
export const FRESH_RUN_US = 200_000;
