# When the rules of docs/alerts.yml call somebody, and when they do not. .ci/lint runs it.
rule_files: [../../../docs/alerts.yml]
evaluation_interval: 1m
tests:
  - name: two engines tell of the same question
    interval: 1m
    input_series:
      - series: 'quiesce_oldest_question_seconds{group="approver",instance="east"}'
        values: '840+60x5'
      - series: 'quiesce_oldest_question_seconds{group="approver",instance="west"}'
        values: '839+60x5'
      - series: 'quiesce_oldest_question_seconds{group="operator",instance="east"}'
        values: '0+60x5'
    alert_rule_test:
      - eval_time: 1m
        alertname: QuiesceWaitsForAPerson
        exp_alerts: []
      - eval_time: 2m
        alertname: QuiesceWaitsForAPerson
        exp_alerts:
          - exp_labels: {group: approver}
            exp_annotations:
              summary: A question to the group approver has waited for 16m 0s.

  - name: an engine that was silent for a moment
    interval: 1m
    input_series:
      - series: 'quiesce_engine_may_act{instance="east"}'
        values: '1 0 1 1 0 0 0'
    alert_rule_test:
      - eval_time: 2m
        alertname: QuiesceMayNotAct
        exp_alerts: []
      - eval_time: 5m
        alertname: QuiesceMayNotAct
        exp_alerts:
          - exp_labels: {instance: east}
            exp_annotations:
              summary: east cannot write its heartbeat. It sends nothing to any host.

  - name: some commands end with the node that they switch off
    interval: 1m
    input_series:
      - series: 'quiesce_command_seconds_count{outcome="connection lost"}'
        values: '0 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 40 40'
      - series: 'quiesce_command_seconds_count{outcome="exited"}'
        values: '0+100x18'
    alert_rule_test:
      - eval_time: 15m
        alertname: QuiesceLosesCommands
        exp_alerts: []
      - eval_time: 18m
        alertname: QuiesceLosesCommands
        exp_alerts:
          - exp_labels: {}
            exp_annotations:
              summary: Hosts took commands and did not answer. Look at the network and at the hosts.

  - name: a blocked plan becomes unknown, and warnings call nobody
    interval: 1m
    input_series:
      - series: 'quiesce_readiness{cluster="east",runbook="ceph-shutdown",answer="blocked"}'
        values: '1x30 0x40'
      - series: 'quiesce_readiness{cluster="east",runbook="ceph-shutdown",answer="unknown"}'
        values: '0x30 1x40'
      - series: 'quiesce_readiness{cluster="west",runbook="ceph-shutdown",answer="warnings"}'
        values: '1x70'
      - series: 'quiesce_readiness_age_seconds{cluster="east",runbook="ceph-shutdown"}'
        values: '0+60x70'
      - series: 'quiesce_readiness_age_seconds{cluster="west",runbook="ceph-shutdown"}'
        values: '777600x70'
    alert_rule_test:
      - eval_time: 59m
        alertname: QuiesceNotReady
        exp_alerts: []
      - eval_time: 61m
        alertname: QuiesceNotReady
        exp_alerts:
          - exp_labels: {cluster: east, runbook: ceph-shutdown}
            exp_annotations:
              summary: ceph-shutdown could not be approved on east today. The front page says why.
      - eval_time: 61m
        alertname: QuiesceReadinessIsOld
        exp_alerts:
          - exp_labels: {cluster: west, runbook: ceph-shutdown}
            exp_annotations:
              summary: ceph-shutdown was last checked on west 9d 0h 0m 0s ago.
