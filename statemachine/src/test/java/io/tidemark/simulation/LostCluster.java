package io.tidemark.simulation;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.series.TestSeries;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The cluster whose backup a run starts from. It numbered documents before and after the backup,
 * without faults, and was lost five minutes before the run.
 */
final class LostCluster {

  /** A document that it numbered. */
  record Issued(RegisterNamespace namespace, RefRecord document) {}

  /** Its clock, which is the replicated time in the backup. */
  static final long TIME_MILLIS = World.START_MILLIS - 300_000;

  private static final NodeName NODE = new NodeName("lost");
  private static final String RESTORED_ID = "00000000-0000-8000-8000-000000000001";

  private final SimulatedStore store;
  private final SimulatedStore backup;
  private final List<Issued> backedUp;
  private final List<Issued> lost;
  private final List<String> backedUpSeries = new ArrayList<>();
  private final int seriesBound;
  private IncarnationNumber incarnation = IncarnationNumber.NONE;
  private long index;

  LostCluster(Snapshot genesis, Chance chance) {
    store = genesis.rows().copy();
    store.writeOnly(tables ->
        ReplicatedState.changeMembers(
            tables, new LogPosition(1, index), Membership.ofVoters(Set.of(NODE))));
    ClusterSecret secret = ClusterSecret.of(new byte[ClusterSecret.BYTES]);
    incarnation =
        granted(
                IncarnationOutcome.IncarnationRegistered.class,
                TestCommands.registerIncarnation("lost", secret))
            .number();
    // Each is used in the backup, unused, or missing from it.
    List<RegisterNamespace> known = new ArrayList<>();
    List<RegisterNamespace> gapless = List.of(RegisterNamespace.BILLS, RegisterNamespace.CREDITS);
    for (RegisterNamespace namespace : gapless) {
      if (chance.percent(80)) {
        apply(namespace.create());
        known.add(namespace);
      }
    }
    backedUp = number(known, 1, chance.between(0, 4), chance);
    for (int takes = chance.between(0, 3); takes > 0; takes--) {
      backedUpSeries.add(chance.oneOf(SeriesWorkload.NAMES));
      apply(SeriesWorkload.create());
      granted(SeriesOutcome.Taken.class, TestSeries.take(backedUpSeries.getLast()));
    }
    seriesBound = chance.between(1, 4);
    backup = store.copy();
    gapless.forEach(namespace -> apply(namespace.create()));
    lost = number(gapless, 5, chance.between(1, 6), chance);
  }

  /** The documents in the backup. */
  List<Issued> backedUp() {
    return backedUp;
  }

  /** The documents from after the backup, which only the books have, in the order of issue. */
  List<Issued> lost() {
    return lost;
  }

  /** The tightest bound that the operator can give for {@link RegisterNamespace#CREDITS}. */
  long bound() {
    return lost.stream().filter(each -> each.namespace() == RegisterNamespace.CREDITS).count();
  }

  /** The unprinted series in the backup, each once for every value that it has issued. */
  List<String> backedUpSeries() {
    return backedUpSeries;
  }

  /** How many values the restore skips in each unprinted series. */
  int seriesBound() {
    return seriesBound;
  }

  /** Restores the backup. The namespaces of other workloads were never used, so they skip none. */
  SimulatedStore restored(Mutant mutant) {
    long skipped = mutant == Mutant.RESTORE_SKIPS_TOO_FEW ? Math.max(0, bound() - 1) : bound();
    Restoration restoration =
        new Restoration(
            RESTORED_ID,
            0,
            0,
            new Cutoff(TIME_MILLIS, 0),
            null,
            new NamespaceBounds(
                List.of(
                    new RestoreHistory.Bound(pattern(RegisterNamespace.CREDITS), skipped),
                    new RestoreHistory.Bound(
                        NamespacePattern.parse(TestSeries.CHATS.value()).orElseThrow(),
                        seriesBound)),
                List.of(pattern(RegisterNamespace.BILLS)),
                List.of(NamespacePattern.ALL),
                0));
    SimulatedStore rows = backup.copy();
    rows.writeOnly(restoration::applyTo);
    return rows;
  }

  private static NamespacePattern pattern(RegisterNamespace namespace) {
    return NamespacePattern.parse(namespace.id().value()).orElseThrow();
  }

  private List<Issued> number(
      List<RegisterNamespace> namespaces, int firstRef, int count, Chance chance) {
    List<Issued> issued = new ArrayList<>();
    for (int i = 0; i < count && !namespaces.isEmpty(); i++) {
      RegisterNamespace namespace = chance.oneOf(namespaces);
      Command bind =
          namespace.bind(
              1,
              RegisterWorkload.ref(firstRef + i),
              RegisterNamespace.details(chance.oneOf(RegisterNamespace.SERIES), 1));
      issued.add(new Issued(namespace, granted(IdempotentOutcome.RefBound.class, bind).ref()));
    }
    return issued;
  }

  private <O extends Outcome> O granted(Class<O> type, Command command) {
    Outcome outcome = apply(command);
    if (!type.isInstance(outcome)) {
      throw new IllegalStateException("%s returned %s".formatted(command, outcome));
    }
    return type.cast(outcome);
  }

  private Outcome apply(Command command) {
    LogPosition position = new LogPosition(1, ++index);
    Envelope envelope =
        new Envelope(
            NODE,
            incarnation,
            TIME_MILLIS,
            index,
            TenantId.DEFAULT,
            "",
            "",
            command.featureLevel(),
            command);
    return store
        .write(tables -> ReplicatedState.apply(tables, position, new Entry(List.of(envelope))))
        .getFirst()
        .outcome();
  }
}
