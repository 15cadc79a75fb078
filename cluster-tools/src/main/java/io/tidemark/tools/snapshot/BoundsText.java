package io.tidemark.tools.snapshot;

import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.RootKey;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.restore.Restoration.NamespaceBounds;
import io.tidemark.node.recovery.restore.RestoreForecast;
import io.tidemark.node.recovery.restore.RestorePlan;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of a restore's output that describes its bounds and their effects.
 *
 * @param newRootKey the new cluster's root key, if this run generated it
 */
record BoundsText(RestorePlan plan, RestoreForecast forecast, @Nullable ApiKeyText newRootKey) {

  void addTo(ObjectNode json) {
    json.put("raised_by", Long.toString(plan.valuesMax()));
    ObjectNode raised = json.putObject("raised_namespaces");
    forecast.raised().forEach((name, values) -> raised.put(name, values.toString()));
    forecast.held().forEach(json.putArray("held")::add);
    json.put("refs_held", forecast.refsHeld());
    forecast.usedUp().stream()
        .map(key -> NamespacePattern.of(key).toString())
        .forEach(json.putArray("used_up")::add);
    Stream.concat(forecast.raised().keySet().stream(), forecast.held().stream())
        .filter(forecast.deleted()::contains)
        .forEach(json.putArray("deleted")::add);
    forecast.unused().forEach(json.putArray("unused")::add);
    forecast.warnings().forEach(json.putArray("warnings")::add);
    json.put("incarnations_passed", Long.toString(plan.incarnationsMax()));
    json.put("restored_at", plan.restoredAt().toString());
    json.put("snowflakes_from", plan.snowflakesFrom().toString());
    json.put("periods_from", plan.periodsFrom().toString());
    json.put("new_namespace_periods_from", plan.newNamespacePeriodsFrom().toString());
    if (newRootKey != null) {
      json.put("root_key", newRootKey.reveal());
    }
  }

  void addFields(List<String> lines) {
    lines.add(
        "RAISED BY          %d values, every %s"
            .formatted(plan.valuesMax(), raisesAllAlike() ? "line" : "line but those below"));
    forecast
        .raised()
        .forEach((name, values) ->
            lines.add(
                "RAISED             %s by %d values".formatted(forecast.describe(name), values)));
    forecast.held().forEach(name -> lines.add("HELD               " + forecast.describe(name)));
    forecast.usedUp().forEach(key -> lines.add("USED UP            " + forecast.describe(key)));
    forecast.unused().forEach(name -> lines.add("UNUSED             " + name));
    lines.add("SNOWFLAKES FROM    " + plan.snowflakesFrom());
  }

  void addAdvice(List<String> lines) {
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
    if (forecast.refsHeld()) {
      lines.add("");
      lines.add(
          "New refs, Idempotency-Keys and transactions are refused (409 namespace_held), because");
      lines.add("the old cluster may have answered them. Once none of those can be retried, run:");
      lines.add("  tidemark namespace resume '*/*'");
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
          "A new sequence skips the bound too, or is held if it is gapless, unless you say that"
              + " the");
      lines.add("old cluster never had a namespace of its name:");
      lines.add("  tidemark namespace put NAME kind=sequence template=TEMPLATE --never-issued");
      lines.add("Periods that begin after %s start at their start.".formatted(plan.periodsFrom()));
      if (plan.namespaces().earlyMillisMax() > 0) {
        lines.add(
            "In a namespace that the backup lacks or has unused, only those after %s do: it may have had 'early'."
                .formatted(plan.newNamespacePeriodsFrom()));
        lines.add(
            "If none had, delete the restored files and restore again with --early-at-most 0.");
      }
    }
  }

  private boolean raisesAllAlike() {
    return forecast.raised().isEmpty() && forecast.held().isEmpty();
  }

  /** Returns the options that give another node the same plan. */
  String options() {
    RootKey root = plan.rootKey();
    return (" --raise-by %d --incarnations-at-most %d --clock-error-at-most %d --restored-at %s"
            + "%s%s --old-cluster-stopped")
        .formatted(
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
    namespaces.noHolds().forEach(noHold -> options.append(" --no-hold '%s'".formatted(noHold)));
    if (namespaces.earlyMillisMax() != RestorePlan.EARLY_MILLIS_DEFAULT) {
      options
          .append(" --early-at-most ")
          .append(Duration.ofMillis(namespaces.earlyMillisMax()).toDays());
    }
    return options.toString();
  }
}
