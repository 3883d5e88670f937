# Shares an experiment among ten pods. The image needs `raft` and a shell. When the job has ended, combine the results:
#
#   kubectl logs --selector job-name=sweep --tail -1 --max-log-requests 10 | raft sweep --merge -
#
# With GNU parallel instead, where each machine has `raft` in its path:
#
#   seq 0 100 900 | parallel --sshlogin one,two --transferfile timeouts.raft \
#     'raft sweep timeouts.raft --json --runs {}..$(({} + 99))' > runs.json
#   raft sweep --merge runs.json
apiVersion: batch/v1
kind: Job
metadata: { name: sweep }
spec:
  completions: 10
  parallelism: 10
  completionMode: Indexed
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: raft
          image: registry.example/raft
          command: [sh, -c]
          args:
            - |
              first=$((JOB_COMPLETION_INDEX * 100))
              raft sweep --json --runs $first..$((first + 99)) \
                'raft 1; measure leaderless; @0ms timeout S1; @100ms..150ms crash leader; @60s end'
