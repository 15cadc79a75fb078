package io.tidemark.node.cluster.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.network.PortForward;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigs;
import io.tidemark.node.log.Submission;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The connection that carries entries stalls for good, while that for heartbeats works. */
@Tag("slow")
@Timeout(180)
final class StalledEntriesTest {

  private static final String MARKER = "stalls-here";

  @TempDir Path root;

  private final AtomicBoolean stalled = new AtomicBoolean();

  private enum Lost {
    REQUESTS,
    RESPONSES
  }

  @Test
  void anEntryWhoseAcknowledgementStallsIsCommitted() throws Exception {
    assertRecovers(Lost.RESPONSES);
  }

  @Test
  @Tag("release")
  void anEntryThatStallsIsCommitted() throws Exception {
    assertRecovers(Lost.REQUESTS);
  }

  private void assertRecovers(Lost lost) throws Exception {
    try (LocalCluster cluster = new LocalCluster(root, 2);
        var _ = forwardTo(cluster.node(1), lost);
        var _ = forwardTo(cluster.node(2), lost)) {
      cluster.startAll();
      LocalNode leader = cluster.leader();
      Envelope marked =
          leader.entry(new IncarnationCommand.ReportClock()).envelopes().getFirst().by(MARKER);
      await()
          .atMost(LocalCluster.WAIT_MAX)
          .until(() ->
              !(leader.member().submit(new Entry(List.of(marked)), LocalNode.SUBMIT_MILLIS).get()
                  instanceof Submission.Refused));
      var proposed = new LocalNode.Proposed(leader.name, marked.nonce());
      await()
          .atMost(LocalCluster.WAIT_MAX)
          .until(
              () -> cluster.nodes.stream().allMatch(node -> node.appliedHere.contains(proposed)));
      assertTrue(stalled.get());
    }
  }

  private PortForward forwardTo(LocalNode node, Lost lost) {
    NodeConfig direct = node.config;
    HostPort hidden = new HostPort("127.0.0.1", TestPorts.next());
    node.config =
        NodeConfigs.of(
            node.name,
            root.resolve(node.name.value()),
            new HostPort("127.0.0.1", 1),
            hidden,
            direct.peers(),
            null);
    return new PortForward(
        direct.raft().port(),
        hidden.port(),
        () -> {
          AtomicBoolean marked = new AtomicBoolean();
          return new PortForward.Filters(
              filter(marked, lost == Lost.REQUESTS), filter(marked, lost == Lost.RESPONSES));
        });
  }

  /** Marks the first connection that carries the marker, and may drop its bytes from then on. */
  private UnaryOperator<OutputStream> filter(AtomicBoolean marked, boolean drops) {
    return target ->
        new FilterOutputStream(target) {
          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            if (new String(bytes, offset, length, ISO_8859_1).contains(MARKER)
                && !stalled.getAndSet(true)) {
              marked.set(true);
            }
            if (!drops || !marked.get()) {
              out.write(bytes, offset, length);
            }
          }
        };
  }
}
