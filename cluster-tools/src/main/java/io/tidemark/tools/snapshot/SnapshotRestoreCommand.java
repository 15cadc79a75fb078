package io.tidemark.tools.snapshot;

import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.restore.Restoration.Cutoff;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.state.Tables;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.node.access.ApiKeyGenerator;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigLoader;
import io.tidemark.node.encryption.MasterKeySourceException;
import io.tidemark.node.identity.StartRefusedException;
import io.tidemark.node.restore.RestoreForecast;
import io.tidemark.node.restore.RestorePlan;
import io.tidemark.node.restore.RestoredDirectory;
import io.tidemark.server.command.ExitCode;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.ProgressReporter;
import io.tidemark.snapshot.SnapshotContent;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates one node's data directory for a new cluster from a backup. */
@Command(
    name = "restore",
    description = {
      "Create the data directory for one node of a NEW cluster from a backup. Needs no"
          + " running node.",
      "The old cluster may have issued IDs after the backup, so every number line is raised past"
          + " anything it could have reserved. You must supply that bound with --reserved-at-most"
          + " or --raise-by. To continue invoice numbers without a gap, add --hold.",
      "Run it for one node; it prints the command for each other node. Start the nodes when all are"
          + " restored."
    },
    footer = {
      "",
      "Example:",
      "  tidemark snapshot restore tidemark.snapshot --data-dir /var/lib/tidemark --name n1 \\",
      "    --peers n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400 \\",
      "    --reserved-at-most 1000 --old-cluster-stopped"
    })
final class SnapshotRestoreCommand implements Callable<Integer> {

  /**
   * How long the printed commands for other nodes stay valid. Rerunning one much later, on a node
   * that has lost its disk, would create a member that has lost its votes and log.
   */
  private static final Duration RESTORED_AT_HOLDS_MAX = Duration.ofHours(1);

  private final InstantSource wall = InstantSource.system();

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The backup.")
  private Path file = Path.of("");

  @Mixin private Decryption decryption;

  @Option(
      names = "--plaintext",
      description =
          "Create a cluster without encryption at rest. Otherwise the first master key encrypts"
              + " it, and a backup of an encrypted cluster requires one.")
  private boolean plaintext;

  @Option(
      names = "--data-dir",
      required = true,
      paramLabel = "DIR",
      description = "The data directory to create.")
  private Path dataDir = Path.of("");

  @Option(names = "--name", required = true, paramLabel = "NAME", description = "This node's name.")
  private String name = "";

