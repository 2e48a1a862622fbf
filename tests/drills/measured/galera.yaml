# Three members of Galera with its default timeouts. As in the common charts, a member starts a new cluster only if no other serves, and if
# it was the last to leave the old one, or is member 0 without data.
apiVersion: v1
kind: Secret
metadata:
  name: galera
stringData:
  root-password: only-for-tests
---
apiVersion: v1
kind: Service
metadata:
  name: galera
spec:
  selector: {app: galera}
  ports:
  - {name: mysql, port: 3306}
---
apiVersion: v1
kind: Service
metadata:
  name: galera-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: galera}
  ports:
  - {name: galera, port: 4567}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: galera
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: galera}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: galera
spec:
  serviceName: galera-members
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: galera}
  template:
    metadata:
      labels: {app: galera}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: galera}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: galera}
      containers:
      - name: mariadb
        image: mariadb:11.8.9
        command: [bash, -ec]
        args:
        - |
          domain=galera-members.$POD_NAMESPACE.svc.cluster.local
          cat >/tmp/my.cnf <<END
          [mariadbd]
          datadir = /var/lib/mysql/data
          socket = /tmp/mysqld.sock
          skip_name_resolve
          innodb_buffer_pool_size = 16M
          innodb_log_file_size = 8M
          binlog_format = row
          wsrep_on = ON
          wsrep_provider = /usr/lib/libgalera_smm.so
          wsrep_provider_options = gcache.size=8M
          wsrep_cluster_address = gcomm://galera-0.$domain,galera-1.$domain,galera-2.$domain
          wsrep_node_address = $POD_IP
          END
          server="mariadbd --defaults-file=/tmp/my.cnf"
          mkdir -p /var/lib/mysql/data
          cd /var/lib/mysql/data
          if ! timeout 3 bash -c ': </dev/tcp/galera/3306'; then
            if grep -qs 'safe_to_bootstrap: 1' grastate.dat && [ -d mysql ]; then
              exec $server --wsrep-new-cluster
            elif [ $HOSTNAME = galera-0 ] && [ ! -d mysql ]; then
              mariadb-install-db --defaults-file=/tmp/my.cnf --skip-test-db
              printf "GRANT ALL ON *.* TO root@'%s' IDENTIFIED BY '$MARIADB_ROOT_PASSWORD';\n" % localhost >/tmp/init.sql
              exec $server --wsrep-new-cluster --init-file=/tmp/init.sql
            fi
          fi
          exec $server
        env:
        - name: MARIADB_ROOT_PASSWORD
          valueFrom: {secretKeyRef: {name: galera, key: root-password}}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        ports:
        - {name: mysql, containerPort: 3306}
        - {name: galera, containerPort: 4567}
        readinessProbe:
          tcpSocket: {port: 3306}
          periodSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /var/lib/mysql}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
