import 'raft-playground/markdown';
