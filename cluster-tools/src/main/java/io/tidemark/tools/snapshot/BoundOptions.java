package io.tidemark.tools.snapshot;

import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.node.access.ApiKeyGenerator;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.recovery.restore.RestoreForecast;
import io.tidemark.node.recovery.restore.RestorePlan;
import io.tidemark.snapshot.SnapshotContent;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * The options of a restore that is not exact: what the old cluster may have done after the backup.
 * A missing or invalid one throws {@link IllegalArgumentException}.
 */
final class BoundOptions {

  /**
   * How long the printed commands for other nodes stay valid. Rerunning one much later, on a node
   * that has lost its disk, would create a member that has lost its votes and log.
   */
  private static final Duration RESTORED_AT_HOLDS_MAX = Duration.ofHours(1);

  private final InstantSource wall = InstantSource.system();

  @Spec private CommandSpec spec;

  @Option(
      names = "--reserved-at-most",
      paramLabel = "N",
      description =
          "An upper bound on how fast any number line has risen since the backup, in values"
              + " per second, including manual raises and restores.")
  private @Nullable Long reservedPerSecondMax;

  @Option(
      names = "--raise-by",
      paramLabel = "N",
      description = "An upper bound on how far any number line has risen since the backup.")
  private @Nullable Long raiseBy;

  @Mixin private NamespaceBoundOptions namespaces;

  @Option(
      names = "--restored-at",
      paramLabel = "TIME",
      description =
          "A time by which the old cluster had stopped (default: now). The first run prints it.")
  private @Nullable String restoredAt;

  @Option(
      names = "--incarnations-at-most",
      paramLabel = "N",
      description =
          "An upper bound on node process starts since the backup, plus the incarnations"
              + " skipped by each earlier restore of it (default: 65536, plus 10 per second of"
              + " the backup's age).")
  private @Nullable Long incarnationsMax;

  @Option(
      names = "--clock-error-at-most",
      paramLabel = "SECONDS",
      description =
          "The maximum difference between clocks (default: 60). Snowflakes and timestamps are"
              + " delayed by this long.")
  private long clockErrorSecondsMax = RestorePlan.CLOCK_ERROR_MILLIS_DEFAULT / 1_000;

  @Option(
      names = "--early-at-most",
      paramLabel = "DAYS",
      description =
          "The longest 'early' of any namespace created or first used after the backup; 0 if"
              + " none had one (default: 400). Namespaces that the backup lacks or has unused skip"
              + " values in the periods of that many days.")
  private @Nullable Long earlyDaysMax;

  @Option(
      names = "--root-key-hash",
      paramLabel = "ID:SHA256",
      description =
          "The hash of the new cluster's root key. The first run generates the key, shows"
              + " it once, and prints this value for the other nodes.")
  private @Nullable String rootKeyHash;

  /**
   * Refuses these options for an exact file. Ignoring a bound could repeat the IDs that it covers.
   */
  void requireNone(ParseResult parsed) {
    List<String> given =
        spec.options().stream()
            .map(OptionSpec::longestName)
            .filter(parsed::hasMatchedOption)
            .toList();
    if (!given.isEmpty()) {
      throw usage(
          "this file is exact, so nothing is skipped and all keys stay; leave out "
              + String.join(", ", given)
              + ". If the old cluster may have issued IDs that the archive lacks, run 'tidemark"
              + " archive restore' again without --never-forced, and give bounds for that file");
    }
  }

  /**
   * Generates the new root key. Returns null if the first run did that, or the backup has no keys.
   */
  @Nullable ApiKeyText newRootKey(SnapshotContent backup) {
    if (backup.access() == null && rootKeyHash != null) {
      throw usage("--root-key-hash: the cluster of the backup never had API keys; leave it out");
    }
    if (backup.access() == null || rootKeyHash != null) {
      return null;
    }
    if (restoredAt != null) {
      throw usage(
          "--restored-at is for the other nodes, and so is the --root-key-hash that the first run"
              + " printed; give both or neither");
    }
    return ApiKeyGenerator.forNewCluster(new SecureRandom());
  }

  private @Nullable RootKey givenRootKey() {
    try {
      return rootKeyHash == null ? null : RootKey.parse(rootKeyHash);
    } catch (IllegalArgumentException e) {
      throw usage("--root-key-hash: " + e.getMessage());
    }
  }

