package io.tidemark.tools.cluster.change;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tidemark.node.Node;
import io.tidemark.node.cluster.member.RaftMember;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.StartRefusedException;
import java.lang.reflect.Field;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;

/**
 * What a server process runs, in this JVM. Closing it stands for a crash: it returns no ranges and
 * hands over no leadership. The product has no such way to stop, so this reaches into {@link Node}.
 */
final class RunningNode {

  private final NodeConfig config;
  private final HttpPort http;
  private final Node node;
  private final Thread starter;
  private volatile String end = "";
  private boolean closed;

  RunningNode(NodeConfig config, HttpPort http) {
    this.config = config;
    this.http = http;
    node = newNode();
    http.serve(node);
    starter = Thread.ofPlatform().daemon().name("start-" + config.name()).unstarted(this::run);
    starter.start();
  }

  private Node newNode() {
    return new Node(
        config,
        new SimpleMeterRegistry(),
        fault -> exit("halted: " + fault.detail()),
        InstantSource.system(),
        System::nanoTime);
  }

  private void run() {
    try {
      node.run();
    } catch (StartRefusedException | InterruptedException | RuntimeException e) {
      exit("did not start: " + e);
    }
  }

  private void exit(String reason) {
    if (end.isEmpty()) {
      end = reason;
      Thread.ofPlatform().daemon().start(this::close);
    }
  }

  Optional<RaftServer.Division> raft() {
    return member()
        .filter(_ -> end.isEmpty())
        .map(member -> (RaftServer.Division) read(read(member, "division"), "division"));
  }

  boolean isUp() {
    return end.isEmpty();
  }

  String describe() {
    return end.isEmpty() ? raft().map(RunningNode::describe).orElse("") + failedChecks() : end;
  }

  private List<String> failedChecks() {
    return node.health().checks().stream()
        .filter(check -> !check.ok())
        .map(check -> check.detail())
        .toList();
  }

  private static String describe(RaftServer.Division raft) {
    return "%s in term %d, last entry %s, applied %d, %s; "
        .formatted(
            raft.getInfo().getCurrentRole(),
            raft.getInfo().getCurrentTerm(),
            raft.getRaftLog().getLastEntryTermIndex(),
            raft.getInfo().getLastAppliedIndex(),
            raft.getRaftConf());
  }

  synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    end = end.isEmpty() ? "crashed" : end;
    http.serve(newNode()); // It never starts, and so refuses every request.
    try {
      starter.interrupt();
      starter.join();
      stop("drainThread");
      stop("scheduler");
      member().ifPresent(RaftMember::close);

      // Without its member, a drain only ends the node's remaining threads.
      field(node, "member").set(node, null);
      Thread.ofVirtual().start(node::drain);
    } catch (InterruptedException | IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private void stop(String executor) throws InterruptedException {
    ExecutorService threads = (ExecutorService) read(node, executor);
    threads.shutdown();
    var _ = threads.awaitTermination(1, TimeUnit.SECONDS);
  }

  private Optional<RaftMember> member() {
    return Optional.ofNullable((RaftMember) read(node, "member"));
  }

  private static Object read(Object owner, String name) {
    try {
      return field(owner, name).get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Field field(Object owner, String name) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(e);
    }
  }
}
