# Prometheus alert rules for `palette-maas apply --watch` and `palette-maas repair --watch`.
#
# Add this file to `rule_files`, and scrape the address that you pass to `--listen` in a job named `palette-maas`.
# After an edit, run `promtool test rules prometheus-alerts.test.yaml`.
groups:
  - name: palette-maas
    rules:
      - alert: PaletteMaasMachinesUnhealthy
        expr: palette_maas_machines_unhealthy > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool }} has had unhealthy machines for an hour
          description: >-
            Run `palette-maas status NAME` to see the machines and the reason. Then run `palette-maas repair FILE
            --dry-run` to see the next repair step, or why there is none.

      - alert: PaletteMaasRepairTakingTooLong
        expr: palette_maas_machines_in_repair > 0
        for: 3h
        labels:
          severity: warning
        annotations:
          summary: Pool {{ $labels.pool }} has had machines in repair for three hours
          description: >-
            Run `palette-maas status NAME` to see the machines. Check the log of palette-maas for a blocked drain, and
            MAAS for hardware tests or disk erasing that do not finish.

      - alert: PaletteMaasMachinesStuck
        expr: palette_maas_machines_stuck > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: MAAS cannot release a replaced machine of pool {{ $labels.pool }}
          description: >-
            The machine has left its pool, but may still be running. Run `palette-maas status NAME` to see its hostname,
            and restore access to its BMC. palette-maas keeps retrying the release.

      # The second condition is for clusters, where requests to Palette or Cluster API succeed without MAAS.
      - alert: PaletteMaasCannotReachMaas
        expr: >-
          palette_maas_last_good_answer_age_seconds > 900
          or
          sum without (operation, outcome) (
          increase(palette_maas_calls_total{operation="machine.list", outcome="ok"}[15m])
          ) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: palette-maas at {{ $labels.instance }} cannot read machines from MAAS
          description: >-
            No machine is repaired, and the machine metrics are out of date. Check the log of palette-maas for the
            failing request, then the network path and the API key.

      # The second condition is for operations that read the Nodes only now and then.
      - alert: PaletteMaasCannotReadKubernetes
        expr: >-
          palette_maas_source_last_success_age_seconds{source="kubernetes"} > 900
          and
          palette_maas_source_up{source="kubernetes"} == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: palette-maas at {{ $labels.instance }} cannot read the Kubernetes nodes
          description: >-
            No repair or rollout starts, and nodes may stay cordoned. Check the log of palette-maas for the failing
            request, then the API server and the credentials in the kubeconfig.

      - alert: PaletteMaasDown
        expr: up{job="palette-maas"} == 0 or absent(up{job="palette-maas"})
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: Prometheus cannot scrape palette-maas
          description: >-
            No machine is repaired while palette-maas is down. Check that `apply --watch` or `repair --watch` is
            running with `--listen`, and that Prometheus can reach that address.
