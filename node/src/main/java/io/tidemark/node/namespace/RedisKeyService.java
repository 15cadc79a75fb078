package io.tidemark.node.namespace;

import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.service.request.RequestContext;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds and creates the namespaces of Redis keys. */
public final class RedisKeyService {

  private final ClientCommands commands;
  private final ClusterState state;
  private final NamespaceReadService reads;

  public RedisKeyService(ClientCommands commands, ClusterState state, NamespaceReadService reads) {
    this.commands = commands;
    this.state = state;
    this.reads = reads;
  }

  /**
   * Finds the namespace of a Redis key.
   *
   * @param spelling null for a key that has no other spellings, because its name has a hash
   */
  public KeySpelling.Home home(
      RequestContext context,
      NamespaceName name,
      @Nullable KeySpelling spelling,
      Consistency consistency) {
    consistency.ensure(state, context);
    return state.ungated().readLocal(view -> home(view, context.tenant(), name, spelling));
  }

  private KeySpelling.Home home(
      View view, TenantId tenant, NamespaceName name, @Nullable KeySpelling spelling) {
    if (spelling == null) {
      return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name)) == null
          ? new KeySpelling.Vacant(name)
          : new KeySpelling.Stored(name);
    }
    KeySpelling.Home home = spelling.home(view, tenant);
    boolean hashed =
        home instanceof KeySpelling.Stored(NamespaceName stored)
            && !stored.equals(spelling.folded());
    List<NamespaceRecord> rivals = hashed ? spelling.rivals(view, tenant) : List.of();
    return rivals.isEmpty() ? home : higherOf(view, spelling, rivals);
  }

  /** What this node knows of a key that is about to be incremented. */
  public sealed interface Known {
    /**
     * Its namespace can serve as a key.
     *
     * @param frozen whether it always will
     * @param ranged whether nodes hold its numbers in memory
     */
    record Plain(NamespaceName name, boolean frozen, boolean ranged) implements Known {}

    /** Its namespace can serve as a hash. */
    record Hash(NamespaceName name) implements Known {}

    /** It has no namespace, and {@link #creation} can create this one with the increment. */
    record New(NamespaceName name) implements Known {}

    /** It needs a closer look. */
    record Other() implements Known {}
  }

  /** Looks up a key in what this node has applied. Never blocks. */
  public Known peek(TenantId tenant, NamespaceName name, @Nullable KeySpelling spelling) {
    return state
        .ungated()
        .readLocal(view ->
            switch (home(view, tenant, name, spelling)) {
              case KeySpelling.Stored(NamespaceName stored) -> {
                NamespaceRecord namespace = StoredNamespaces.find(view, tenant, stored);
                SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
                if (rule != null && isHash(rule)) {
                  yield new Known.Hash(stored);
                }
                yield namespace != null && rule != null && isPlain(rule)
                    ? new Known.Plain(
                        stored, namespace.isFrozen(), rule.mode() == SequenceMode.RANGE)
                    : new Known.Other();
              }
              case KeySpelling.Vacant(NamespaceName vacant)
                  when view.cluster().featureLevel() >= FeatureLevel.DIRECT_INCREMENTS ->
                  new Known.New(vacant);
              case KeySpelling.Vacant _, KeySpelling.Refused _ -> new Known.Other();
            });
  }

  /** Returns whether a Redis client created the namespace, and it still is a key or a hash. */
  public static boolean isKey(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null || !(isPlain(rule) || isHash(rule))) {
      return false;
    }
    // A key that is no valid name has no spelling.
    return !namespace.pastUse().spelling().isEmpty()
        || (namespace.rule().description().startsWith(KeySpelling.DESCRIPTION_PREFIX)
            && KeySpelling.looksHashed(namespace.name()));
  }

  private static boolean isHash(SequenceRule rule) {
    return rule.hasUnprintedSeries() && rule.step() == 1;
  }

  /** Returns whether a sequence can serve as a Redis key. */
  public static boolean isPlain(SequenceRule rule) {
    return !rule.hasUnprintedSeries()
        && rule.template() == null
        && rule.step() == 1
        && rule.mode() != SequenceMode.GAPLESS;
  }

  /** Returns the command that creates a key's namespace if its home is still vacant. */
  public static NamespaceCommand.PutNamespace creation(
      NamespaceName name, NamespaceRule rule, String spelling) {
    return new NamespaceCommand.PutNamespace(
        name, rule, new Precondition.AbsentSince(0), false, false, spelling);
  }

  /** Waits until local reads see everything that was committed before the call. */
  public void catchUp(RequestContext context) {
    Consistency.LINEARIZABLE.ensure(state, context);
  }

  /**
   * Returns the rival whose numbers are all new to the key. A node that has cached the other one
   * would go on counting there, so that one must be unused or deleted.
   */
  private KeySpelling.Home higherOf(View view, KeySpelling key, List<NamespaceRecord> rivals) {
    List<NamespaceRecord> byMark =
        rivals.stream()
            .sorted(
                Comparator.<NamespaceRecord>comparingLong(
                        rival -> reads.listed(view, rival).highWaterMark().orElse(0))
                    .thenComparing(rival -> !rival.deleted())
                    .thenComparing(rival -> rival.pastUse().reserved()))
            .toList();
    NamespaceRecord lower = byMark.getFirst();
    NamespaceName higher = byMark.getLast().name();
    if (lower.deleted() || !lower.pastUse().reserved()) {
      return new KeySpelling.Stored(higher);
    }
    return new KeySpelling.Refused(
        ("key %s may have counted in both %s and %s, so its numbers could repeat; to continue in"
                + " the higher one, run: tidemark namespace delete %s --tenant %s")
            .formatted(key.text(), lower.name(), higher, lower.name(), lower.tenant()));
  }

  /**
   * Creates the namespace of a {@linkplain KeySpelling.Vacant new} Redis key. Unlike {@link
   * NamespaceService#put}, it takes one round trip: there is no older rule to merge, and no node
   * holds values of one.
   */
  public Listed createKey(
      RequestContext context, NamespaceName name, NamespaceRule rule, String spelling) {
    NamespaceRecord created =
        commands
            .untilDecided(
                context, creation(name, rule, spelling), NamespaceOutcome.NamespacePut.class)
            .outcome()
            .namespace();
    // Another client may have used it already, so take the record and its mark from one view.
    return state.readLocal(view -> {
      NamespaceRecord applied = view.table(NamespaceRecord.TABLE).get(created.key());
      return reads.listed(view, applied == null ? created : applied);
    });
  }
}
