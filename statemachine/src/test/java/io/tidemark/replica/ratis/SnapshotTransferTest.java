package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.api.Test;

class SnapshotTransferTest {

  private final SnapshotTransfer transfer = new SnapshotTransfer();
  private final List<String> taken = new ArrayList<>();

  @Test
  void theChunksOfOneTransferAreAcceptedInOrder() throws Exception {
    take("a", 0);
    take("a", 1);
    assertRefused("a", 3);
    assertRefused("a", 1);
    take("a", 2);
    assertEquals(List.of("a0", "a1", "a2"), taken);
  }

  @Test
  void aNewTransferCancelsThePreviousOne() throws Exception {
    assertRefused("a", 1);
    take("a", 0);
    take("b", 0);
    assertRefused("a", 1);
    take("b", 1);
    take("a", 0);
    assertRefused("b", 2);
    assertEquals(List.of("a0", "b0", "b1", "a0"), taken);
  }

  /** For example, an abandoned connection still delivers the chunks that were in flight. */
  @Test
  void aLateTransferDoesNotCancelANewerOne() throws Exception {
    take("newer", 4, 200, 0);
    assertThrows(IOException.class, () -> take("older", 4, 100, 0));
    assertThrows(IOException.class, () -> take("older", 4, 100, 1));
    assertThrows(IOException.class, () -> take("deposed", 3, 300, 0));
    take("newer", 4, 200, 1);
    take("again", 4, 200, 0);
    take("next leader's", 5, 100, 0);
    assertEquals(List.of("newer0", "newer1", "again0", "next leader's0"), taken);
  }

  @Test
  void afterAFailedChunkOnlyAFirstChunkIsAccepted() throws Exception {
    take("a", 0);
    assertThrows(
        IllegalStateException.class,
        () ->
            transfer.take(
                chunk("a", 1, 1, 1),
                () -> {
                  throw new IllegalStateException("the disk is full");
                }));
    assertRefused("a", 1);
    assertRefused("a", 2);
    take("b", 0);
    take("b", 1);
    assertEquals(List.of("a0", "b0", "b1"), taken);
  }

  private void assertRefused(String id, int index) {
    assertThrows(IOException.class, () -> take(id, index));
  }

  private void take(String id, int index) throws IOException {
    take(id, 1, 1, index);
  }

  private void take(String id, long term, long snapshotIndex, int index) throws IOException {
    transfer.take(chunk(id, term, snapshotIndex, index), () -> taken.add(id + index));
  }

  private static InstallSnapshotRequestProto chunk(
      String id, long term, long snapshotIndex, int index) {
    return InstallSnapshotRequestProto.newBuilder()
        .setLeaderTerm(term)
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder()
                .setRequestId(id)
                .setRequestIndex(index)
                .setTermIndex(TermIndexProto.newBuilder().setTerm(1).setIndex(snapshotIndex)))
        .build();
  }
}
