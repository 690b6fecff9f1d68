# Example of alert rules for Prometheus. Change the times to what your people can keep.
# Engines that share a database tell the same figures of it. So the rules take the largest, never the sum.
groups:
  - name: quiesce
    rules:
      - alert: QuiesceDoesNotAnswer
        expr: up{job="quiesce"} == 0
        for: 2m
        annotations:
          summary: "{{ $labels.instance }} does not answer, or its database is away."

      - alert: QuiesceMayNotAct
        expr: quiesce_engine_may_act == 0
        for: 1m
        annotations:
          summary: "{{ $labels.instance }} cannot write its heartbeat. It sends nothing to any host."

      - alert: QuiesceWaitsForAPerson
        expr: max by (group) (quiesce_oldest_question_seconds) > 900
        annotations:
          summary: "A question to the group {{ $labels.group }} has waited for {{ $value | humanizeDuration }}."

      - alert: QuiesceIsStuck
        expr: max(quiesce_steps{state="stuck"}) > 0
        annotations:
          summary: "{{ $value }} steps are stuck. The front page says why."

      - alert: QuiesceLosesCommands
        expr: sum(increase(quiesce_command_seconds_count{outcome=~"timed out|connection lost"}[15m])) > 10
        annotations:
          summary: "Hosts took commands and did not answer. Look at the network and at the hosts."

      - alert: QuiesceRefusesARunbook
        expr: max(quiesce_refused_runbooks) > 0
        for: 5m
        annotations:
          summary: "A runbook in a folder is not deployed. The front page says why."

      - alert: QuiesceNotReady
        expr: max by (cluster, runbook, node) (quiesce_readiness{answer=~"blocked|unknown"}) == 1
        for: 1h
        annotations:
          summary: "{{ $labels.runbook }} could not be approved on {{ $labels.cluster }} today. The front page says why."

      - alert: QuiesceReadinessIsOld
        expr: max by (cluster, runbook, node) (quiesce_readiness_age_seconds) > 8 * 86400
        annotations:
          summary: "{{ $labels.runbook }} was last checked on {{ $labels.cluster }} {{ $value | humanizeDuration }} ago."

      - alert: QuiesceDiskFillsUp
        expr: disk_free_bytes{job="quiesce"} / disk_total_bytes{job="quiesce"} < 0.1
        for: 10m
        annotations:
          summary: "Less than a tenth of the disk of {{ $labels.instance }} is free. Without room no run goes on."