  /** Requires the bound that only the operator can supply. */
  void requireBound() {
    if (reservedPerSecondMax == null && raiseBy == null) {
      throw usage(
          "how much was reserved after the backup? Give --reserved-at-most N (values per second, of"
              + " any one line) or --raise-by N (values); too little, and IDs are issued again");
    }
  }

  /** Checks the given values, which needs no backup. */
  void requireValid() {
    if (reservedPerSecondMax != null && raiseBy != null) {
      throw usage("give --reserved-at-most or --raise-by, not both");
    }
    requireNotNegative("--reserved-at-most", reservedPerSecondMax);
    requireNotNegative("--raise-by", raiseBy);
    requireNotNegative("--incarnations-at-most", incarnationsMax);
    if (clockErrorSecondsMax < 0 || clockErrorSecondsMax > 86_400) {
      throw usage(
          "--clock-error-at-most: %d is not within 0..86400".formatted(clockErrorSecondsMax));
    }
    long daysAllowed = Duration.ofMillis(SequenceRule.LATE_MILLIS_MAX).toDays();
    if (earlyDaysMax != null && (earlyDaysMax < 0 || earlyDaysMax > daysAllowed)) {
      throw usage("--early-at-most: %d is not within 0..%d".formatted(earlyDaysMax, daysAllowed));
    }
  }

  private static void requireNotNegative(String option, @Nullable Long value) {
    if (value != null && value < 0) {
      throw usage("%s: %d is negative".formatted(option, value));
    }
  }

  /** Returns whether this run chooses the bounds, which the other nodes only repeat. */
  boolean isFirstRun() {
    return restoredAt == null;
  }

  /** Stops the first run if the bound uses up a sequence, unless the operator accepts that. */
  void requireAccepted(RestoreForecast forecast) {
    List<String> names =
        forecast.usedUp().stream()
            .filter(key -> namespaces.exhaustible.stream().noneMatch(each -> each.matches(key)))
            .map(forecast::describe)
            .toList();
    if (isFirstRun() && !names.isEmpty()) {
      throw usage(
          "the bound would use up these sequences, so nothing was restored: %s. Give each a lower bound that is still true with --raise-namespace NAME=N, or accept that it issues nothing more with --allow-exhaustion NAME"
              .formatted(String.join(", ", names)));
    }
  }

  /** Returns the time by which the old cluster had stopped. */
  long restoredMillis() {
    Instant now = wall.instant();
    if (restoredAt == null) {
      return now.toEpochMilli();
    }
    Instant given;
    try {
      given = Instant.parse(restoredAt);
    } catch (DateTimeParseException _) {
      throw usage("--restored-at: '%s' is not a time like %s".formatted(restoredAt, now));
    }
    if (given.isAfter(now.plusSeconds(clockErrorSecondsMax))) {
      throw usage("--restored-at: %s is yet to come; it is %s".formatted(given, now));
    }
    if (given.isBefore(now.minus(RESTORED_AT_HOLDS_MAX))) {
      throw usage(
          ("--restored-at: %s is more than an hour ago. If the restored cluster has run, this node"
                  + " must not be restored again: remove it and add it as a new member. If it never"
                  + " ran, start over without --restored-at, on all nodes")
              .formatted(given));
    }
    return given.toEpochMilli();
  }

  /** Returns the plan, with the root key that this run generated or else the given one. */
  RestorePlan plan(
      SnapshotContent backup,
      NodeConfig config,
      long restoredMillis,
      @Nullable ApiKeyText newRootKey) {
    Cutoff cutoff = new Cutoff(restoredMillis, clockErrorSecondsMax * 1_000);
    long ageSeconds = cutoff.ageSeconds(backup.cluster());
    long earlyMillis =
        earlyDaysMax == null
            ? RestorePlan.EARLY_MILLIS_DEFAULT
            : Duration.ofDays(earlyDaysMax).toMillis();
    return new RestorePlan(
        backup,
        config.peers(),
        raiseBy != null
            ? raiseBy
            : RestorePlan.valuesAtRate(Objects.requireNonNull(reservedPerSecondMax), ageSeconds),
        incarnationsMax != null ? incarnationsMax : RestorePlan.defaultIncarnations(ageSeconds),
        cutoff,
        newRootKey == null ? givenRootKey() : new RootKey(newRootKey.id(), newRootKey.hash()),
        new NamespaceBounds(namespaces.bounds, namespaces.holds, namespaces.noHolds, earlyMillis));
  }

  private static IllegalArgumentException usage(String line) {
    return new IllegalArgumentException(line);
  }
}
