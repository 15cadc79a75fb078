package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A candidate whose peers are down. */
@Tag("slow")
@Timeout(120)
final class VoteRequestTest {

  /** By itself, gRPC would wait at least 13 s between the last two attempts. */
  private static final int ATTEMPTS = 8;

  private static final int PAUSE_MILLIS_MAX = 10_000;

  @TempDir Path home;

  @Test
  void aCandidateKeepsConnectingToAPeerThatIsDown() throws Exception {
    try (TestCluster cluster = new TestCluster(home, 3);
        ServerSocket down =
            new ServerSocket(
                TestCluster.portOf(cluster.member(2).peer()),
                ATTEMPTS,
                InetAddress.getLoopbackAddress())) {
      down.setSoTimeout(PAUSE_MILLIS_MAX);
      cluster.member(1).start(cluster.group());
      for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
        assertDoesNotThrow(() -> down.accept().close(), "attempt " + attempt);
      }
    }
  }
}
