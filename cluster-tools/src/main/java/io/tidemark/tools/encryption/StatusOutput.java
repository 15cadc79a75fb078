package io.tidemark.tools.encryption;

import io.tidemark.http.api.cluster.ArchiveEncryption;
import io.tidemark.http.api.cluster.EncryptionNode;
import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Fetches and prints the state of encryption at rest. */
final class StatusOutput {

  static final String PATH = "/v1/cluster/encryption";

  private static final List<String> HEADER =
      List.of("NODE", "CLEAR DATA", "MASTER KEYS IN USE", "DATA KEYS IN USE", "AVAILABLE", "STATE");

  private StatusOutput() {}

  static ApiResult fetch(ClientOptions client) {
    return client.call(ApiCall.get(PATH));
  }

  /** Returns the status in a result, or null if the request failed. */
  static @Nullable EncryptionStatus statusIn(ApiResult result) {
    return result instanceof ApiResult.Response response && response.succeeded()
        ? response.as(EncryptionStatus.class)
        : null;
  }

  /** Prints a status or an error, and returns the exit code. */
  static int print(CommandSpec spec, ClientOptions client, ApiResult result) {
    EncryptionStatus status = statusIn(result);
    if (status == null || client.output() == ClientOptions.Output.JSON) {
      return CommandOutput.print(spec, result);
    }
    List<List<String>> rows = status.nodes().stream().map(node -> row(status, node)).toList();
    CommandOutput.print(
        spec,
        client.output() == ClientOptions.Output.PLAIN
            ? Columns.tabbed(rows)
            : Columns.aligned(HEADER, rows) + "\n" + String.join("\n", summary(status)));
    return ExitCode.OK.code();
  }

  /** Describes the members that are not done. */
  static String remaining(EncryptionStatus status) {
    return status.nodes().stream()
        .filter(node -> !"".equals(node.pending()))
        .map(node -> node.name() + ": " + state(status, node))
        .collect(Collectors.joining("; "));
  }

  private static List<String> row(EncryptionStatus status, EncryptionNode node) {
    Boolean clear = node.clearData();
    return List.of(
        node.name(),
        clear == null ? "unknown" : clear ? "yes" : "no",
        ids(node.masterKeysInUse()),
        ids(node.dataKeysInUse()),
        ids(node.masterKeysAvailable()),
        state(status, node));
  }

  private static String state(EncryptionStatus status, EncryptionNode node) {
    String pending = node.pending();
    if (pending == null) {
      return "not reachable";
    }
    return !pending.isEmpty() ? pending : status.enabled() ? "done" : "not encrypted";
  }

  private static String ids(List<String> ids) {
    return ids.isEmpty() ? Columns.NOTHING : String.join(",", ids);
  }

  private static List<String> summary(EncryptionStatus status) {
    if (!status.enabled()) {
      return List.of(
          "Encryption is off. Give every node a master key, then run: tidemark encryption enable");
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "Encryption is on, with master key %s and data key %s."
            .formatted(status.masterKeyId(), status.dataKeyId()));
    if (status.clearData()) {
      lines.add(
          "Unencrypted data remains on %s."
              .formatted(names(status, node -> Objects.equals(node.clearData(), true))));
    }
    String silent = names(status, node -> !node.reachable());
    if (!silent.isEmpty()) {
      lines.add("Unencrypted data or former keys may remain on %s.".formatted(silent));
    }
    lines.add(
        status.complete()
            ? "Every member's files use these keys."
            : "Keep all master keys until every member is done.");
    ArchiveEncryption archive = status.archive();
    if (archive != null) {
      lines.add(describe(archive));
    }
    for (String id : status.destroyableMasterKeys()) {
      lines.add(
          "No member needs master key %s. You can destroy it once you keep no backup or former archive made under it."
              .formatted(id));
    }
    for (String id : keptForArchive(status)) {
      lines.add(
          "No member needs master key %s, but keep a copy: the archive may need it, even if disabled."
              .formatted(id));
    }
    return List.copyOf(lines);
  }

  /** Returns the keys that no member uses or lists first, and that still aren't destroyable. */
  private static List<String> keptForArchive(EncryptionStatus status) {
    if (!status.complete()) {
      return List.of();
    }
    Set<String> kept = new TreeSet<>();
    status.nodes().forEach(node -> kept.addAll(node.masterKeysAvailable()));
    for (EncryptionNode node : status.nodes()) {
      node.masterKeysInUse().forEach(kept::remove);
      node.masterKeysAvailable().stream().findFirst().ifPresent(kept::remove);
    }
    status.destroyableMasterKeys().forEach(kept::remove);
    return List.copyOf(kept);
  }

  private static String describe(ArchiveEncryption archive) {
    Boolean clear = archive.clearData();
    if (clear == null) {
      return "It is not known which keys the archive needs, so keep them all. See: tidemark archive"
          + " status";
    }
    return "Master keys that the archive is known to need: %s.%s"
        .formatted(
            ids(archive.masterKeysInUse()),
            clear ? " It has unencrypted objects until their retention ends." : "");
  }

  private static String names(EncryptionStatus status, Predicate<EncryptionNode> which) {
    return status.nodes().stream()
        .filter(which)
        .map(EncryptionNode::name)
        .collect(Collectors.joining(", "));
  }
}
