package io.tidemark.store;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.RandomTraffic;
import io.tidemark.core.ReplicatedState;
import io.tidemark.core.Subtypes;
import io.tidemark.core.TestCommands;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.TestSeries;
import io.tidemark.core.state.BatchTables;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.encoding.ReplyEncoding;
import io.tidemark.encoding.Schema;
import io.tidemark.replica.apply.Trial;
import io.tidemark.snapshot.StateHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All stores produce the same rows and replies from the same log. */
final class StoresAgreeTest {

  private static final long MAP_BYTES = 64 << 20;
  private static final int ENTRIES = 120;
  private static final int BURST = 12;

  @Test
  void theSameLogGivesTheSameRepliesAndTheSameRows() {
    forAll(
        30,
        any -> {
          long seed = any.seed();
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
              if (i % 10 == 0) {
                assertEquals(
                    memory.read(StateHash::of), live.read(view -> tried(view, position, entry)));
              }
              assertEquals(
                  replies,
                  live.write(tables -> ReplicatedState.apply(tables, position, travelled)));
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
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void aBatchGivesTheRepliesAndRowsOfSingleTransactions(long seed, @TempDir Path directory) {
    DataKey key = seed % 2 == 0 ? DataKey.generate(MasterKey.generate()) : null;
    try (HybridStore single = HybridStore.openEmpty(directory.resolve("single"), MAP_BYTES);
        HybridStore batched = HybridStore.openEmpty(directory.resolve("batched"), MAP_BYTES, key)) {
      RandomTraffic traffic = new RandomTraffic(seed);
      single.writeOnly(traffic::begin);
      batched.writeOnly(new RandomTraffic(seed)::begin);
      for (int size = 1; size <= 20; size++) {
        List<Consumer<Tables>> batch = new ArrayList<>();
        while (batch.size() < size) {
          Entry entry = traffic.nextEntry();
          LogPosition position = traffic.nextPosition();
          List<Reply> replies =
              single.write(tables -> ReplicatedState.apply(tables, position, entry));
          traffic.learn(replies);
          batch.add(
              tables -> assertEquals(replies, ReplicatedState.apply(tables, position, entry)));
        }
        batched.write(stored ->
            BatchTables.change(
                stored,
                tables -> {
                  batch.forEach(step -> step.accept(tables));
                  return batch;
                }));
        assertEquals(single.read(StateHash::of), batched.read(StateHash::of));
        assertEquals(single.historyTotals().tables(), batched.historyTotals().tables());
      }
    }
  }

  private static String tried(View view, LogPosition position, Entry entry) {
    ScratchTables scratch = new ScratchTables(view);
    ReplicatedState.apply(scratch, position, entry);
    return StateHash.of(scratch);
  }

  @Test
  void anEncryptedStoreAgreesWithAClearOne(@TempDir Path directory) {
    assertEncryptedAndClearAgree(1, directory);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(longs = {2, 3})
  void anEncryptedStoreAgreesWithMoreSeeds(long seed, @TempDir Path directory) {
    assertEncryptedAndClearAgree(seed, directory);
  }

  private static void assertEncryptedAndClearAgree(long seed, Path directory) {
    DataKey key = DataKey.generate(MasterKey.generate());
    try (HybridStore clear = HybridStore.openEmpty(directory.resolve("clear"), MAP_BYTES);
        HybridStore encrypted =
            HybridStore.openEmpty(directory.resolve("encrypted"), MAP_BYTES, key)) {
      RandomTraffic traffic = new RandomTraffic(seed);
      clear.writeOnly(traffic::begin);
      encrypted.writeOnly(new RandomTraffic(seed)::begin);
      long tiesMax = 0;
      for (int i = 0; i < 2 * ENTRIES; i++) {
        Entry entry = traffic.nextEntry();
        traffic.learn(applyToBoth(clear, encrypted, traffic.nextPosition(), entry));
        if (i % 10 == 0) {
          Entry burst = burst(entry.envelopes().getLast(), i);
          applyToBoth(clear, encrypted, traffic.nextPosition(), burst);
          assertEquals(clear.read(StateHash::of), encrypted.read(StateHash::of));
          tiesMax = Math.max(tiesMax, clear.read(StoresAgreeTest::mostEqualOpenDeadlines));
        }
      }
      assertEquals(clear.read(StateHash::of), encrypted.read(StateHash::of));
      encrypted.verifyHistory(() -> true);
      assertTrue(tiesMax >= BURST, "equal deadlines: " + tiesMax);
      assertTrue(clear.<Long>read(view -> view.table(PoolRecord.TABLE).rows()) >= 3);
    }
  }

  private static List<Reply> applyToBoth(
      HybridStore one, HybridStore other, LogPosition position, Entry entry) {
    boolean sameTerm = one.read(View::cluster).applied().term() == position.term();
    List<Reply> tried = one.read(view -> Trial.apply(view, entry));
    assertEquals(tried, other.read(view -> Trial.apply(view, entry)));
    List<Reply> replies = one.write(tables -> ReplicatedState.apply(tables, position, entry));
    // A trial runs in the applied term, and the leader's range depends on the term.
    if (sameTerm) {
      assertEquals(replies, tried);
    }
    assertEquals(replies, other.write(tables -> ReplicatedState.apply(tables, position, entry)));
    assertEquals(one.historyTotals(), other.historyTotals());
    return replies;
  }

  /** Returns transactions and leases with equal deadlines, and claims in several pools. */
  private static Entry burst(Envelope sender, int round) {
    NamespaceName sequence = new NamespaceName("burst");
    TransactionCommand.Wanted one =
        new TransactionCommand.Wanted(
            sequence, 1, true, new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY));
    List<Command> commands = new ArrayList<>();
    commands.add(
        TestCommands.putNamespace(
            sequence,
            NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS)),
            Precondition.none()));
    for (int i = 0; i < BURST; i++) {
      String name = "b%d-%d".formatted(round, i);
      commands.add(new TransactionCommand.Reserve(name, List.of(one), "", 10_000, List.of()));
      commands.add(new LeaseCommand.Acquire(new NamespaceName(name), "holder", 10_000));
      commands.add(
          new LeaseCommand.ClaimNumber(new NamespaceName("pool-" + i % 3), name, 3, 30_000, null));
    }
    return new Entry(commands.stream().map(command -> withCommand(sender, command)).toList());
  }

  private static long mostEqualOpenDeadlines(View view) {
    Map<Long, Long> counts = new HashMap<>();
    view.table(TransactionDeadline.TABLE)
        .scanAll((key, _) -> !key.over() && counts.merge(key.endMillis(), 1L, Long::sum) > 0);
    return counts.values().stream().max(Long::compare).orElse(0L);
  }

  @Test
  void theTrafficCoversEveryKindOfOutcome(@TempDir Path directory) {
    Set<Class<?>> met = new HashSet<>();
    try (LmdbStore store = LmdbStore.openEmpty(directory, MAP_BYTES, Schema.CURRENT)) {
      RandomTraffic traffic = new RandomTraffic(1);
      store.writeOnly(traffic::begin);
      for (int i = 0; i < 2_000; i++) {
        Entry entry = traffic.nextEntry();
        LogPosition position = traffic.nextPosition();
        List<Reply> replies = store.write(tables -> ReplicatedState.apply(tables, position, entry));
        traffic.learn(replies);
        replies.forEach(reply -> met.add(sortOf(reply.outcome().getClass())));
      }
      TenantId gone = new TenantId("gone");
      store.writeOnly(tables ->
          tables
              .table(DeletedTenant.TABLE)
              .put(
                  gone,
                  new DeletedTenant(
                      new TenantRecord(gone, TenantLimits.NONE, 0, 0, 0, 0), 0, true, 0)));
      Command purge =
          new TenantCommand.PurgeRows(
              gone, new TenantCommand.Keys<>(DailyUsage.TABLE, List.of()), true);
      // These are left out of the random traffic, because they change its rules.
      for (int i = 0; i < 20; i++) {
        Envelope sender = traffic.nextEntry().envelopes().getFirst();
        Entry entry =
            new Entry(
                List.of(
                    withCommand(sender, new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST)),
                    withCommand(sender, new LimitCommand.SetLimits(1_000, 1_000, 1_000)),
                    withCommand(sender, new TimeCommand.SetStepLimit(86_400_000)),
                    withCommand(sender, new EncryptionCommand.PadLog(1)),
                    withCommand(sender, TestSeries.put(TestSeries.RULE)),
                    withCommand(sender, TestSeries.take("a")),
                    withCommand(sender, TestSeries.seed("b", 5, SeriesCommand.IfPresent.KEEP)),
                    withCommand(sender, TestSeries.delete("a")),
                    withCommand(sender, purge),
                    withCommand(sender, new ArchiveCommand.Enable("a1")),
                    withCommand(
                        sender,
                        new EncryptionCommand.ChangeKey(
                            0, DataKey.generate(MasterKey.generate()).wrapped()))));
        LogPosition position = traffic.nextPosition();
        store
            .write(tables -> ReplicatedState.apply(tables, position, entry))
            .forEach(reply -> met.add(sortOf(reply.outcome().getClass())));
      }
      Entry registration =
          new Entry(
              List.of(
                  new Envelope(
                      new NodeName("issuer"),
                      IncarnationNumber.NONE,
                      0,
                      1,
                      TenantId.DEFAULT,
                      "",
                      "",
                      6,
                      new IssuerCommand.Register("process", "", "", ""))));
      store
          .write(tables -> ReplicatedState.apply(tables, traffic.nextPosition(), registration))
          .forEach(reply -> met.add(sortOf(reply.outcome().getClass())));
    }
    assertEquals(
        Set.of(),
        Subtypes.recordsOf(Outcome.class).stream()
            .map(StoresAgreeTest::sortOf)
            .filter(sort -> !met.contains(sort))
            .collect(Collectors.toSet()),
        "outcomes that the traffic lacks");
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
            IssuerOutcome.class,
            RegisterOutcome.class,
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
