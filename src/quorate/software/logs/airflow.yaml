software: Airflow
phrases:
- kind: harmless
  pattern: '^\W*Log file does not exist: {file}'
  meaning: 'Airflow looks for the log of a task in its own folder first, and then asks the worker'
  examples: '*** Log file does not exist: /opt/airflow/logs/orders/load/2026-09-16T13:38:18+00:00/1.log'
- kind: unresolved
  pattern: 'Failed to fetch log file from worker\. .{0,200}(?:Name or service not known|Temporary failure in name resolution|nodename nor servname)'
  meaning: 'the web page of Airflow does not find the worker that has the log of the task: its pod is gone, and the log with it'
  advice: 'Keep the logs outside of the workers: a shared volume (logs.persistence of the chart) or remote logging to a bucket'
  examples: "*** Failed to fetch log file from worker. [Errno -2] Name or service not known"
- kind: invalid-setting
  pattern: 'Can''t load plugin: sqlalchemy\.dialects:(?P<value>postgres)\b'
  meaning: 'the address of the database begins with postgres://, which SQLAlchemy no longer knows'
  advice: 'Write postgresql:// in the address of the database'
  examples: "sqlalchemy.exc.NoSuchModuleError: Can't load plugin: sqlalchemy.dialects:postgres"
- kind: invalid-setting
  pattern: 'cannot use sqlite with the {name}'
  meaning: 'Airflow gets no address of a database, so it takes SQLite, which this executor cannot use'
  advice: 'Set AIRFLOW__DATABASE__SQL_ALCHEMY_CONN to PostgreSQL or MySQL in all its pods, also those of the tasks'
  examples: 'airflow.exceptions.AirflowConfigException: error: cannot use sqlite with the KubernetesExecutor'
- kind: unfinished
  pattern: 'Executor .{0,40}reports task instance .{1,400} finished \(failed\) although the (?:task says its|TaskInstance says it''s) {name}'
  meaning: 'the pod or worker of a task ended before the task began: it was killed, found no node, or could not read the DAG'
  advice: 'Look at the pod of the task: with the Kubernetes executor keep failed ones (delete_worker_pods_on_failure: False) and read their events and logs'
  examples: 'Executor reports task instance <TaskInstance: orders.load 2026-01-01 [queued]> finished (failed) although the task says its queued. Was the task killed externally?'
- kind: memory-limit
  pattern: 'Task exited with return code (?:Negsignal\.SIGKILL|-9)'
  meaning: 'the process of a task was killed, mostly for memory'
  advice: 'Give the workers, or the pod of this task, a higher memory limit, or let the task read less at a time'
  examples: 'Task exited with return code Negsignal.SIGKILL'
- kind: too-slow
  pattern: 'No response from gunicorn master within \d+ seconds'
  meaning: 'the web server of Airflow does not start in time: it has too little CPU or memory'
  advice: 'Raise the CPU and memory of the webserver, or web_server_master_timeout. Fewer workers (web_server 4 by default) need less memory'
  examples: 'ERROR - No response from gunicorn master within 120 seconds'
- kind: unfinished
  pattern: 'The scheduler does not appear to be running'
  meaning: 'the scheduler of Airflow gives no sign of life: nothing is started until it runs'
  advice: 'Look at the pod of the scheduler first, its last log and its restarts'
  examples: 'The scheduler does not appear to be running. Last heartbeat was received 5 minutes ago.'
