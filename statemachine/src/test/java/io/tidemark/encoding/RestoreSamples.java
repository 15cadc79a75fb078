package io.tidemark.encoding;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.restore.RestoreCommand;
import io.tidemark.core.state.EpochFloor;
import java.util.List;

/** One sample of each type that concerns the default holds of a restore. */
final class RestoreSamples {

  private static final NamespacePattern ACME = NamespacePattern.parse("acme/*").orElseThrow();
  private static final NamespacePattern ORDERS = NamespacePattern.parse("orders").orElseThrow();

  static final Command RESUME = new RestoreCommand.ResumeMatching(ACME, true);

  static final RegisterSamples.Extended<RestoreHistory> HELD =
      new RegisterSamples.Extended<>(
          "held",
          RestoreEncoding.RESTORES,
          new RestoreHistory(
              EpochFloor.NONE,
              List.of(
                  new RestoreHistory.Restore(
                      2, 1_000, 1_800_000_060_000L, 12, 0, List.of(), List.of(), List.of(ORDERS))),
              new RefHold(List.of(ORDERS, ACME)),
              List.of(new RestoreHistory.Skip(2, ACME))));

  private RestoreSamples() {}
}
