package io.tidemark.tools.cluster.change;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.tools.FreePorts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** A node's settings and addresses, which outlast its crashes. */
final class Machine {

  private final String name;
  private final Map<String, String> settings = new HashMap<>();
  private final HttpPort http = HttpPort.take();
  private final int raftPort = FreePorts.row(1);
  private volatile @Nullable RunningNode node;

  Machine(String name) {
    this.name = name;
    set("name", name).set("http", http.address()).set("raft", raftAddress());
  }

  Machine set(String setting, Object value) {
    settings.put(setting, value.toString());
    return this;
  }

  String name() {
    return name;
  }

  String url() {
    return "http://" + http.address();
  }

  String raftAddress() {
    return "127.0.0.1:" + raftPort;
  }

  /** Starts the node, and doesn't wait for its peers. */
  void start() {
    crash();
    LoadedConfig loaded = NodeConfigLoader.load("", settings, Map.of());
    node =
        new RunningNode(
            assertInstanceOf(LoadedConfig.Valid.class, loaded, loaded::toString).config(), http);
  }

  void crash() {
    running().ifPresent(RunningNode::close);
  }

  void discard() {
    crash();
    http.giveBack();
  }

  boolean isUp() {
    return running().filter(RunningNode::isUp).isPresent();
  }

  /** Returns the node's Raft server, unless the node is down or waits to be let in. */
  Optional<RaftServer.Division> raft() {
    return running().flatMap(RunningNode::raft);
  }

  boolean leads() {
    return raft().filter(raft -> raft.getInfo().isLeader()).isPresent();
  }

  boolean knowsALeader() {
    return raft().map(raft -> raft.getInfo().getLeaderId()).isPresent();
  }

  String describe() {
    return name + ": " + running().map(RunningNode::describe).orElse("never started");
  }

  private Optional<RunningNode> running() {
    return Optional.ofNullable(node);
  }

  @Override
  public String toString() {
    return name;
  }
}
