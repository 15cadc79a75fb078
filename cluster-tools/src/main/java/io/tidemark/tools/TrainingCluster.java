package io.tidemark.tools;

import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.config.ClientPorts;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.IssuerConfig;
import io.tidemark.node.config.LoadedIssuerConfig;
import io.tidemark.node.config.MasterKeyConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfig.StartOptions;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.config.PeerTls;
import io.tidemark.node.config.UpgradeMode;
import io.tidemark.node.config.Zones;
import io.tidemark.node.identity.StartRefusedException;
import io.tidemark.server.Member;
import io.tidemark.server.ServingMember;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.demo.DemoNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Two members in this process, on free ports. Many of a server's classes handle peer traffic, so a
 * single member would leave them out of the AOT cache. They encrypt their data, which loads the
 * ciphers in addition to what other clusters need. Not thread-safe.
 */
final class TrainingCluster implements AutoCloseable {
  private static final int NODES = 2;

  /** Members wait for each other at startup, so one failure blocks all of them. */
  private static final long START_SECONDS_MAX = 90;

  private final Member.Start start;
  private final List<NodeConfig> configs;
  private final ExecutorService threads = Executors.newFixedThreadPool(NODES);
  private final List<Member> members = new ArrayList<>();

  /**
   * Configures a cluster without starting it.
   *
   * @param directory the parent of the members' data directories
   */
  TrainingCluster(Member.Start start, Path directory) throws IOException {
    this.start = start;
    List<HostPort> addresses = freeAddresses();
    TreeMap<NodeName, HostPort> peers = new TreeMap<>();
    for (int i = 0; i < NODES; i++) {
      peers.put(new NodeName("n" + (i + 1)), addresses.get(NODES + i));
    }
    Path keyFile =
        Files.writeString(directory.resolve("master.key"), MasterKey.generate().reveal());
    MasterKeyConfig keys = new MasterKeyConfig(keyFile, null);
    List<NodeConfig> all = new ArrayList<>();
    peers.forEach(
        (name, raft) ->
            all.add(
                new NodeConfig(
                    name,
                    directory.resolve(name.toString()),
                    ClientPorts.of(addresses.get(all.size())),
                    raft,
                    peers,
                    StartOptions.DEFAULT,
                    NodeLimits.DEFAULT,
                    /* backup= */ null,
                    PeerTls.OFF,
                    UpgradeMode.AUTOMATIC,
                    /* outboundCaFile= */ null,
                    keys,
                    Zones.NONE,
                    null)));
    this.configs = all;
  }

  /** Returns the members' HTTP endpoints. */
  List<Endpoint> endpoints() {
    return configs.stream()
        .map(config -> Endpoint.parse(config.ports().http().toString()))
        .toList();
  }

  /**
   * Starts all members with their existing data, if any.
   *
   * @return whether all of them started
   */
  boolean start() throws InterruptedException {
    List<Callable<Member>> starts = new ArrayList<>();
    configs.forEach(config -> starts.add(() -> start.start(config)));
    for (Future<Member> started : threads.invokeAll(starts, START_SECONDS_MAX, TimeUnit.SECONDS)) {
      if (started.state() == Future.State.SUCCESS) {
        members.add(started.resultNow());
      }
    }
    return members.size() == NODES;
  }

  /** Stops the members one at a time. */
  void stop() {
    members.forEach(Member::drain);
    members.clear();
  }

  @Override
  public void close() {
    stop();
    threads.shutdownNow();
  }

  /** Finds free ports. Another process may take one before it is used. */
  private static List<HostPort> freeAddresses() throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      List<HostPort> free = new ArrayList<>();
      for (int i = 0; i < 2 * NODES; i++) {
        ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral(DemoNode.HOST));
        sockets.add(socket);
        free.add(new HostPort(DemoNode.HOST, socket.getLocalPort()));
      }
      return free;
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }

  /**
   * Starts an issuer for the running cluster, and returns its endpoint. It stops with the cluster.
   */
  Endpoint startIssuer() throws IOException, InterruptedException, StartRefusedException {
    HostPort http = freeAddresses().getFirst();
    NodeConfig voter = configs.getFirst();
    Map<String, String> flags =
        Map.of(
            "name", "issuer", "http", http.toString(), "peers", voter.name() + "=" + voter.raft());
    LoadedIssuerConfig loaded = NodeConfigLoader.loadIssuer("", flags, Map.of());
    IssuerConfig config = Objects.requireNonNull(loaded.config(), loaded.messages().toString());
    // It stops first, while it can still return its IDs.
    members.addFirst(ServingMember.startIssuer(config, loaded.values()));
    return Endpoint.parse(http.toString());
  }
}
