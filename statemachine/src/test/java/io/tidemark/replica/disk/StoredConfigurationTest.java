package io.tidemark.replica.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredConfigurationTest {

  private static final RaftConfigurationProto MEMBERS =
      RaftConfigurationProto.newBuilder()
          .addPeers(peer("n1"))
          .addPeers(peer("n2"))
          .addPeers(peer("n3"))
          .addListeners(peer("n4"))
          .build();

  private static RaftPeerProto peer(String name) {
    return RaftPeerProto.newBuilder()
        .setId(ByteString.copyFromUtf8(name))
        .setAddress(name + ":7400")
        .setStartupRole(RaftPeerRole.FOLLOWER)
        .build();
  }

  @Test
  void aFlippedBitInTheMemberListIsDetected() throws Exception {
    StoredConfiguration good = StoredConfiguration.of(entry(MEMBERS));
    byte[] bytes = MEMBERS.toByteArray();
    for (int bit = 0; bit < bytes.length * 8; bit++) {
      byte[] flipped = bytes.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      RaftConfigurationProto read;
      try {
        read = RaftConfigurationProto.parseFrom(flipped);
      } catch (InvalidProtocolBufferException garbled) {
        continue;
      }
      assertTrue(StoredConfiguration.of(entry(read)).contradicts(good), "bit " + bit);
    }
  }

  @Test
  void aFileWithAFlippedBitIsReadOrRefusedByName(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("raft-meta.conf");
    byte[] bytes = entry(MEMBERS).toByteArray();
    for (int bit = 0; bit < bytes.length * 8; bit++) {
      byte[] flipped = bytes.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      Files.write(file, flipped);
      try {
        var _ = RaftFiles.configurationIn(directory);
      } catch (IOException e) {
        assertTrue(e.getMessage().startsWith(file.toString()), e.getMessage());
      }
    }
  }

  @Test
  void aMemberWithoutANameIsRefused(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("raft-meta.conf");
    Files.write(file, entry(MEMBERS.toBuilder().addPeers(peer("")).build()).toByteArray());
    IOException refusal =
        assertThrows(IOException.class, () -> RaftFiles.configurationIn(directory));
    assertTrue(refusal.getMessage().startsWith(file.toString()), refusal.getMessage());
  }

  @Test
  void memberOrderIsIgnoredAndADifferentIndexIsNotAMismatch() {
    StoredConfiguration good = StoredConfiguration.of(entry(MEMBERS));
    RaftConfigurationProto turned =
        RaftConfigurationProto.newBuilder()
            .addPeers(peer("n3"))
            .addPeers(peer("n1"))
            .addPeers(peer("n2"))
            .addListeners(peer("n4"))
            .build();
    assertFalse(StoredConfiguration.of(entry(turned)).contradicts(good));
    assertFalse(good.at(8).contradicts(good));
    assertFalse(new StoredConfiguration(7, "").contradicts(good), "from a marker of version 1");
  }

  private static LogEntryProto entry(RaftConfigurationProto members) {
    return LogEntryProto.newBuilder().setTerm(3).setIndex(7).setConfigurationEntry(members).build();
  }
}
