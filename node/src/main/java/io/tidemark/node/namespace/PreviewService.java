package io.tidemark.node.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.CommandTarget;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.RequestContext;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows what a rule would issue, and changes nothing. */
public final class PreviewService {

  /** How many IDs a preview shows. */
  public static final int PREVIEW_IDS = 10;

  private final ClusterState state;
  private final InstantSource wall;
  private final SequenceForecast outlook;
  private final ClosingCheck closings;

  public PreviewService(
      ClusterState state, JobThread scans, InstantSource wall, SequencePrinting printing) {
    this.state = state;
    this.wall = wall;
    this.outlook = new SequenceForecast(printing, wall);
    this.closings = new ClosingCheck(state, scans);
  }

  /** Returns the rule that {@link NamespaceService#put} would store. The read is linearizable. */
  public MergedRule merged(
      RequestContext context, NamespaceName name, NamespaceRule rule, Set<Safeguard> omitted) {
    NamespaceKey key = new NamespaceKey(context.tenant(), name);
    return state
        .ungated()
        .read(view -> MergedRule.of(view.table(NamespaceRecord.TABLE).get(key), rule, omitted));
  }

  /**
   * Returns example IDs without reserving any: the next values of a sequence, or samples of other
   * kinds.
   *
   * @param rule the rule to preview; empty for the namespace's own
   * @param neverIssued as in {@link NamespaceService#put}
   * @param series null for an example
   * @param date null for the current date
   */
  public Preview preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued,
      @Nullable String series,
      @Nullable DocumentDate date) {
    if (rule.isPresent() && rule.get().closing().hasDate()) {
      SequenceForecast.requireKnownZone(name, rule.get());
      closings.require(context, name, ClosingCheck.inZone(rule.get()), wall.millis());
    }
    TenantId tenant = context.tenant();
    return state.read(view -> {
      NamespaceKey key = new NamespaceKey(tenant, name);
      NamespaceRecord stored = view.table(NamespaceRecord.TABLE).get(key);
      NamespaceRule by = rule.orElseGet(() -> StoredNamespaces.require(view, tenant, name).rule());
      Preview preview =
          outlook.preview(
              view,
              new SequenceForecast.PreviewRequest(key, by, neverIssued, series, date),
              stored,
              RuleWarnings.of(view, context.caller(), name, by, wall.millis()));
      return stored != null && stored.deleted() ? preview.ofDeleted(key) : preview;
    });
  }

  /**
   * Example IDs.
   *
   * @param period the period of the examples
   * @param examples up to {@link #PREVIEW_IDS}, fewer if the line runs out
   * @param warnings pitfalls in using or storing these IDs, each with a remedy
   */
  public record Preview(Optional<String> period, List<String> examples, List<String> warnings) {

    private Preview ofDeleted(NamespaceKey key) {
      List<String> all = new ArrayList<>(warnings);
      all.addFirst(
          "this name was deleted, and a new rule takes over its counters and documents; to get its former rule back too, run: tidemark namespace undelete %s"
              .formatted(CommandTarget.of(key)));
      return new Preview(period, examples, all);
    }
  }
}
