package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.RandomTraffic;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.Subtypes;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.registry.RegistryOutcome;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.encoding.ReplyEncoding;
import io.tidemark.snapshot.StateHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both stores produce the same rows and replies from the same log. */
final class StoresAgreeTest {

  private static final long MAP_BYTES = 64 << 20;
  private static final int ENTRIES = 120;

  @Property(tries = 30)
  void theSameLogGivesTheSameRepliesAndTheSameRows(@ForAll long seed) throws IOException {
    Path directory = Files.createTempDirectory("stores-agree");
    try (HybridStore live = HybridStore.openEmpty(directory, MAP_BYTES);
        MemoryStore memory = new MemoryStore()) {
      RandomTraffic traffic = new RandomTraffic(seed);
      live.writeOnly(traffic::begin);
      memory.writeOnly(new RandomTraffic(seed)::begin);
      for (int i = 0; i < ENTRIES; i++) {
        Entry entry = traffic.nextEntry();
        LogPosition position = traffic.nextPosition();
        Entry travelled = EntryEncoding.decode(EntryEncoding.encode(entry));
        List<Reply> replies =
            memory.write(tables -> ReplicatedState.apply(tables, position, entry));
        assertEquals(
            replies, live.write(tables -> ReplicatedState.apply(tables, position, travelled)));
        assertEquals(replies, ReplyEncoding.decode(ReplyEncoding.encode(replies)));
        if (i % 10 == 0) {
          assertEquals(memory.read(StateHash::of), live.read(StateHash::of));
        }
        traffic.learn(replies);
      }
      assertEquals(memory.read(StateHash::of), live.read(StateHash::of));
    } finally {
      delete(directory);
    }
  }

  @Test
  void theTrafficCoversEveryKindOfOutcome(@TempDir Path directory) {
    Set<Class<?>> met = new HashSet<>();
    try (LmdbStore store = LmdbStore.openEmpty(directory, MAP_BYTES)) {
      RandomTraffic traffic = new RandomTraffic(1);
      store.writeOnly(traffic::begin);
      for (int i = 0; i < 2_000; i++) {
        Entry entry = traffic.nextEntry();
        LogPosition position = traffic.nextPosition();
        List<Reply> replies = store.write(tables -> ReplicatedState.apply(tables, position, entry));
        traffic.learn(replies);
        replies.forEach(reply -> met.add(sortOf(reply.outcome().getClass())));
      }
      // These two are left out of the random traffic, because they change its rules.
      for (int i = 0; i < 20; i++) {
        Envelope sender = traffic.nextEntry().envelopes().getFirst();
        Entry entry =
            new Entry(
                List.of(
                    withCommand(sender, new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST)),
                    withCommand(sender, new LimitCommand.SetLimits(1_000, 1_000, 1_000)),
                    withCommand(sender, new EncryptionCommand.PadLog(1)),
                    withCommand(
                        sender,
                        new EncryptionCommand.ChangeKey(
                            0, DataKey.generate(MasterKey.generate()).wrapped()))));
        LogPosition position = traffic.nextPosition();
        store
            .write(tables -> ReplicatedState.apply(tables, position, entry))
            .forEach(reply -> met.add(sortOf(reply.outcome().getClass())));
      }
    }
    assertEquals(
        Subtypes.recordsOf(Outcome.class).stream()
            .map(StoresAgreeTest::sortOf)
            .collect(Collectors.toSet()),
        met);
  }

  private static Envelope withCommand(Envelope sender, Command command) {
    return new Envelope(
        sender.proposer(),
        sender.incarnation(),
        sender.clockMillis(),
        sender.nonce(),
        sender.tenant(),
        sender.principal(),
        sender.requestId(),
        1,
        command);
  }

  private static Class<?> sortOf(Class<?> outcome) {
    return Stream.<Class<?>>of(
            AccessOutcome.class,
            IdempotentOutcome.class,
            TransactionOutcome.class,
            LeaseOutcome.class,
            RegistryOutcome.class,
            CompensationOutcome.class)
        .filter(subject -> subject.isAssignableFrom(outcome))
        .findFirst()
        .orElse(outcome);
  }

  private static void delete(Path directory) throws IOException {
    // The directory also has the native library, if this is the first store of the process.
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
