{{- if dig "scheduler" "placement" "enabled" false (.Values.global | default dict) }}
{{- fail "Inlay's scheduler does not assign actors (expected: global.scheduler.placement.enabled=false, so that the placement service does)" }}
{{- end }}
