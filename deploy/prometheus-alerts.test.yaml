# Unit tests of the alert rules. Run them with `promtool test rules prometheus-alerts.test.yaml`.
rule_files:
  - prometheus-alerts.yaml
evaluation_interval: 1m
tests:
  - name: an unhealthy machine alerts after an hour, until it recovers
    interval: 1m
    input_series:
      - series: 'palette_maas_machines_unhealthy{pool="storage"}'
        values: 1x70 0x10
      - series: 'palette_maas_machines_unhealthy{pool="web"}'
        values: 0x80
    alert_rule_test:
      - {eval_time: 59m, alertname: PaletteMaasMachinesUnhealthy, exp_alerts: []}
      - eval_time: 61m
        alertname: PaletteMaasMachinesUnhealthy
        exp_alerts:
          - exp_labels: {severity: warning, pool: storage}
            exp_annotations:
              summary: Pool storage has had unhealthy machines for an hour
              description: >-
                Run `palette-maas status NAME` to see the machines and the reason. Then run `palette-maas repair FILE
                --dry-run` to see the next repair step, or why there is none.
      - {eval_time: 75m, alertname: PaletteMaasMachinesUnhealthy, exp_alerts: []}

  - name: a repair alerts after three hours
    interval: 1m
    input_series:
      - series: 'palette_maas_machines_in_repair{pool="storage"}'
        values: 1x190
      - series: 'palette_maas_machines_in_repair{pool="web"}'
        values: 1x30 0x160
    alert_rule_test:
      - {eval_time: 179m, alertname: PaletteMaasRepairTakingTooLong, exp_alerts: []}
      - eval_time: 181m
        alertname: PaletteMaasRepairTakingTooLong
        exp_alerts:
          - exp_labels: {severity: warning, pool: storage}
            exp_annotations:
              summary: Pool storage has had machines in repair for three hours
              description: >-
                Run `palette-maas status NAME` to see the machines. Check the log of palette-maas for a blocked drain,
                and MAAS for hardware tests or disk erasing that do not finish.

  - name: a stuck machine alerts after 15 minutes
    interval: 1m
    input_series:
      - series: 'palette_maas_machines_stuck{pool="storage"}'
        values: 1x20
      - series: 'palette_maas_machines_stuck{pool="web"}'
        values: 0x20
    alert_rule_test:
      - {eval_time: 14m, alertname: PaletteMaasMachinesStuck, exp_alerts: []}
      - eval_time: 16m
        alertname: PaletteMaasMachinesStuck
        exp_alerts:
          - exp_labels: {severity: warning, pool: storage}
            exp_annotations:
              summary: MAAS cannot release a replaced machine of pool storage
              description: >-
                The machine has left its pool, but may still be running. Run `palette-maas status NAME` to see its
                hostname, and restore access to its BMC. palette-maas keeps retrying the release.

  - name: a watch that lists machines every five minutes does not alert
    interval: 1m
    input_series:
      - series: 'palette_maas_last_good_answer_age_seconds{instance="lab:9090"}'
        values: 30x40
      - series: 'palette_maas_calls_total{instance="lab:9090", operation="machine.list", outcome="ok"}'
        values: 1x4 2x4 3x4 4x4 5x4 6x4 7x4 8x4
      - series: 'up{job="palette-maas"}'
        values: 1x40
    alert_rule_test:
      - {eval_time: 39m, alertname: PaletteMaasCannotReachMaas, exp_alerts: []}
      - {eval_time: 39m, alertname: PaletteMaasDown, exp_alerts: []}

  - name: a MAAS outage causes one alert if no request succeeds
    interval: 1m
    input_series:
      - series: 'palette_maas_last_good_answer_age_seconds{instance="lab:9090"}'
        values: 0+60x40
      - series: 'palette_maas_calls_total{instance="lab:9090", operation="machine.list", outcome="ok"}'
        values: 7x40
    alert_rule_test:
      - {eval_time: 4m, alertname: PaletteMaasCannotReachMaas, exp_alerts: []}
      - eval_time: 30m
        alertname: PaletteMaasCannotReachMaas
        exp_alerts:
          - exp_labels: {severity: critical, instance: 'lab:9090'}
            exp_annotations:
              summary: palette-maas at lab:9090 cannot read machines from MAAS
              description: >-
                No machine is repaired, and the machine metrics are out of date. Check the log of palette-maas for the
                failing request, then the network path and the API key.

  - name: a MAAS outage alerts if MAAS has never been reachable
    interval: 1m
    input_series:
      - series: 'palette_maas_last_good_answer_age_seconds{instance="lab:9090"}'
        values: 0+60x40
    alert_rule_test:
      - {eval_time: 19m, alertname: PaletteMaasCannotReachMaas, exp_alerts: []}
      - eval_time: 22m
        alertname: PaletteMaasCannotReachMaas
        exp_alerts:
          - exp_labels: {severity: critical, instance: 'lab:9090'}
            exp_annotations:
              summary: palette-maas at lab:9090 cannot read machines from MAAS
              description: >-
                No machine is repaired, and the machine metrics are out of date. Check the log of palette-maas for the
                failing request, then the network path and the API key.

  - name: a MAAS outage alerts while requests to Palette succeed
    interval: 1m
    input_series:
      - series: 'palette_maas_last_good_answer_age_seconds{instance="lab:9090"}'
        values: 30x40
      - series: 'palette_maas_calls_total{instance="lab:9090", operation="machine.list", outcome="ok"}'
        values: 1+1x10 11x30
      - series: 'palette_maas_calls_total{instance="lab:9090", operation="machine.list", outcome="E_CONNECTION"}'
        values: 0x10 1+1x30
    alert_rule_test:
      - {eval_time: 28m, alertname: PaletteMaasCannotReachMaas, exp_alerts: []}
      - eval_time: 32m
        alertname: PaletteMaasCannotReachMaas
        exp_alerts:
          - exp_labels: {severity: critical, instance: 'lab:9090'}
            exp_annotations:
              summary: palette-maas at lab:9090 cannot read machines from MAAS
              description: >-
                No machine is repaired, and the machine metrics are out of date. Check the log of palette-maas for the
                failing request, then the network path and the API key.

  - name: unreadable Kubernetes alerts after twenty minutes, and an old successful read does not
    interval: 1m
    input_series:
      - series: 'palette_maas_source_last_success_age_seconds{instance="lab:9090", source="kubernetes"}'
        values: 0+60x30
      - series: 'palette_maas_source_up{instance="lab:9090", source="kubernetes"}'
        values: 1 0x29
      - series: 'palette_maas_source_last_success_age_seconds{instance="idle:9090", source="kubernetes"}'
        values: 0+60x30
      - series: 'palette_maas_source_up{instance="idle:9090", source="kubernetes"}'
        values: 1x30
    alert_rule_test:
      - {eval_time: 19m, alertname: PaletteMaasCannotReadKubernetes, exp_alerts: []}
      - eval_time: 22m
        alertname: PaletteMaasCannotReadKubernetes
        exp_alerts:
          - exp_labels: {severity: critical, instance: 'lab:9090', source: kubernetes}
            exp_annotations:
              summary: palette-maas at lab:9090 cannot read the Kubernetes nodes
              description: >-
                No repair or rollout starts, and nodes may stay cordoned. Check the log of palette-maas for the failing
                request, then the API server and the credentials in the kubeconfig.

  - name: a watch that cannot be scraped alerts after ten minutes
    interval: 1m
    input_series:
      - series: 'up{job="palette-maas", instance="lab:9090"}'
        values: 1x4 0x20
    alert_rule_test:
      - {eval_time: 14m, alertname: PaletteMaasDown, exp_alerts: []}
      - eval_time: 16m
        alertname: PaletteMaasDown
        exp_alerts:
          - exp_labels: {severity: critical, job: palette-maas, instance: 'lab:9090'}
            exp_annotations:
              summary: Prometheus cannot scrape palette-maas
              description: >-
                No machine is repaired while palette-maas is down. Check that `apply --watch` or `repair --watch` is
                running with `--listen`, and that Prometheus can reach that address.

  - name: a missing scrape target alerts after ten minutes
    interval: 1m
    alert_rule_test:
      - {eval_time: 9m, alertname: PaletteMaasDown, exp_alerts: []}
      - eval_time: 11m
        alertname: PaletteMaasDown
        exp_alerts:
          - exp_labels: {severity: critical, job: palette-maas}
            exp_annotations:
              summary: Prometheus cannot scrape palette-maas
              description: >-
                No machine is repaired while palette-maas is down. Check that `apply --watch` or `repair --watch` is
                running with `--listen`, and that Prometheus can reach that address.