  @Option(
      names = "--peers",
      required = true,
      paramLabel = "NAME=HOST:PORT,...",
      description = "All members of the new cluster, this one included.")
  private String peers = "";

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
      names = "--old-cluster-stopped",
      description =
          "Confirm that all nodes of the old cluster are stopped and will never run again.")
  private boolean oldClusterStopped;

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
          "The maximum difference between clocks (default: 60). Snowflake IDs are delayed"
              + " by this long.")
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

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "One of ${COMPLETION-CANDIDATES} (default: table).")
  private ClientOptions.Output output = ClientOptions.Output.TABLE;

  /** A required option is missing or invalid. Nothing was changed. */
  private static final class UsageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UsageException(String line) {
      super(line);
    }
  }

  @Override
  public Integer call() {
    try {
      requireOperatorInput();
      return restore(config(), restoredMillis());
    } catch (UsageException | IllegalArgumentException e) {
      return fail(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
  }

  private int restore(NodeConfig config, long restoredMillis) {
    try {
      SnapshotSource source = decryption.of(file);
      MasterKey master =
          plaintext ? null : decryption.masterKeys().all().stream().findFirst().orElse(null);
      SnapshotContent backup;
      List<Consumer<Tables>> rules = new ArrayList<>();
      try (ProgressReporter progress = ProgressLines.start(spec)) {
        backup = SnapshotFile.inspect(source.reportingTo(progress), RestoreForecast.TABLES, rules);
      }
      if (backup.ofEncryptedCluster() && master == null && !plaintext) {
        return fail(
            ExitCode.KEY_MISSING,
            file
                + " is a backup of an encrypted cluster; give a master key for the new cluster with"
                + " --encryption-key-file or --encryption-key-command, or --plaintext to restore it"
                + " without encryption");
      }
      ApiKeyText newRootKey = newRootKey(backup);
      RootKey root =
          newRootKey == null ? givenRootKey() : new RootKey(newRootKey.id(), newRootKey.hash());
      RestorePlan plan = plan(backup, config, restoredMillis, root);
      String refusal = plan.restoration().refusal(plan.backup().cluster());
      if (refusal != null) {
        return fail(ExitCode.USAGE, refusal);
      }
      RestoreForecast forecast = RestoreForecast.of(plan, rules);
      PrintWriter err = spec.commandLine().getErr();
      forecast.warnings().forEach(warning -> err.println("warning: " + warning));
      err.flush();
      SnapshotSummary state;
      try (ProgressReporter progress = ProgressLines.start(spec)) {
        state =
            RestoredDirectory.write(
                source.reportingTo(progress), plan, config.dataDir(), config.name(), master);
      }
      String arguments = decryption.named(file) + (plaintext ? " --plaintext" : "");
      RestoreText text = new RestoreText(arguments, config, plan, forecast, state, newRootKey);
      CommandOutput.print(spec, output == ClientOptions.Output.JSON ? text.json() : text.table());
      return ExitCode.OK.code();
    } catch (BrokenSnapshotException e) {
      return fail(ExitCode.FAILED, "%s %s".formatted(file, e.found()));
    } catch (MissingKeyException | MasterKeySourceException e) {
      return fail(ExitCode.KEY_MISSING, String.valueOf(e.getMessage()));
    } catch (StartRefusedException e) {
      return fail(
          e.kind() == StartRefusedException.Kind.CONFLICT ? ExitCode.CONFLICT : ExitCode.FAILED,
          String.valueOf(e.getMessage()));
    } catch (UncheckedIOException | IOException e) {
      return fail(
          ExitCode.FAILED, "%s; empty %s before you try again".formatted(e.getMessage(), dataDir));
    }
  }

  /**
   * Generates the new root key. Returns null if the first run did that, or the backup has no keys.
   */
  private @Nullable ApiKeyText newRootKey(SnapshotContent backup) {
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
      throw new UsageException("--root-key-hash: " + e.getMessage());
    }
  }

  /** Requires the facts that only the operator can supply. */
  private void requireOperatorInput() {
    if (reservedPerSecondMax == null && raiseBy == null) {
      throw usage(
          "how much was reserved after the backup? Give --reserved-at-most N (values per second, of"
              + " any one line) or --raise-by N (values); too little, and IDs are issued again");
    }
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
    if (!oldClusterStopped) {
      throw usage(
          "does the old cluster still run? Stop all its nodes for good, then give"
              + " --old-cluster-stopped; two clusters would issue the same IDs");
    }
  }

  private static void requireNotNegative(String option, @Nullable Long value) {
    if (value != null && value < 0) {
      throw usage("%s: %d is negative".formatted(option, value));
    }
  }

  private long restoredMillis() {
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

  private NodeConfig config() {
    Map<String, String> flags =
        Map.of("name", name, "data_dir", dataDir.toString(), "peers", peers);
    return switch (NodeConfigLoader.load("", flags, Map.of())) {
      case LoadedConfig.Refused(List<String> faults) -> throw usage(String.join("; ", faults));
      case LoadedConfig.Valid(NodeConfig valid, _) -> valid;
    };
  }

  private RestorePlan plan(
      SnapshotContent backup, NodeConfig config, long restoredMillis, @Nullable RootKey root) {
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
        root,
        new NamespaceBounds(namespaces.bounds, namespaces.holds, earlyMillis));
  }

  private static UsageException usage(String line) {
    return new UsageException(line);
  }

  private int fail(ExitCode code, String line) {
    return CommandOutput.fail(spec, Failure.of(code, line));
  }
}
