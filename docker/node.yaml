# What all nodes have in common; see compose.yaml.
services:
  node:
    image: ${TIDEMARK_IMAGE:-tidemark:latest}
    build:
      context: ..
      dockerfile: docker/Dockerfile
      args:
        DISTRIBUTION: ${TIDEMARK_DISTRIBUTION:-sources}
    environment:
      # Who forms a new cluster: all of these, when all are there and empty. Nodes that come later
      # are added; nothing here needs to change for that.
      TIDEMARK_PEERS: n1=n1:7400,n2=n2:7400,n3=n3:7400
      # For a node with an empty volume that is to join a cluster: TIDEMARK_JOIN=existing docker compose ...
      TIDEMARK_JOIN:
      TIDEMARK_ENDPOINTS: http://n1:8080,http://n2:8080,http://n3:8080
      # The key by which a new cluster begins, which the service "root-key" draws. A cluster that exists
      # stays as it is. Commands in the containers show it.
      TIDEMARK_ROOT_KEY_FILE: /run/tidemark/root.key
      TIDEMARK_API_KEY_FILE: /run/tidemark/root.key
      # More options for the server's JVM: TIDEMARK_JAVA_OPTS='-Xmx300m' docker compose ...
      TIDEMARK_JAVA_OPTS:
      # More of TIDEMARK_* in docs/reference/configuration.md.
    volumes: ["keys:/run/tidemark:ro"]
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    sysctls:
      # A peer that vanished with its address is given up after some 13 s, not after 15 minutes.
      net.ipv4.tcp_retries2: 5
    mem_limit: ${TIDEMARK_MEMORY:-512m}
    restart: unless-stopped
    # A drain takes 9 s at most.
    stop_grace_period: 20s
    healthcheck:
      # Here an unhealthy container is shown, never killed; so it may say that a node can't issue.
      test: ["CMD", "/opt/tidemark/runtime/bin/java", "@/opt/tidemark/conf/probe", "readiness"]
      interval: 10s
      timeout: 3s
      retries: 2
      start_period: 60s
    logging:
      driver: json-file
      options:
        max-size: 10m
        max-file: "5"
