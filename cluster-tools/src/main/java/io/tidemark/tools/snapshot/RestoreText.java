package io.tidemark.tools.snapshot;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.restore.RestoreForecast;
import io.tidemark.node.restore.RestorePlan;
import io.tidemark.snapshot.SnapshotSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The output of a restore: what it did, and the next steps. */
final class RestoreText {
  private final String file;
  private final NodeConfig config;
  private final RestorePlan plan;
  private final RestoreForecast forecast;
  private final SnapshotSummary state;
  private final @Nullable ApiKeyText newRootKey;

  /**
   * @param newRootKey the new cluster's root key, if this run generated it
   */
  RestoreText(
      String file,
      NodeConfig config,
      RestorePlan plan,
      RestoreForecast forecast,
      SnapshotSummary state,
      @Nullable ApiKeyText newRootKey) {
    this.file = file;
    this.config = config;
    this.plan = plan;
    this.forecast = forecast;
    this.state = state;
    this.newRootKey = newRootKey;
  }

  /** Returns one JSON object. As in the API, numbers that may be large are strings. */
  String json() {
    ObjectNode json = new JsonMapper().createObjectNode();
    json.put("node", config.name().value());
    json.put("data_dir", config.dataDir().toString());
    json.put("cluster_id", plan.clusterId());
    json.put("epoch", state.epoch());
    json.put("raised_by", Long.toString(plan.valuesMax()));
    ObjectNode raised = json.putObject("raised_namespaces");
    forecast.raised().forEach((name, values) -> raised.put(name, values.toString()));
    forecast.held().forEach(json.putArray("held")::add);
    forecast.unused().forEach(json.putArray("unused")::add);
    forecast.warnings().forEach(json.putArray("warnings")::add);
    json.put("incarnations_passed", Long.toString(plan.incarnationsMax()));
    json.put("restored_at", plan.restoredAt().toString());
    json.put("snowflakes_from", plan.snowflakesFrom().toString());
    json.put("periods_from", plan.periodsFrom().toString());
    json.put("new_namespace_periods_from", plan.newNamespacePeriodsFrom().toString());
    json.put("sha256", state.checksum());
    if (newRootKey != null) {
      json.put("root_key", newRootKey.reveal());
    }
    ObjectNode commands = json.putObject("commands");
    others().forEach(other -> commands.put(other.value(), command(other)));
    return json.toString();
  }

  String table() {
    List<String> lines = new ArrayList<>();
    lines.add("restored %s as node %s of a new cluster".formatted(config.dataDir(), config.name()));
    lines.add("CLUSTER            " + plan.clusterId());
    lines.add("EPOCH              " + state.epoch());
    boolean alike = forecast.raised().isEmpty() && forecast.held().isEmpty();
    lines.add(
        "RAISED BY          %d values, every %s"
            .formatted(plan.valuesMax(), alike ? "line" : "line but those below"));
    forecast
        .raised()
        .forEach(
            (name, values) ->
                lines.add("RAISED             %s by %d values".formatted(name, values)));
    forecast.held().forEach(name -> lines.add("HELD               " + name));
    forecast.unused().forEach(name -> lines.add("UNUSED             " + name));
    lines.add("SNOWFLAKES FROM    " + plan.snowflakesFrom());
    lines.add("STATE SHA-256      %s, the same on every node".formatted(state.checksum()));
    if (newRootKey != null) {
      lines.add("");
      lines.add("All keys of the old cluster are revoked. The new root key, shown this once:");
      lines.add("  " + newRootKey.reveal());
    }
    if (!forecast.held().isEmpty()) {
      lines.add("");
      lines.add(
          "A held namespace issues nothing (409 namespace_held). When the cluster runs, import"
              + " what");
      lines.add("it issued after the backup, and resume it:");
      lines.add("  tidemark documents import NAME FILE");
      lines.add("  tidemark namespace resume NAME");
    }
    if (!forecast.unused().isEmpty()) {
      lines.add("");
      lines.add(
          "An unused sequence had issued nothing by the backup, so its rule could still change.");
      lines.add(
          "If it got another kind, template, start, step, reset or year_starts, delete it before");
      lines.add(
          "clients connect, and create a namespace whose IDs differ from those of both rules.");
    }
    if (plan.valuesMax() > 0) {
      lines.add("");
      lines.add(
          "%s sequence whose template or max has no more than %d values is used up (507 sequence_exhausted)."
              .formatted(alike ? "A" : "Any other", plan.valuesMax()));
      lines.add(
          "So is a new one, unless you say that the old cluster never had a namespace of its"
              + " name:");
      lines.add("  tidemark namespace put NAME kind=sequence template=TEMPLATE --never-issued");
      lines.add("Periods that begin after %s start at their start.".formatted(plan.periodsFrom()));
      if (plan.namespaces().earlyMillisMax() > 0) {
        lines.add(
            "In a namespace that the backup lacks or has unused, only those after %s do: it may have had 'early'."
                .formatted(plan.newNamespacePeriodsFrom()));
        lines.add("If none had, empty the directory and restore again with --early-at-most 0.");
      }
    }
    if (!others().isEmpty()) {
      lines.add("");
      lines.add(
          "Within the hour, with the same file, run for each other node that is not restored yet:");
      others().forEach(other -> lines.add("  " + command(other)));
      lines.add("");
      lines.add("When all are restored, start all of them with these peers.");
    }
    return String.join("\n", lines);
  }

  private List<NodeName> others() {
    return config.peers().keySet().stream().filter(peer -> !peer.equals(config.name())).toList();
  }

  /** Returns the command for another node, pinning every value that the first run chose. */
  private String command(NodeName other) {
    String peers =
        config.peers().entrySet().stream()
            .map(peer -> peer.getKey() + "=" + peer.getValue())
            .collect(Collectors.joining(","));
    RootKey root = plan.rootKey();
    return ("tidemark snapshot restore %s --data-dir DIR --name %s --peers %s --raise-by %d"
            + " --incarnations-at-most %d --clock-error-at-most %d --restored-at %s"
            + "%s%s --old-cluster-stopped")
        .formatted(
            file,
            other,
            peers,
            plan.valuesMax(),
            plan.incarnationsMax(),
            plan.cutoff().clockErrorMillisMax() / 1_000,
            plan.restoredAt(),
            namespaceOptions(),
            root == null ? "" : " --root-key-hash " + root.text());
  }

  /** Quotes the patterns, so that a shell does not expand them. */
  private String namespaceOptions() {
    NamespaceBounds namespaces = plan.namespaces();
    StringBuilder options = new StringBuilder();
    namespaces
        .bounds()
        .forEach(
            bound -> options.append(" --raise-namespace '%s'".formatted(RestorePlan.text(bound))));
    namespaces.holds().forEach(hold -> options.append(" --hold '%s'".formatted(hold)));
    if (namespaces.earlyMillisMax() != RestorePlan.EARLY_MILLIS_DEFAULT) {
      options
          .append(" --early-at-most ")
          .append(Duration.ofMillis(namespaces.earlyMillisMax()).toDays());
    }
    return options.toString();
  }
}
