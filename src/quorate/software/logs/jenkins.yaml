software: Jenkins
servers: [jenkins]
phrases:
- kind: plugin
  pattern: 'depends on (?P<value>[\w.-]+:[\w.-]+), but there is an older version defined on the top level|Plugin prerequisites not met'
  meaning: 'a plugin of Jenkins is pinned to an older version than other plugins need ({value})'
  advice: 'Raise that plugin in the list of plugins to the version that the log names (controller.installPlugins of the chart), or name no versions for those that others bring along'
  examples: 'Plugin git:5.2.0 (via credentials:1311.vcf0a_900b_37c2) depends on structs:337.v1b_04ea_4df7c8, but there is an older version defined on the top level - structs:325.vcb_307d2a_2782'
- kind: refused
  pattern: '(?:https?://{host}\S* )?provided port:{port} is not reachable'
  meaning: 'the agent reaches the web page of Jenkins, but not its port for agents'
  advice: 'Add the port for agents (50000) to the Service of Jenkins, or name the Service that has it as the Jenkins tunnel (HOST:PORT without http). Or let agents connect by WebSocket, which needs no second port'
  examples: 'java.io.IOException: http://ci.tools.svc.cluster.local:8080/ provided port:50000 is not reachable on host ci.tools.svc.cluster.local'
- kind: not-a-member
  pattern: 'Unknown client name: {name}'
  meaning: 'Jenkins no longer knows this agent: it had given it up before its pod connected'
  advice: 'Let Jenkins wait longer for its agents (slaveConnectTimeout, 100 seconds in old versions), and look what makes their start slow: mostly the pull of an image'
  examples: 'ConnectionRefusalException: Unknown client name: default-x7k2p'
- kind: twice
  pattern: '{name} is already connected to this controller'
  meaning: 'a second agent comes with the name of one that is connected'
  advice: 'Give each agent a name and a secret of its own: a Deployment with several replicas starts the same agent several times'
  examples: 'The server rejected the connection: linux-1 is already connected to this controller. Rejecting this connection.'
- kind: other-address
  pattern: 'No valid crumb was included in (?:the )?request'
  meaning: 'Jenkins does not find its mark against forged requests: a proxy or a second address changes the session between two requests'
  advice: 'Set the Jenkins URL to the address in the browser, and let the proxy pass on the headers and cookies. Scripts should log in with an API token, which needs no crumb'
  risk: 'do not switch the protection off: it is meant for browsers'
  examples: 'HTTP ERROR 403 No valid crumb was included in the request'
- kind: not-applied
  pattern: 'Pod has terminated containers: \S+ \({name}'
  meaning: 'a container of the pod for the build ended at once, so the agent never connected'
  advice: 'Give containers besides jnlp a command that stays (command: sleep, args: 99d), and leave command and args of jnlp as the image has them. The log of that container says more'
  examples: 'java.lang.IllegalStateException: Pod has terminated containers: ci/build-4cjk4 (jnlp)'
