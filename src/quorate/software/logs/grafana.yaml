software: Grafana
servers: [grafana]
phrases:
- kind: twice
  pattern: 'Only one datasource per organization can be marked as (?P<value>default)'
  meaning: 'two data sources of Grafana are both marked as the default'
  advice: 'Set isDefault: false in all but one. Charts add one of their own: kube-prometheus-stack with grafana.sidecar.datasources.defaultDatasourceEnabled, loki-stack with loki.isDefault'
  examples: 'Datasource provisioning error: datasource.yaml config is invalid. Only one datasource per organization can be marked as default'
- kind: harmless
  pattern: 'Failed to look up user based on cookie|user token not found|failed to look up session from cookie'
  meaning: 'a browser still has the cookie of an old session: that person logs in again'
  examples: 't=2026-05-05T17:19:53+0000 lvl=eror msg="Failed to look up user based on cookie" logger=context error="user token not found"'
- kind: harmless
  pattern: 'failed to get (?:stable|latest\.json) (?:version|repo) from |Update check failed'
  meaning: 'Grafana cannot ask grafana.com for updates, which it does not need'
  examples: 'logger=grafana.update.checker level=error msg="Update check failed" error="failed to get stable version from grafana.com: EOF"'
- kind: other-address
  pattern: '\borigin not allowed\b'
  meaning: 'Grafana is called by another host name than the browser shows, as the proxy in front of it changes the Host header'
  advice: 'Let the proxy pass on the Host header of the browser (nginx: proxy_set_header Host $http_host), and set root_url to that address. Where the proxy cannot, name the host in csrf_trusted_origins'
  examples: 'POST /api/ds/query 403 origin not allowed'
- kind: other-address
  pattern: 'login\.OAuthLogin\(missing'
  meaning: 'the login comes back to another address than the one where it began, so the cookie is missing'
  advice: 'Set root_url to exactly the address in the browser, with https if it has it, and register the same address at the provider of the login'
  examples: 'level=error msg=login.OAuthLogin(missing saved state)'
- kind: other-address
  pattern: 'Grafana has failed to load its application files'
  meaning: 'Grafana is served below another path than it knows'
  advice: 'Set root_url to the whole address with its path, and serve_from_sub_path = true unless the proxy cuts the path off'
  examples: "If you're seeing this Grafana has failed to load its application files"
