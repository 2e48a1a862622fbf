# What alerts and metrics tell about workloads that look well to the API.
#
# kind     what is wrong
# alerts   a part of the names of alerts that say so, as a regular expression, whatever its case
# query    PromQL; SCOPE is replaced by the namespace, METRIC by each of `metrics` in turn
# also     a further query, for meshes; MESH is replaced by the namespace
# above    values that count: more than this ...
# times    ... and more than so many times the usual value of the last hours; 0: whatever is usual
# message  a sentence about the workload; VALUE and USUAL are replaced
# unit     seconds or percent
- kind: cpu-throttled
  alerts: throttl|cpu.*(high|satur|limit)|high.*cpu
  query: >-
    sum by (namespace, pod, container) (rate(container_cpu_cfs_throttled_periods_total{SCOPE,container!=""}[5m]))
    / sum by (namespace, pod, container) (rate(container_cpu_cfs_periods_total{SCOPE,container!=""}[5m]))
  above: 0.25
  times: 2
  unit: percent
  message: the CPU limit slows it down in VALUE of the time, usually USUAL
- kind: memory-nearly-full
  alerts: memory.*(high|near|limit|satur|usage)|high.*memory
  query: >-
    max by (namespace, pod, container) (container_memory_working_set_bytes{SCOPE,container!="",container!="POD"})
    / on (namespace, pod, container) max by (namespace, pod, container) (kube_pod_container_resource_limits{SCOPE,resource="memory"})
  above: 0.95
  times: 1.2
  unit: percent
  message: it uses VALUE of its memory limit, usually USUAL
- kind: volume-nearly-full
  alerts: (volume|disk|storage).*(fill|full|usage|space|critical)
  query: >-
    max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_used_bytes{SCOPE})
    / max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_capacity_bytes{SCOPE})
  above: 0.95
  times: 0
  unit: percent
  message: its volume is full to VALUE
- kind: connections-nearly-full
  alerts: connection.*(high|many|limit|max|satur|exhaust|full)|too.?many.*connection
  query: >-
    sum by (namespace, pod) (pg_stat_activity_count{SCOPE}) / sum by (namespace, pod) (pg_settings_max_connections{SCOPE})
    or sum by (namespace, pod) (mysql_global_status_threads_connected{SCOPE}) / sum by (namespace, pod) (mysql_global_variables_max_connections{SCOPE})
    or sum by (namespace, pod) (redis_connected_clients{SCOPE}) / sum by (namespace, pod) (redis_config_maxclients{SCOPE})
  above: 0.95
  times: 0
  unit: percent
  message: VALUE of its connections are taken
- kind: latency
  alerts: latency|slow|duration|response.?time|p9[0-9]|timeout
  metrics: [http_request_duration_seconds, http_server_requests_seconds, http_server_request_duration_seconds, grpc_server_handling_seconds]
  query: sum by (namespace, pod) (rate(METRIC_sum{SCOPE}[5m])) / sum by (namespace, pod) (rate(METRIC_count{SCOPE}[5m]))
  also: >-
    sum by (destination_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_sum{MESH,reporter="destination"}[5m]))
    / sum by (destination_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_count{MESH,reporter="destination"}[5m])) / 1000
  above: 0.1
  times: 3
  unit: seconds
  message: it takes VALUE to answer, usually USUAL
- kind: errors
  alerts: error|5xx|fail(ed|ing|ure)?.?(rate|ratio|request)|success.?rate|slo(?![twv])|burn|unavailab|probe
  metrics: [http_requests_total, http_server_requests_seconds_count, http_server_request_duration_seconds_count]
  query: >-
    sum by (namespace, pod) (rate(METRIC{SCOPE,status=~"5.."}[5m]) or rate(METRIC{SCOPE,code=~"5.."}[5m]) or rate(METRIC{SCOPE,http_response_status_code=~"5.."}[5m]))
    / sum by (namespace, pod) (rate(METRIC{SCOPE}[5m]))
  also: >-
    sum by (destination_workload, destination_workload_namespace) (rate(istio_requests_total{MESH,reporter="destination",response_code=~"5.."}[5m]))
    / sum by (destination_workload, destination_workload_namespace) (rate(istio_requests_total{MESH,reporter="destination"}[5m]))
  above: 0.02
  times: 3
  unit: percent
  message: VALUE of its answers are errors, usually USUAL
- kind: loss
  alerts: packet|loss|retrans|drop
  query: >-
    sum by (namespace, pod) (rate(container_network_receive_packets_dropped_total{SCOPE}[5m]) + rate(container_network_receive_errors_total{SCOPE}[5m]))
    / sum by (namespace, pod) (rate(container_network_receive_packets_total{SCOPE}[5m]))
  above: 0.01
  times: 3
  unit: percent
  message: it loses VALUE of the packets that it receives, usually USUAL
