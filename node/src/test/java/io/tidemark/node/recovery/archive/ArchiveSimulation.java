package io.tidemark.node.recovery.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.ExactRestoration;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.recovery.archive.restore.ArchiveRestore;
import io.tidemark.node.recovery.archive.restore.ArchiveRestore.Flag;
import io.tidemark.node.recovery.archive.restore.ReplayReport;
import io.tidemark.node.recovery.archive.restore.RestoreClock;
import io.tidemark.node.recovery.archive.restore.RestoreRefusedException;
import io.tidemark.node.support.objectstore.InMemoryStore;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Runs clusters that share an archive in virtual time, and restores it while they still run. One
 * seed determines every event.
 *
 * <ol>
 *   <li>Across all clusters, callers see one number for a ref, and one ref for a number.
 *   <li>The archive can be restored at any time, and an exact restore has every acknowledged ref.
 *   <li>Once the faults end, exactly one cluster serves, or none after a fence without a successor.
 * </ol>
 */
final class ArchiveSimulation implements RestoreClock {
  static final String ONE_TO_ONE = "refs and numbers correspond one to one";

  private static final NamespaceName INVOICES = new NamespaceName("invoices");
  private static final int RESTORES = 2;
  private static final int ROLLBACK_REFS = 8;
  private static final int EVENTS_MAX = 800;
  private static final int SETTLING_SECONDS = 40;

  /** Deliberate mistakes, each of which must break {@link #ONE_TO_ONE}. */
  enum Mutant {
    NONE,
    REPLY_BEFORE_ARCHIVING,
    FENCE_IGNORED,
    FORCED_DESPITE_THE_PROMISE,
    GRANT_BEFORE_COMPARING
  }

  /** What a batch of seeds must exercise. */
  enum Happening {
    LATE_PUT,
    STEP_FAILED,
    PRUNING_FAILED,
    SEGMENT_EXPIRED,
    ENTRY_REFUSED,
    DISKS_COPIED,
    ENABLED_AGAIN,
    EXACT_RESTORE,
    INEXACT_RESTORE
  }

  private record Document(String ref, long number) {}

  final RandomGenerator random;
  final Mutant mutant;
  final SimulatedStore store;

  private final Path directory;
  private final InMemoryStore objects = new InMemoryStore(() -> Instant.ofEpochMilli(millis()));
  private final List<SimulatedLeader> leaders = new ArrayList<>();
  private final List<Document> replies = new ArrayList<>();
  private final List<Happening> happenings = new ArrayList<>();
  private long nowMillis = 1_800_000_000_000L;
  private int refs;
  private int files;

  ArchiveSimulation(long seed, Mutant mutant, Path directory) {
    this.random = new SplittableRandom(seed);
    this.mutant = mutant;
    this.directory = directory;
    this.store = new SimulatedStore(objects, this);
  }

  /** Returns what happened, in order. */
  List<Happening> run() throws IOException {
    form();
    for (int i = 0; i < RESTORES; i++) {
      runEvents(EVENTS_MAX);
      boolean exact = restore();
      runEvents(EVENTS_MAX / 4);
      settle();
      checkReplies();
      assertEquals(exact ? 1 : 0, serving().size(), "the clusters that have not halted");
      if (!exact) {
        break;
      }
      repeatAcknowledgedRefs(serving().getFirst());
    }
    return happenings;
  }

  /** Rolls all disks back to each point of a history, also to before the archive was enabled. */
  void runRollbacks() {
    SimulatedLeader leader = found();
    int oldest = leader.logSize();
    leader.commit(new ArchiveCommand.Enable(SimulatedLeader.ARCHIVE_ID));
    for (int i = 0; i < ROLLBACK_REFS; i++) {
      if (oneIn(3)) {
        leader = leader.electNext();
        leaders.add(leader);
      }
      request(leader, newRef());
      if (oneIn(3)) {
        changeMode(leader);
      }
      if (oneIn(2)) {
        settle();
      }
    }
    settle();
    store.setFaulty(true);
    for (int entries = oldest; entries < leader.logSize(); entries++) {
      coldStart(leader.rolledBackTo(entries));
    }
    store.setFaulty(false);
    assertTrue(leader.copy().passesGuard(), "the newest disks must serve");
  }

  /** Restarts the cluster a few times, and checks a number that it grants. Archives nothing. */
  private void coldStart(SimulatedLeader first) {
    int acknowledged = replies.size();
    for (SimulatedLeader leader = first; !oneIn(4); leader = leader.electNext()) {
      if (leader.passesGuard()) {
        request(leader, newRef());
      }
    }
    checkReplies();
    replies.subList(acknowledged, replies.size()).clear();
  }

  private SimulatedLeader found() {
    String clusterId = newClusterId();
    SimulatedLeader first =
        start(state -> state.writeOnly(tables -> ReplicatedState.begin(tables, clusterId)));
    first.commit(
        new NamespaceCommand.PutNamespace(
            INVOICES,
            NamespaceRule.of(SequenceRule.DEFAULT),
            new Precondition.None(),
            false,
            false));
    return first;
  }

