package io.tidemark.jepsen.db;

import io.tidemark.jepsen.client.ApiKey;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.history.Operation;
import io.tidemark.jepsen.os.DiskStalls;
import io.tidemark.jepsen.os.Network;
import io.tidemark.jepsen.os.PreloadedLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The cluster under test. Each node is a process of the packaged distribution on its own host. The
 * nodes always stop when this JVM exits.
 */
public final class Db implements AutoCloseable {
  /** The timeout for steps that should take seconds. */
  public static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The subdirectory of a run that holds the nodes' files. */
  public static final String DATA = "data";

  /** A host on the same network where no node of the cluster runs. */
  public static final String OUTSIDE_HOST = "out";

  /** The route of the encryption status. */
  public static final String ENCRYPTION = "/v1/cluster/encryption";

  /** The library that records what nodes have fsynced. It is stored next to their directories. */
  static final String FSYNC_LIBRARY = "forced.so";

  private static final int POLL_MILLIS = 50;

  private final Network network;
  private final HttpClient http;
  private final ApiKey key = new ApiKey();
  private final List<String> command;
  private final MasterKeyFile masterKeys;
  private final List<Node> voters = new ArrayList<>();
  private final List<Node> spares = new ArrayList<>();
  private final List<Node> issuers = new ArrayList<>();
  private final Thread atExit = new Thread(this::end);
  private volatile @Nullable Archive archive;

  private Db(Network network, HttpClient http, List<String> command, MasterKeyFile masterKeys) {
    this.network = network;
    this.http = http;
    this.command = command;
    this.masterKeys = masterKeys;
  }

  /**
   * Sets up hosts; starts nothing.
   *
   * @param plan how many nodes, and what they run
   * @param directory the run's directory, for data and logs
   */
  public static Db setUp(DbPlan plan, Path directory) throws IOException {
    Network network = Network.create();
    Db db =
        new Db(
            network,
            NodeClient.connections(),
            Launch.words(plan),
            new MasterKeyFile(directory.resolve(DATA)));
    Runtime.getRuntime().addShutdownHook(db.atExit);
    Path data = Files.createDirectories(directory.resolve(DATA));
    Path logs = Files.createDirectories(directory.resolve("logs"));
    if (plan.powerCuts()) {
      PreloadedLibrary.compile(data.resolve(FSYNC_LIBRARY));
    }
    if (plan.diskStalls()) {
      PreloadedLibrary.compile(data.resolve(DiskStalls.LIBRARY));
    }
    List<String> names =
        IntStream.rangeClosed(1, plan.voters() + plan.spares()).mapToObj(i -> "n" + i).toList();
    PeerCertificates certificates =
        plan.peerTls() ? PeerCertificates.make(plan, data.resolve("certificates"), names) : null;
    for (String name : names) {
      network.add(name);
      List<String> tls = certificates == null ? List.of() : certificates.flags(name);
      List<String> zone =
          plan.zones()
              ? List.of("--zone", name, "--preferred-leader-zone", names.getFirst())
              : List.of();
      Node node =
          new Node(
              name,
              network,
              plan,
              data.resolve(name),
              logs.resolve(name + ".log"),
              db.http,
              db.key,
              () -> Stream.of(tls, zone, db.memberFlags()).flatMap(List::stream).toList());
      (db.voters.size() < plan.voters() ? db.voters : db.spares).add(node);
    }
    for (int i = 1; i <= plan.issuers(); i++) {
      String name = Operation.ISSUER_PREFIX + i;
      network.add(name);
      List<String> tls = certificates == null ? List.of() : certificates.issuerFlags();
      db.issuers.add(
          new Node(
              name,
              network,
              plan,
              data.resolve(name),
              logs.resolve(name + ".log"),
              db.http,
              db.key,
              () -> tls));
    }
    network.add(OUTSIDE_HOST);
    if (plan.hostNames()) {
      for (Node node : db.allNodes()) {
        names.forEach(name -> node.hostNames().resolve(name, network.addressOf(name)));
      }
    }
    return db;
  }

  private List<String> memberFlags() {
    List<String> archiveFlags = archive == null ? List.of() : archive.serverFlags();
    return Stream.concat(masterKeys.serverFlags().stream(), archiveFlags.stream()).toList();
  }

  /** Starts an object store in the run's directory. Members get its location at every start. */
  public void setUpArchive(Path directory) throws IOException {
    Path objects = directory.resolve(DATA).resolve("minio");
    archive = new Archive(this, Bucket.start(objects, directory.resolve("logs/minio.log")));
  }

  /**
   * Returns the archive.
   *
   * @throws IllegalStateException if none was set up
   */
  public Archive archive() {
    if (archive == null) {
      throw new IllegalStateException("this run has no archive");
    }
    return archive;
  }

  /** Returns the address at which nodes reach services on the clients' host. */
  public String clientHost() {
    return network.addressOfClients();
  }

  /** Sends requests to a node that runs on {@link #OUTSIDE_HOST}. */
  public NodeClient outsideClient() {
    return new NodeClient(
        http, new ApiKey(), "%s:%d".formatted(network.addressOf(OUTSIDE_HOST), Node.HTTP_PORT));
  }

  /** The nodes that form the cluster. */
  public List<Node> nodes() {
    return List.copyOf(voters);
  }

