name: a web application
rank: 70
leadership: separate
recognise:
- images: [gitlab, gitlab-ce, gitlab-ee, gitea, gogs, forgejo, wordpress, nextcloud, drupal, joomla, mediawiki, ghost, artifactory, artifactory-pro, artifactory-oss, atlantis, pmm-server, cloudbeaver, vaultwarden, n8n, registry, jira-software, confluence, moodle, odoo, redmine, mattermost-team-edition, home-assistant, minecraft-server, notebook, mattermost-enterprise-edition, rocket.chat, mlflow, metabase, synapse, teamcity-server, bitbucket, node-red, ollama, open-webui, plex, pms-docker, jellyfin, uptime-kuma, docker-mailserver, spire-server]
replication:
  needed: one
storage:
  only-in-volumes: true
clients:
  web-application: true
source: general knowledge
