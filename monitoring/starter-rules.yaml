# Alerts for applications with Inlay's starter, on the metrics of /actuator/prometheus.
# docs/monitoring.md of Inlay says what each alert means and what to do.
groups:
  - name: inlay-starter
    rules:
      - alert: InlayOutboxLagging
        expr: max by (application) (inlay_outbox_lag_seconds) > 60
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.application }} has committed an event {{ $value | humanizeDuration }} ago and has not published it."

      - alert: InlayOutboxEventsRejected
        expr: max by (application) (inlay_outbox_rejected) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The broker rejects {{ $value }} events in the outbox of {{ $labels.application }}."

      - alert: InlayStateFailing
        # An ETag mismatch is the normal result of optimistic locking.
        expr: |
          sum by (application, component) (rate(inlay_state_seconds_count{error!~"none|EtagMismatchException"}[5m]))
            / sum by (application, component) (rate(inlay_state_seconds_count[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the operations of {{ $labels.application }} on {{ $labels.component }} fail."

      - alert: InlayPublishingFailing
        expr: |
          sum by (application, component) (rate(inlay_pubsub_publish_seconds_count{error!="none"}[5m]))
            / sum by (application, component) (rate(inlay_pubsub_publish_seconds_count[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.application }} cannot publish {{ $value | humanizePercentage }} of its events to {{ $labels.component }}."

      - alert: InlayEventHandlerFailing
        # Not a ratio: a single event that keeps failing blocks its key, however many others succeed.
        expr: sum by (application, operation) (rate(inlay_pubsub_delivery_seconds_count{error!="none"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.application }} keeps failing on events of the topic {{ $labels.operation }}."

      - alert: InlayJobFailed
        # increase() misses the failures with which a series begins, so the second line finds new series.
        expr: |
          sum by (application) (increase(inlay_jobs_trigger_seconds_count{error!="none"}[15m])) > 0
            or sum by (application) (inlay_jobs_trigger_seconds_count{error!="none"} unless inlay_jobs_trigger_seconds_count offset 15m)
        labels: {severity: warning}
        annotations:
          summary: "A job of {{ $labels.application }} has failed in the last 15 minutes."

      - alert: InlayFailedTasksWaiting
        # Unlike InlayTriggerGivenUp, it lasts until the tasks are retried or discarded, and a restart does not hide it.
        expr: max by (application, method) (inlay_jobs_failed) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} failed tasks or jobs of {{ $labels.method }} wait for a retry by hand in {{ $labels.application }}."

      - alert: InlayFailedTasksPileUp
        # The second part finds a growth by 100 in an hour, long before the first part does.
        expr: |
          max by (application, method) (inlay_jobs_failed) >= 1000
            or max by (application, method) (inlay_jobs_failed)
              >= max by (application, method) (inlay_jobs_failed offset 1h) + 100
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The failed tasks or jobs of {{ $labels.method }} have grown to {{ $value }} in {{ $labels.application }}."

      - alert: InlayJobsLate
        # A busy method always has a backlog, which is fine while its jobs start within a minute.
        expr: |
          max by (application, method) (inlay_jobs_backlog) > 0
            unless sum by (application, method) (rate(inlay_jobs_lateness_seconds_sum[5m]))
              / sum by (application, method) (rate(inlay_jobs_lateness_seconds_count[5m])) < 60
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The job method {{ $labels.method }} of {{ $labels.application }} has been late for 15 minutes."

      - alert: InlayReminderFailing
        expr: sum by (application, actor_type) (rate(inlay_actor_trigger_seconds_count{kind="reminder", error!="none"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Reminders of the actor type {{ $labels.actor_type }} keep failing in {{ $labels.application }}."

      - alert: InlayActorCallWaiting
        expr: max by (application, actor_type) (inlay_actor_client_active_seconds_max) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.application }} has waited {{ $value | humanizeDuration }} for an actor of the type {{ $labels.actor_type }}."

      - alert: InlayInvocationFailing
        expr: |
          sum by (application, app_id) (rate(inlay_invoke_client_seconds_count{status=~"5..|none"}[5m]))
            / sum by (application, app_id) (rate(inlay_invoke_client_seconds_count[5m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls from {{ $labels.application }} to {{ $labels.app_id }} fail."

      - alert: InlayClusterLeaseLost
        expr: sum by (application) (1 - inlay_cluster_lease) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} replicas of {{ $labels.application }} have no lease in the cluster."

      # The next four need the dashboard inside the application.
      - alert: InlayClusterMemberUnhealthy
        expr: max by (application) (inlay_cluster_warnings) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A replica of {{ $labels.application }} has a problem with its cluster."

      - alert: InlayEventBacklog
        expr: max by (application) (inlay_pubsub_backlog) >= 1000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} events wait in a subscription of {{ $labels.application }}."

      - alert: InlayDeadLettersPileUp
        expr: max by (application) (inlay_pubsub_dead_letters_kept) >= 1000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A subscription of {{ $labels.application }} has {{ $value }} dead letters."

      - alert: InlayWorkflowBacklog
        expr: max by (application) (inlay_workflow_backlog) >= 1000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} workflows wait in a queue of {{ $labels.application }}."

      - alert: InlayActorTurnStuck
        expr: sum by (application, actor_type) (inlay_actor_stuck) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} actors of the type {{ $labels.actor_type }} are stuck in {{ $labels.application }}."

      - alert: InlayTriggerGivenUp
        expr: sum by (application, kind) (increase(inlay_triggers_failed_total[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "A {{ $labels.kind }} of {{ $labels.application }} has used up its attempts in the last 15 minutes."

      - alert: InlayWorkflowsStuck
        expr: sum by (application, reason) (inlay_workflow_stuck) > 0
        # A workflow can stall during a rolling deployment, until it reaches an instance with the new code.
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} workflows of {{ $labels.application }} cannot continue. The reason is {{ $labels.reason }}."

      # As in InlayJobFailed, the second part of each of the following expressions finds new series.
      - alert: InlayWorkflowFailed
        expr: |
          sum by (application, workflow_name) (increase(inlay_workflow_ended_total{status="failed"}[15m])) > 0
            or sum by (application, workflow_name) (
              inlay_workflow_ended_total{status="failed"} unless inlay_workflow_ended_total offset 15m)
        labels: {severity: warning}
        annotations:
          summary: "A workflow {{ $labels.workflow_name }} of {{ $labels.application }} has failed in the last 15 minutes."

      - alert: InlayDeadLetters
        expr: |
          sum by (application, operation) (increase(inlay_pubsub_dead_letters_total[15m])) > 0
            or sum by (application, operation) (
              inlay_pubsub_dead_letters_total unless inlay_pubsub_dead_letters_total offset 15m)
        labels: {severity: warning}
        annotations:
          summary: "Events of the topic {{ $labels.operation }} have become dead letters in {{ $labels.application }}."

      - alert: InlayBindingDeadLetters
        expr: |
          sum by (application, component) (increase(inlay_bindings_dead_letters_total[15m])) > 0
            or sum by (application, component) (
              inlay_bindings_dead_letters_total unless inlay_bindings_dead_letters_total offset 15m)
        labels: {severity: warning}
        annotations:
          summary: "Events of the binding {{ $labels.component }} have become dead letters in {{ $labels.application }}."
