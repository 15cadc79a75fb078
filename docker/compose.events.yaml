# The audit trail and daily ID counts, in PostgreSQL and on a dashboard:
#
#   EVENTS_PASSWORD=... docker compose -f docker/compose.yaml -f docker/compose.events.yaml up -d
#
# Grafana is on 127.0.0.1, port 3001. See docs/guides/shipping-events.md.
services:
  # Creates, once, a read-only key for the events of all tenants. Retries until the cluster is up.
  events-key:
    extends: {file: node.yaml, service: node}
    depends_on: {root-key: {condition: service_completed_successfully}}
    command: ["key", "create", "--role", "cluster-auditor", "--description", "tidemark ship", "--save", "/run/tidemark/cluster-auditor.key"]
    volumes: ["keys:/run/tidemark"]
    restart: on-failure

  ship:
    image: ${TIDEMARK_IMAGE:-tidemark:latest}
    depends_on: [events-key, events-database]
    command: ["ship", "--metrics", "0.0.0.0:9464", "--to", "postgresql://tidemark@events-database/tidemark"]
    environment:
      TIDEMARK_ENDPOINTS: http://n1:8080,http://n2:8080,http://n3:8080
      TIDEMARK_API_KEY_FILE: /run/tidemark/cluster-auditor.key
      PGPASSWORD: ${EVENTS_PASSWORD:?choose a password for the database of events}
    volumes: ["keys:/run/tidemark:ro"]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    healthcheck: {disable: true} # The image's check applies only to a node.
    restart: unless-stopped

  events-database:
    image: postgres:17
    environment:
      POSTGRES_USER: tidemark
      POSTGRES_PASSWORD: ${EVENTS_PASSWORD:?choose a password for the database of events}
    volumes:
      - ./events/reader.sql:/docker-entrypoint-initdb.d/reader.sql:ro
      - events:/var/lib/postgresql/data
    restart: unless-stopped

  events-dashboard:
    image: grafana/grafana-oss:12.2.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/tidemark/events.json
    ports: ["127.0.0.1:3001:3000"]
    volumes:
      - ./events/datasource.yaml:/etc/grafana/provisioning/datasources/events.yaml:ro
      - ./events/dashboards.yaml:/etc/grafana/provisioning/dashboards/events.yaml:ro
      - ./events/events.json:/etc/tidemark/events.json:ro
    restart: unless-stopped

volumes:
  events:
