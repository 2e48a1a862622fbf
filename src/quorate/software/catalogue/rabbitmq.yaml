name: RabbitMQ
leadership: shared
recognise:
- images: [rabbitmq]
- text: ^RABBITMQ_(?:ERLANG_COOKIE|NODENAME|USE_LONGNAME)=|^\s*cluster_formation\.peer_discovery_backend
- ports: [5672, 15672, 25672]
settings:
  replication-factor:
    read: quorum_(?:queue\.initial_)?cluster_size\D{1,4}(\d+)
    default: "3"
server:
  names: [rabbitmq]
  port: 5672
  schemes: {amqp: 5672, amqps: 5671}
  peer-ports: [4369, 25672]
  database-variable: (^|_)DEFAULT_VHOST$
  keeps: [passwords, messages]
  metrics: {rabbitmq: RabbitMQ}
  programs: [rabbitmq-server]
replication:
  factor-setting: replication-factor
  enable-with: three members that find each other (cluster_formation.peer_discovery_backend)
failover:
  all-vote: true
  takes:
    stopped: [0.07, 0.13]
    killed: [0.15, 0.5]
    hung: [5.5, 9.6]
  recovery-takes: [3, 10]
members:
  # rabbitmq.com/docs/clustering#removing-nodes
  remove-first: run `rabbitmqctl stop_app` in its pod, then `rabbitmqctl forget_cluster_node` in another
  removes-itself-if: 'forget_cluster_node'
  start-takes: 5
  grows-if: cluster_formation|peer_discovery|join_cluster|^(?:K8S_SERVICE_NAME|AUTOCLUSTER\w*|RABBITMQ_CLUSTER\w*)=
storage:
  initial:
  - names: [RABBITMQ_NODENAME, RABBITMQ_NODE_NAME]
    effect: refuses
    why: &stored the data belongs to the name of the node, so a node with another name starts empty or refuses it
  - names: [spec.serviceName]
    effect: refuses
    why: *stored
    only-if: USE_LONGNAME=true
  - names: [RABBITMQ_ERLANG_COOKIE, RABBITMQ_ERL_COOKIE]
    effect: splits
    why: nodes with different cookies refuse each other, so a restarted node cannot join the others
    random: true
  - names: [RABBITMQ_DEFAULT_PASS, RABBITMQ_PASSWORD]
    effect: ignored
    unless: RABBITMQ_UPDATE_PASSWORD=(?:yes|true|1)  # librabbitmq.sh of bitnami/containers
    why: the image sets passwords only on an empty volume, so the server keeps the old one, and refuses clients with the new one
    random: true
  - names: [RABBITMQ_DEFAULT_USER, RABBITMQ_USERNAME]
    effect: ignored
    why: &created the image creates users and databases only on an empty volume, so the new one does not exist
  - names: [RABBITMQ_DEFAULT_VHOST]
    effect: ignored
    why: *created
  host-data-unless: ^RABBITMQ_NODENAME=[^$]+$
  directories: {data: [RABBITMQ_MNESIA_DIR, RABBITMQ_MNESIA_BASE]}
  images:
  - {image: library/rabbitmq, paths: {data: /var/lib/rabbitmq/mnesia}, volumes: [/var/lib/rabbitmq]}
  - {image: 'bitnami\w*/rabbitmq', paths: {data: /bitnami/rabbitmq/mnesia}, group: 1001}
  source: github.com/docker-library/rabbitmq, bitnami/containers
clients:
  show-grants: rabbitmqctl list_user_permissions {user}
  grant: rabbitmqctl set_permissions
  errors:
    refused: 'Error: connect ECONNREFUSED {address}:{port}'
    unresolved: 'Error: getaddrinfo ENOTFOUND {host}'
    timeout: 'Error: connect ETIMEDOUT {address}:{port}'
    dns-timeout: 'Error: getaddrinfo EAI_AGAIN {host}'
