# Three nodes with TLS on one machine. In the directory of the unpacked distribution:
#
#   docker compose -f deployment/compose.yaml up -d
#   docker compose -f deployment/compose.yaml exec node-1 ngrid-check
#
name: ngrid

x-environment: &environment
  NGRID_PEERS: node-1:7400, node-2:7400, node-3:7400
  # For a Prometheus on this network. The console still accepts only loopback connections; see docs/operate/deployment.md.
  NGRID_HTTP_HOST: 0.0.0.0
  # AMQP with TLS, for clients on this network. They need a user; see docs/operate/deployment.md.
  NGRID_AMQP_HOST: 0.0.0.0
  NGRID_AMQP_PORT: 5671
  # A backup every night, in a volume that all nodes share; see docs/operate/containers.md.
  NGRID_BACKUP_CRON: 30 2 * * *
  NGRID_BACKUP_DIRECTORY: /backup
  NGRID_QUEUE_ORDERS_NAME: orders
  NGRID_JAVA_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError

x-container: &container
  build:
    context: ..
    dockerfile: deployment/Dockerfile
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-node: &node
  <<: *container
  init: true
  restart: unless-stopped
  # Workers finish their elements, and the leader hands over, within this time.
  stop_grace_period: 60s
  depends_on:
    certificates:
      condition: service_completed_successfully
  healthcheck:
    test: [CMD, curl, --fail-with-body, --silent, --show-error, --noproxy, "*", "http://127.0.0.1:8181/ngrid-metrics/ready"]
    interval: 10s
    timeout: 5s
    start_period: 2m

services:
  # Every node can read all keys in this volume. On several machines, give each node only its own directory.
  certificates:
    <<: *container
    entrypoint: [ngrid-tls-init, tls, node-1@node-1, node-2@node-2, node-3@node-3]
    volumes: ["certificates:/var/lib/ngrid"]
    tmpfs: [/tmp]

  node-1:
    <<: *node
    hostname: node-1
    environment:
      <<: *environment
      NGRID_NODE_ID: node-1
      NGRID_HOST: node-1
      NGRID_TLS_CERTIFICATE: /etc/ngrid/tls/node-1/certificate.pem
      NGRID_TLS_KEY: /etc/ngrid/tls/node-1/key.pem
      NGRID_TLS_TRUSTED: /etc/ngrid/tls/node-1/trusted.pem
      NGRID_AMQP_TLS_CERTIFICATE: /etc/ngrid/tls/node-1/certificate.pem
      NGRID_AMQP_TLS_KEY: /etc/ngrid/tls/node-1/key.pem
    volumes: ["node-1:/var/lib/ngrid", "certificates:/etc/ngrid:ro", "backups:/backup"]

  node-2:
    <<: *node
    hostname: node-2
    environment:
      <<: *environment
      NGRID_NODE_ID: node-2
      NGRID_HOST: node-2
      NGRID_TLS_CERTIFICATE: /etc/ngrid/tls/node-2/certificate.pem
      NGRID_TLS_KEY: /etc/ngrid/tls/node-2/key.pem
      NGRID_TLS_TRUSTED: /etc/ngrid/tls/node-2/trusted.pem
      NGRID_AMQP_TLS_CERTIFICATE: /etc/ngrid/tls/node-2/certificate.pem
      NGRID_AMQP_TLS_KEY: /etc/ngrid/tls/node-2/key.pem
    volumes: ["node-2:/var/lib/ngrid", "certificates:/etc/ngrid:ro", "backups:/backup"]

  node-3:
    <<: *node
    hostname: node-3
    environment:
      <<: *environment
      NGRID_NODE_ID: node-3
      NGRID_HOST: node-3
      NGRID_TLS_CERTIFICATE: /etc/ngrid/tls/node-3/certificate.pem
      NGRID_TLS_KEY: /etc/ngrid/tls/node-3/key.pem
      NGRID_TLS_TRUSTED: /etc/ngrid/tls/node-3/trusted.pem
      NGRID_AMQP_TLS_CERTIFICATE: /etc/ngrid/tls/node-3/certificate.pem
      NGRID_AMQP_TLS_KEY: /etc/ngrid/tls/node-3/key.pem
    volumes: ["node-3:/var/lib/ngrid", "certificates:/etc/ngrid:ro", "backups:/backup"]

volumes:
  backups:
  certificates:
  node-1:
  node-2:
  node-3:
