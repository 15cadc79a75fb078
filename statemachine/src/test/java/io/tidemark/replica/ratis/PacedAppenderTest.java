package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(60)
final class PacedAppenderTest {

  private final RaftPeer peer = TestCluster.peer("n2");
  private final AtomicLong nextIndex = new AtomicLong(1);

  @Test
  void aLateResponseWhileARequestIsBuiltDoesNotEndTheAppender(@TempDir Path home) throws Exception {
    try (TestCluster cluster = new TestCluster(home, 1).started()) {
      cluster.register(1, 3);
      PacedAppender appender = new PacedAppender(cluster.leader().division(), leader(), follower());

      assertNull(appender.newAppendEntriesRequest(1, false));
      assertEquals(2, appender.newAppendEntriesRequest(2, false).getEntries(0).getIndex());
    }
  }

  /** Acknowledges entry 1 between Ratis' two reads of the next index. */
  private FollowerInfo follower() {
    return fake(
        FollowerInfo.class,
        (_, method, _) ->
            switch (method.getName()) {
              case "getSnapshotIndex" -> {
                nextIndex.set(2);
                yield -1L;
              }
              case "getNextIndex" -> nextIndex.get();
              case "getId" -> peer.getId();
              case "getPeer" -> peer;
              case "getName" -> "n2";
              default -> Timestamp.currentTime();
            });
  }

  private static LeaderState leader() {
    return fake(
        LeaderState.class,
        (_, _, arguments) ->
            AppendEntriesRequestProto.newBuilder()
                .addAllEntries(
                    ((List<?>) arguments[1]).stream().map(LogEntryProto.class::cast).toList())
                .build());
  }

  private static <T> T fake(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
