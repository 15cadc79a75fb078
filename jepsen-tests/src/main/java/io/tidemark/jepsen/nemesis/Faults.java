package io.tidemark.jepsen.nemesis;

import java.util.List;
import java.util.stream.Stream;

/** The catalog of faults. */
public final class Faults {
  private static final List<Fault> ALL =
      Stream.of(
              ProcessFaults.all(),
              NetworkFaults.all(),
              RoutingFaults.all(),
              ClockFaults.all(),
              RelayFaults.all(),
              DiskFaults.all(),
              OlderVoter.all(),
              SickFaults.all(),
              PairedFaults.all(),
              OverloadFaults.all(),
              KernelFaults.all(),
              ExhaustionFaults.all(),
              CorruptionFaults.all(),
              HistoryFaults.all(),
              SnapshotFaults.all(),
              MigrationFaults.all(),
              EncryptionFaults.all(),
              IssuerFaults.all(),
              MembershipFaults.all(),
              BackupFaults.all(),
              StoreFaults.all(),
              ArchiveFaults.all())
          .flatMap(List::stream)
          .toList();

  private Faults() {}

  public static List<Fault> all() {
    return ALL;
  }

  /**
   * Returns the fault with this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static Fault of(String name) {
    return ALL.stream()
        .filter(fault -> fault.name().equals(name))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown fault %s; available faults: %s"
                    .formatted(name, String.join(", ", ALL.stream().map(Fault::name).toList()))));
  }
}