  private void form() {
    SimulatedLeader first = found();
    first.commit(new ArchiveCommand.Enable(SimulatedLeader.ARCHIVE_ID));
    settle();
    first.commit(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
  }

  private SimulatedLeader start(Consumer<MemoryStore> origin) {
    leaders.add(new SimulatedLeader(this, origin, new ArrayList<>()));
    return leaders.getLast();
  }

  private void runEvents(int countMax) throws IOException {
    store.setFaulty(true);
    for (int left = random.nextInt(countMax); left > 0; left--) {
      nowMillis += oneIn(120) ? Duration.ofHours(25).toMillis() : random.nextInt(100);
      List<SimulatedLeader> serving = serving();
      List<SimulatedLeader> candidates = serving.isEmpty() || oneIn(4) ? leaders : serving;
      SimulatedLeader leader = candidates.get(random.nextInt(candidates.size()));
      switch (random.nextInt(12)) {
        case 0 -> store.landLatePut();
        case 1 -> leader.finishUpload();
        case 2 -> leader.prune();
        case 3, 4, 5 -> use(leader);
        default -> leader.step();
      }
    }
  }

  private void use(SimulatedLeader leader) {
    if (!leader.leads()) {
      leader.catchUp();
    } else if (oneIn(15)) {
      leaders.add(leader.electNext());
    } else if (oneIn(leader.record().allowsExactRestore() ? 25 : 4)) {
      changeMode(leader);
    } else if (leader.record().allowsExactRestore() && oneIn(60)) {
      saw(Happening.DISKS_COPIED);
      leaders.add(leader.copy());
    } else {
      request(leader, oneIn(5) ? "order-" + random.nextInt(refs + 1) : newRef());
    }
  }

  private void changeMode(SimulatedLeader leader) {
    if (!leader.record().isEnabled()) {
      enableAgain(leader);
    } else if (leader.record().allowsExactRestore()) {
      ArchiveMode mode = oneIn(3) ? ArchiveMode.OFF : ArchiveMode.ASYNC;
      leader.commit(new ArchiveCommand.SetMode(mode, false));
    } else {
      leader.commit(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
    }
  }

  private void enableAgain(SimulatedLeader leader) {
    saw(Happening.ENABLED_AGAIN);
    leader.commit(new ArchiveCommand.Enable(SimulatedLeader.ARCHIVE_ID));
  }

  private void request(SimulatedLeader leader, String ref) {
    LineCommand.ReserveRange one =
        new LineCommand.ReserveRange(
            INVOICES, 1, PeriodLabel.NONE, 1, 1, TimeWindow.EMPTY, false, DocumentDetails.NONE);
    leader.submit(
        new IdempotentCommand.BindRef(ref, one),
        outcome -> {
          if (outcome instanceof IdempotentOutcome.RefBound bound) {
            replies.add(new Document(ref, bound.ref().value()));
          }
        });
  }

  /** Fences the running clusters. If the file is exact, starts two successors and returns true. */
  private boolean restore() throws IOException {
    assertFalse(serving().isEmpty(), "every cluster has halted without a fence");
    InMemoryStore client = objects.newClient();
    client.before((operation, _) -> {
      if (operation == InMemoryStore.Operation.PUT) {
        runEvents(10);
      }
    });
    Path file = newFile();
    ReplayReport report;
    try {
      report =
          new ArchiveRestore(client, MasterKeys.NONE, Progress.NONE, this)
              .restore(file, Set.of(Flag.NEVER_FORCED, Flag.FENCE_LIVE));
    } catch (RestoreRefusedException _) {
      // It lost the race for a number, and tells the operator to repeat it.
      return restore();
    }
    if (report.exactness() != ReplayReport.Exactness.EXACT) {
      saw(Happening.INEXACT_RESTORE);
      return false;
    }
    saw(Happening.EXACT_RESTORE);
    if (mutant == Mutant.FORCED_DESPITE_THE_PROMISE) {
      serving().forEach(old -> old.commit(new ArchiveCommand.SetMode(ArchiveMode.ASYNC, true)));
    }
    ExactRestoration restoration = new ExactRestoration(newClusterId());
    Consumer<MemoryStore> origin =
        state -> {
          SnapshotFile.load(file, state);
          state.writeOnly(restoration::applyTo);
        };
    start(origin);
    start(origin);
    return true;
  }

  /** Ends the faults, and gives every cluster the time to catch up or halt. */
  private void settle() {
    store.setFaulty(false);
    for (int i = 0; i < SETTLING_SECONDS; i++) {
      for (SimulatedLeader leader : serving()) {
        if (!leader.record().isEnabled()) {
          enableAgain(leader);
        }
        leader.finishUpload();
        leader.step();
        leader.step();
      }
      sleep(Duration.ofSeconds(1));
    }
  }

  /** A new ref goes first, so that a lost one can't get its number again by luck. */
  private void repeatAcknowledgedRefs(SimulatedLeader leader) {
    List<String> acknowledged = replies.stream().map(Document::ref).distinct().toList();
    int expected = replies.size() + 1 + acknowledged.size();
    request(leader, newRef());
    acknowledged.forEach(ref -> request(leader, ref));
    settle();
    checkReplies();
    assertEquals(expected, replies.size(), "the replies after the faults have ended");
  }

  private void checkReplies() {
    Map<String, Document> byRef = new HashMap<>();
    Map<Long, Document> byNumber = new HashMap<>();
    for (Document reply : replies) {
      assertEquals(byRef.computeIfAbsent(reply.ref(), _ -> reply), reply, ONE_TO_ONE);
      assertEquals(byNumber.computeIfAbsent(reply.number(), _ -> reply), reply, ONE_TO_ONE);
    }
  }

  private List<SimulatedLeader> serving() {
    return leaders.stream().filter(SimulatedLeader::leads).toList();
  }

  private String newRef() {
    return "order-" + ++refs;
  }

  private String newClusterId() {
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }

  Path newFile() {
    return directory.resolve("file-" + ++files);
  }

  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  void saw(Happening happening) {
    happenings.add(happening);
  }

  @Override
  public long millis() {
    return nowMillis;
  }

  @Override
  public void sleep(Duration duration) {
    nowMillis += duration.toMillis();
  }
}
