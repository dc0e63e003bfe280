{{- /* Helm renders templates in reverse order of their names, so this message comes before a nil pointer in another one. */}}
{{- range list "dapr_dashboard" "dapr_placement" "dapr_scheduler" }}
{{- if not (get $.Values . | default dict).image }}
{{- fail (printf "The defaults of %s are missing, because --reuse-values takes them from the installed chart (expected: helm upgrade --reset-then-reuse-values)" .) }}
{{- end }}
{{- end }}
{{- if dig "scheduler" "placement" "enabled" false (.Values.global | default dict) }}
{{- fail "Inlay's scheduler does not assign actors (expected: global.scheduler.placement.enabled=false, so that the placement service does)" }}
{{- end }}