health:
  probes:
  - read: check_if_node_is_quorum_critical
    checks: group
  # rabbitmq.com/docs/clustering#restarting-readiness-probes: all but ping expect a fully booted node.
  waits-for-peers: check_(?:running|local_alarms|alarms|port_connectivity|virtual_hosts)|node_health_check|/api/health
  waits-unless: FORCE_BOOT=["']?(?:yes|true)|rabbitmqctl force_boot|force_load
  group-probes:
  - read: check_alarms|health/checks/alarms|quorum.critical
    instead: rabbitmq-diagnostics check_running
  listener:
    port: 5672
    port-settings:
    - (?:^[ \t]*listeners\.tcp(?:\.default)?|^RABBITMQ_NODE_PORT(?:_NUMBER)?) *= *(\S+)
    other-ports: [4369, 15672, 15692, 25672]
  readiness:
  - image: rabbitmq
    probe: {tcpSocket: {port: 5672}}
    after-join: true
    if-declared: true
assumes: quorum queues; classic queues are on one member and unavailable without it (--assume replication-factor=1)
known-if: (?:default_queue_type|x-queue-type)["']?\s*[=:]\s*["']?(?:quorum|rabbit_quorum_queue)|ha-mode
upgrades:
- name: RabbitMQ
  image: (?:^|/)rabbitmq$
  oldest: "3"
  newest: "4.3"
  needs: {"3.9": "3.8", "3.10": "3.9", "3.11": "3.10", "3.12": "3.11", "3.13": "3.12", "4.0": "3.13", "4.3": "4.2"}
  changes:
  - {effect: irreversible, why: 'enable all stable feature flags before each step (rabbitmqctl enable_feature_flag all)'}
  source: https://www.rabbitmq.com/docs/upgrade#rabbitmq-version-upgradability
source: measured with RabbitMQ 3.10.8; three replicas are documented
basis: measured
measured:
  stopped: [0.07, 0.13]
  killed: [0.15, 0.5]
  hung: [5.5, 9.6]
status:
  queries:
    # The node evaluates this itself. Unlike `cluster_status` and the health checks, it gives a frozen peer only two seconds.
    own:
    - script: |
        question='
          Within = fun(Ms, Funs) ->
            Calls = [spawn_monitor(fun() -> timer:kill_after(Ms), exit(try {ok, F()} catch _:_ -> error end) end) || F <- Funs],
            [receive {_, Ref, _, _, {ok, Value}} -> Value; {_, Ref, _, _, _} -> null end || {_, Ref} <- Calls] end,
          Queues = fun() -> maps:from_list([{element(1, amqqueue:get_pid(Q)),
            case maps:get(nodes, amqqueue:get_type_state(Q)) of M when is_map(M) -> maps:keys(M); L -> L end}
            || Q <- rabbit_amqqueue:list_by_type(rabbit_quorum_queue)]) end,
          Running = rabbit:is_running(),
          [Members, Before, Cluster, Alarms, Partitions, Drained] = Within(2000, [
            fun() -> try rabbit_db_cluster:members() catch error:undef -> rabbit_mnesia:cluster_nodes(all) end end, Queues,
            fun() -> <<_/binary>> = rabbit_runtime_parameters:value_global(internal_cluster_id) end,
            fun() -> [#{resource => R, own => N == node()} || {{resource_limit, R, N}, _} <- rabbit_alarm:get_alarms()] end,
            fun() -> rabbit_node_monitor:partitions() end,
            fun() -> rabbit_maintenance:is_being_drained_local_read(node()) end]),
          Raft = Running andalso is_list(Members) andalso is_map(Before) andalso begin
            Groups = maps:merge(Before, maps:from_list([{rabbitmq_metadata, Members} || true <- [catch rabbit_khepri:is_enabled()]])),
            Replicas = fun(Node) ->
              Alive = maps:keys(maps:with(erpc:call(Node, erlang, registered, []), Groups)),
              try maps:from_list(lists:zip(Alive, erpc:call(Node, lists, map, [fun ra:key_metrics/1, [{G, Node} || G <- Alive]])))
              catch error:_ -> maps:from_list([{G, #{}} || G <- Alive]) end end,
            %% The pauses let a new queue start, and a replica that keeps up reach what its leader had.
            timer:sleep(200),
            Peers = [P || P <- Within(2000, [fun() -> Replicas(N) end || N <- Members, lists:member(N, nodes())]), is_map(P)],
            timer:sleep(300),
            Own = Replicas(node()),
            [After] = Within(2000, [Queues]),
            [begin
              Others = [maps:get(G, P) || P <- Peers, is_map_key(G, P)],
              Applied = maps:get(last_applied, maps:get(G, Own, #{}), null),
              {G == rabbitmq_metadata, length(Others ++ [G || is_map_key(G, Own)]) - length(Nodes) div 2 - 1,
               lists:member(node(), Nodes) andalso not is_map_key(G, Own), Applied,
               lists:max([0 | [C - Applied || is_integer(Applied), #{state := leader, commit_index := C} <- Others]])}
             end || {G, Nodes} <- maps:to_list(Groups), G == rabbitmq_metadata orelse After == null orelse is_map_key(G, After)] end,
          io:format("~s~n", [rabbit_json:encode(maps:filter(fun(_, V) -> V /= null end, #{
            node => node(), running => Running, version => list_to_binary(rabbit_misc:version()), members => Members,
            cluster => Cluster, alarms => Alarms, partitions => Partitions, drained => Drained,
            raft => if Raft == false -> null; true -> #{
              queues => length([1 || {false, _, _, _, _} <- Raft]),
              minority => length([1 || {false, Spare, _, _, _} <- Raft, Spare < 0]),
              metadata => length([1 || {true, Spare, _, _, _} <- Raft, Spare < 0]),
              spare => lists:min([length(Members) | [Spare || {_, Spare, _, _, _} <- Raft]]),
              stopped => length([1 || {_, _, true, _, _} <- Raft]),
              measured => erlang:function_exported(ra, key_metrics, 1),
              lag => lists:sum([Lag || {_, _, _, _, Lag} <- Raft]),
              applied => lists:sum([Applied || {_, _, _, Applied, Lag} <- Raft, Lag > 0])} end}))]).'
        # erl_call starts no Erlang VM, and the node reuses the name that it gives it (-R), so no atoms pile up.
        # It knows neither TLS between nodes nor a cookie in a variable; rabbitmqctl does.
        PATH=$PATH:$(dirname "$(readlink -f "$(command -v erl)")")
        echo "$question" | limited erl_call -address "127.0.0.1:${RABBITMQ_DIST_PORT:-25672}" -R -e -fetch_stdout
        case $? in 0|137) exit ;; esac
        cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\0' ' ' | grep -q 's rabbit [b]oot' || { echo 'no server is running'; exit; }
        # The VM of rabbitmqctl outlives its start script, so it has to end by itself.
        export ERL_AFLAGS="-eval timer:apply_after(${LIMIT}000,erlang,halt,[]) $ERL_AFLAGS"
        limited rabbitmqctl eval "$question"
  state:
    variables:
      s: ${own.json[0]}
      # Queues and the metadata store each have a leader of their own. The lag is the sum over its replicas of them.
      raft: "${s.running ? s.raft : {'queues': 0, 'minority': 0, 'metadata': 0, 'stopped': 0, 'lag': 0}}"
      alarms: ${s.?alarms.orValue([])}
      own_alarms: ${alarms.filter(a, a.own).map(a, a.resource)}
      drained: ${s.?drained.orValue(false)}
      partitions: ${s.?partitions.orValue([])}
      refuses: ${!s.running || drained || size(alarms) > 0 || raft.minority > 0 && raft.minority == raft.queues}
      lacking:
      - "${raft.minority > 0 ? optional.of('%d of %d quorum queues'.format([raft.minority, raft.queues])) : optional.none()}"
      - "${raft.metadata > 0 ? optional.of('the metadata store') : optional.none()}"
    role: "${!s.running ? 'stopped' : drained ? 'maintenance' : 'running'}"
    # With only some queues in minority it depends on the queue.
    writable: "${refuses || lacking == null ? optional.of(!refuses) : optional.none()}"
    joined: ${s.running && !drained && size(partitions) == 0}
    votes: ${s.running}
    id: ${s.node}
    cluster: ${s.?cluster}
    lag: "${s.?raft.measured.orValue(true) ? s.?raft.lag : optional.none()}"
    position: "${raft.lag > 0 ? optional.of(raft.applied) : optional.none()}"
    version: ${s.version}
    can-lose: ${s.?raft.spare}
    members:
    - for-each: {node: "${s.running ? s.members : []}"}
      names: ["${node}"]
    symptoms:
      no-quorum: "${lacking == null ? '' : 'no majority of replicas is online for ' + lacking.join(' and ')}"
      writes-refused: >-
        ${!s.running ? 'the RabbitMQ application is not running' : drained ? 'it is in maintenance mode'
        : size(own_alarms) > 0 ? 'its ' + own_alarms.join(' and ') + ' alarm blocks publishers on all nodes' : ''}
      partitioned: "${size(partitions) > 0 ? 'it was cut off from ' + partitions.join(', ') : ''}"
      under-replicated: "${raft.stopped > 0 ? 'replicas of quorum queues that are not running on it: ' + string(raft.stopped) : ''}"
  errors:
    denied: Erlang distribution failed|Invalid challenge
    down: no server is running|node '.*' not running at all|unable to connect to epmd
  unit: entries
  limit: 10
  tried: [RabbitMQ 4.2.5, RabbitMQ 3.10.8 (no lag)]
