software: KEDA
phrases:
- kind: twice
  pattern: 'the workload ''{name}'' of type ''[^'']*'' is already managed by the (?P<holder>hpa|ScaledObject) ''(?P<value>[^'']+)'''
  meaning: 'another autoscaler ({value}) already scales this workload ({name})'
  advice: 'Keep one of the two. To let KEDA take over an autoscaler that exists: the annotation scaledobject.keda.sh/transfer-hpa-ownership: "true", with its name in advanced.horizontalPodAutoscalerConfig'
  command: 'kubectl get hpa,scaledobjects -A'
  examples: "the workload 'web' of type 'apps/v1.Deployment' is already managed by the hpa 'web'"
- kind: missing-setting
  pattern: 'doesn''t have the (?P<value>cpu|memory) request defined'
  meaning: 'a container has no request ({value}), and the trigger is a share of that'
  advice: 'Set resources.requests for each container of the pod, sidecars too, or let the trigger look at one container (containerName)'
  examples: "the scaledobject has a cpu trigger but the container web doesn't have the cpu request defined"
- kind: not-applied
  pattern: 'doesn''t have correct triggers specification|error parsing (?P<value>[\w -]{1,40}) metadata(?:: (?P<holder>[^"]{1,160}))?'
  meaning: 'a trigger of the ScaledObject ({value}) is not complete, or has a value that KEDA does not understand ({holder})'
  advice: 'Compare its metadata with the page of that scaler for this version of KEDA; the message names the field. Passwords and addresses belong into a TriggerAuthentication, or into variables of the container that the trigger names (...FromEnv)'
  command: 'kubectl describe scaledobjects -A'
  examples: ["ScaledObject doesn't have correct triggers specification", 'error parsing prometheus metadata: no serverAddress given']
- kind: not-applied
  pattern: 'unable to (?:get|fetch metrics from) external metrics? .{0,400}(?:error when getting metric values|no matching metrics found)'
  meaning: 'KEDA cannot ask the source of a trigger, so the workload is not scaled by it'
  advice: 'The log of keda-operator says why: mostly the address, the login or the query of the trigger. fallback in the ScaledObject keeps a number of replicas meanwhile'
  command: 'kubectl logs -n keda deploy/keda-operator --tail=50'
  examples: 'unable to get external metric shop/s0-rabbitmq-orders/&LabelSelector{}: unable to fetch metrics from external metrics API: rpc error: code = Unknown desc = error when getting metric values'
- kind: not-applied
  pattern: 'unable to handle the request \(get \S+\.external\.metrics\.k8s\.io\)'
  meaning: 'the API through which autoscalers ask KEDA for its metrics does not answer'
  advice: 'See whether the pod keda-operator-metrics-apiserver is ready, and what the API service says. In a private cluster the control plane has to reach port 6443 of the pods: add it to the firewall rule of the control plane'
  command: 'kubectl get apiservice v1beta1.external.metrics.k8s.io && kubectl get pods -A | grep keda'
  examples: 'unable to fetch metrics from external metrics API: the server is currently unable to handle the request (get s0-cron-x.external.metrics.k8s.io)'
- kind: harmless
  pattern: 'scaledObject name is not specified|please specify scaledObject name'
  meaning: 'something asks for all metrics at once, such as a garbage collector or kubectl, and KEDA only tells those of a ScaledObject that is named'
  examples: 'apiserver received an error that is not an metav1.Status: &errors.errorString{s:"scaledObject name is not specified"}: scaledObject name is not specified'
- kind: harmless
  pattern: 'Scaling is not performed because triggers are not active'
  meaning: 'the triggers of the ScaledObject report no work, so KEDA leaves the workload at its smallest size'
  examples: 'Scaling is not performed because triggers are not active'
