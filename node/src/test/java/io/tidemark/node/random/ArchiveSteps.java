package io.tidemark.node.random;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRules;
import io.tidemark.core.restore.ExactRestoration;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.View;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The archive's commands, and the exact restore. The state itself stands in for the archive. */
final class ArchiveSteps {
  private static final String ID = "archive";
  private static final long TERM = 1;
  private static final long FENCE = 9;

  private ArchiveSteps() {}

  static Step enable() {
    return client -> {
      client.propose(new ArchiveCommand.Enable(ID));
      client.propose(new ArchiveCommand.RecordLocations(ID, TERM, List.of("file:///archive")));
      client.propose(new ArchiveCommand.Claim(ID, 7, TERM, 0, 0));
      client.propose(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false));
    };
  }

  static Step setMode(Dice dice) {
    ArchiveCommand command =
        new ArchiveCommand.SetMode(
            dice.pick(ArchiveMode.ASYNC, ArchiveMode.SYNC, ArchiveMode.OFF), dice.percent(30));
    return client -> {
      client.propose(command);
      archiveOf(client.cluster())
          .map(ArchiveRecord::pending)
          .ifPresent(pending -> client.propose(new ArchiveCommand.FinishChange(pending.index())));
    };
  }

  /** The ledger is not told of this restore, so it allows for no loss. */
  static Step restoreExactly() {
    return client -> {
      Cluster cluster = client.cluster();
      if (archiveOf(cluster).filter(ArchiveRecord::allowsExactRestore).isEmpty()) {
        return;
      }
      client.note("restore exactly");
      Store store = cluster.backups.copy(cluster);
      client.propose(new ArchiveCommand.Halt(TERM, new ArchiveConflict(true, FENCE)));
      String clusterId = new UUID(0, store.read(View::cluster).epoch() + 1).toString();
      store.writeOnly(tables -> ArchiveRules.markRestored(tables, FENCE, true));
      store.writeOnly(new ExactRestoration(clusterId)::applyTo);
      cluster.replaceBy(store);
    };
  }

  private static Optional<ArchiveRecord> archiveOf(Cluster cluster) {
    return cluster.log().read(view -> Optional.ofNullable(ArchiveRecord.of(view)));
  }
}