  /** Nodes that may join it. */
  public List<Node> spares() {
    return List.copyOf(spares);
  }

  /** The nodes without a disk or a vote. */
  public List<Node> issuers() {
    return List.copyOf(issuers);
  }

  /** Returns the nodes that clients use: those that form the cluster, and the issuers. */
  public List<Node> serving() {
    return Stream.concat(voters.stream(), issuers.stream()).toList();
  }

  /** Returns all nodes, including spares and issuers. */
  public List<Node> allNodes() {
    return Stream.of(voters, spares, issuers).flatMap(List::stream).toList();
  }

  /** All nodes but one. */
  public List<Node> others(Node node) {
    return voters.stream().filter(other -> other != node).toList();
  }

  /** Returns the command prefix that launches the distribution. */
  public List<String> command() {
    return command;
  }

  /** Returns the master keys. Nodes get them at every start after the first key was added. */
  public MasterKeyFile masterKeys() {
    return masterKeys;
  }

  public Network network() {
    return network;
  }

  /** Returns the value of {@code --peers}. */
  public String peers() {
    return peers(voters);
  }

  private static String peers(List<Node> nodes) {
    return nodes.stream().map(Node::peer).collect(Collectors.joining(","));
  }

  /** Starts a node of the cluster. */
  public void start(Node node) {
    node.start(peers(), List.of());
  }

  /** Starts a node that joins the cluster. */
  public void startJoining(Node node) {
    String list = voters.contains(node) ? peers() : peers() + "," + node.peer();
    node.start(list, List.of("--join", "existing"));
  }

  /** Starts every cluster node that is not running. */
  public void startAll() {
    voters.stream().filter(node -> !node.isAlive()).forEach(this::start);
  }

  /**
   * Enforces authentication. All clients and commands of the run then present a root key.
   *
   * @throws IllegalStateException if a node rejects the change
   */
  public void enforceAccess() {
    NodeClient client = voters.getFirst().client();
    String file = client.get("/v1/access/proof").body().path("file").asString();
    ObjectNode proof = JsonNodeFactory.instance.objectNode();
    try {
      proof.put("proof", Files.readString(Path.of(file)).strip());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the proof of disk access", e);
    }
    CallResult made = client.post("/v1/access/root-key", proof.toString());
    key.set(made.body().path("key").asString());
    CallResult enforced = client.put("/v1/access", "{\"mode\":\"enforce\"}", null);
    if (!enforced.isOk()) {
      throw new IllegalStateException(
          "access is not enforced: %s, %s".formatted(made.error(), enforced));
    }
  }

  /** Returns the API key for commands; empty while none is needed. */
  String apiKey() {
    return key.text();
  }

  /** Waits until all cluster nodes are ready. Returns false on timeout. */
  public boolean awaitAllReady(Duration atMost) {
    return await(atMost, () -> voters.stream().allMatch(Node::isReady));
  }

  /** Waits until all cluster nodes and issuers fully serve requests. Returns false on timeout. */
  public boolean awaitAllServing(Duration atMost) {
    return await(atMost, this::allServe);
  }

  /** Probes all nodes in parallel, so that the latencies of their first responses do not add up. */
  private boolean allServe() {
    List<Callable<Boolean>> probes = new ArrayList<>();
    serving().forEach(node -> probes.add(node::serves));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return threads.invokeAll(probes).stream().allMatch(Future::resultNow);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  /** Waits for a condition. Returns false on timeout. */
  public static boolean await(Duration atMost, BooleanSupplier condition) {
    long deadline = System.nanoTime() + atMost.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        return false;
      }
      pause(Duration.ofMillis(POLL_MILLIS));
    }
    return true;
  }

  /**
   * Waits for a condition that should hold within seconds.
   *
   * @throws IllegalStateException with the given message, on timeout
   */
  public static void require(String otherwise, BooleanSupplier condition) {
    if (!await(PATIENCE, condition)) {
      throw new IllegalStateException(otherwise);
    }
  }

  /** Sleeps. The duration of a fault is part of the test plan. */
  public static void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private static IllegalStateException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new IllegalStateException("the run was interrupted", e);
  }

  /** Returns the node that most live nodes report as leader, if it is alive. */
  public Optional<Node> leader() {
    Map<String, Long> named =
        voters.stream()
            .filter(Node::isAlive)
            .map(node -> node.client().get("/v1/cluster?consistency=local").body())
            .map(cluster -> cluster.path("leader"))
            .filter(JsonNode::isString)
            .collect(Collectors.groupingBy(JsonNode::asString, Collectors.counting()));
    return named.entrySet().stream()
        .max(Map.Entry.comparingByValue(Comparator.naturalOrder()))
        .flatMap(
            entry -> allNodes().stream().filter(n -> n.name().equals(entry.getKey())).findAny())
        .filter(Node::isAlive);
  }

  /** Stops a node. A failure must not prevent stopping the others. */
  private void end() {
    for (Node node : allNodes()) {
      try {
        node.close();
      } catch (IllegalStateException e) {
        System.err.println("%s was not cleaned up: %s".formatted(node, e.getMessage()));
      }
    }
    if (archive != null) {
      archive.close();
    }
    network.close();
  }

  @Override
  public void close() {
    end();
    Runtime.getRuntime().removeShutdownHook(atExit);
    http.close();
  }
}
