# A three-node cluster:
#
#   docker compose -f docker/compose.yaml up -d
#
# HTTP is on 127.0.0.1, ports 8080 to 8082, and requires an API key. This prints the root key:
#
#   docker compose -f docker/compose.yaml exec -T n1 tidemark access show-key
#
# With --scale issuer=4 also four issuer nodes, which clients reach through the load balancer.
# With --profile balancer also HAProxy on port 8090, and with --profile observability Prometheus on
# 9090 and Grafana on 3000. See docs/operations/docker.md.
services:
  # Generates the root key of a new cluster, once, and exits.
  root-key:
    extends: {file: node.yaml, service: node}
    # The image of all services, which must therefore depend on this one. Parallel builds of one tag can collide.
    build:
      context: ..
      dockerfile: docker/Dockerfile
      args:
        DISTRIBUTION: ${TIDEMARK_DISTRIBUTION:-sources}
    command: ["access", "draw", "--if-missing", "/run/tidemark/root.key"]
    volumes: ["keys:/run/tidemark"]
    restart: "no"

  # Generates the master key, once, and exits. It encrypts a new cluster; an existing one stays as it is. The key has
  # a volume of its own, which only the nodes mount. If you lose the key, you lose the data.
  master-key:
    extends: {file: node.yaml, service: node}
    depends_on: [root-key] # Only so that they don't initialise the volume "keys" at the same time.
    command: ["encryption", "keygen", "--if-missing", "/run/tidemark-master/master.key"]
    volumes: ["master-key:/run/tidemark-master"]
    restart: "no"

  n1:
    extends: {file: node.yaml, service: node}
    depends_on:
      root-key: {condition: service_completed_successfully}
      master-key: {condition: service_completed_successfully}
    environment: {TIDEMARK_NAME: n1}
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["n1:/var/lib/tidemark", "master-key:/run/tidemark-master:ro"]
  n2:
    extends: {file: node.yaml, service: node}
    depends_on:
      root-key: {condition: service_completed_successfully}
      master-key: {condition: service_completed_successfully}
    environment: {TIDEMARK_NAME: n2}
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["n2:/var/lib/tidemark", "master-key:/run/tidemark-master:ro"]
  n3:
    extends: {file: node.yaml, service: node}
    depends_on:
      root-key: {condition: service_completed_successfully}
      master-key: {condition: service_completed_successfully}
    environment: {TIDEMARK_NAME: n3}
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["n3:/var/lib/tidemark", "master-key:/run/tidemark-master:ro"]

  # Nodes without a disk or a vote. They get no keys, and their names are their containers' host names.
  issuer:
    extends: {file: node.yaml, service: container}
    depends_on: [n1, n2, n3] # So that "down" stops them while they can still return their ranges.
    command: ["issuer"]
    deploy:
      replicas: ${TIDEMARK_ISSUERS:-0}
    environment:
      - TIDEMARK_PEERS=n1=n1:7400,n2=n2:7400,n3=n3:7400
      - TIDEMARK_JAVA_OPTS
    # Otherwise Docker creates a volume here, because the image declares one.
    tmpfs: ["/var/lib/tidemark:ro"]

  balancer:
    image: haproxy:3.0
    profiles: [balancer]
    command: ["haproxy", "-W", "-db", "-f", "/etc/tidemark/haproxy.cfg"]
    ports: ["127.0.0.1:8090:8090"]
    # The nodes trust this name.
    networks: {default: {aliases: [trusted-balancer]}}
    volumes: ["./haproxy/haproxy.cfg:/etc/tidemark/haproxy.cfg:ro"]
    user: "65532"
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped

  # Creates a key for Prometheus, once. Retries until the cluster is up.
  monitor-key:
    extends: {file: node.yaml, service: node}
    profiles: [observability]
    depends_on: {root-key: {condition: service_completed_successfully}}
    command: ["key", "create", "--role", "monitor", "--description", "Prometheus", "--save", "/run/tidemark/monitor.key"]
    volumes: ["keys:/run/tidemark"]
    restart: on-failure

  prometheus:
    image: prom/prometheus:v3.5.0
    profiles: [observability]
    depends_on: [monitor-key]
    command:
      - --config.file=/etc/tidemark/prometheus.yaml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus:/etc/tidemark:ro
      - ./prometheus/targets/three.yaml:/etc/tidemark-targets.yaml:ro
      - keys:/run/tidemark:ro
      - prometheus:/prometheus
    group_add: ["65532"] # The owner of the key file.
    restart: unless-stopped

  grafana:
    image: grafana/grafana-oss:12.2.0
    profiles: [observability]
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/tidemark/dashboards/tidemark.json
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/etc/tidemark/dashboards:ro
      - grafana:/var/lib/grafana
    restart: unless-stopped

volumes:
  n1:
  n2:
  n3:
  state:
  archive:
  keys:
  master-key:
  prometheus:
  grafana:
