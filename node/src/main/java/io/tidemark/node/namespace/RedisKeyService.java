package io.tidemark.node.namespace;

import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.service.request.RequestContext;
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
   * Finds the namespace of a Redis key. Below the level of spellings, every key counts as stored
   * under its folded name, so {@link KeySpelling.Stored} holds only once that namespace exists.
   *
   * @param spelling null for a key that has no other spellings, because its name has a hash
   */
  public KeySpelling.Home home(
      RequestContext context,
      NamespaceName name,
      @Nullable KeySpelling spelling,
      Consistency consistency) {
    consistency.ensure(state, context);
    boolean spelled = state.featureLevel() >= FeatureLevel.KEY_SPELLINGS;
    KeySpelling.Home home =
        state
            .ungated()
            .readLocal(view -> {
              if (spelling != null) {
                return spelling.home(view, context.tenant());
              }
              return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(context.tenant(), name))
                      == null
                  ? new KeySpelling.Vacant(name)
                  : new KeySpelling.Stored(name);
            });
    if (spelled || !(home instanceof KeySpelling.Vacant)) {
      return home;
    }
    return consistency == Consistency.LOCAL
        ? home(context, name, spelling, Consistency.LINEARIZABLE)
        : new KeySpelling.Stored(name);
  }

  /**
   * Creates the namespace of a {@linkplain KeySpelling.Vacant new} Redis key. Unlike {@link
   * NamespaceService#put}, it takes one round trip: there is no older rule to merge, and no node
   * holds values of one.
   */
  public Listed createKey(
      RequestContext context, NamespaceName name, NamespaceRule rule, String spelling) {
    var command =
        new NamespaceCommand.PutNamespace(
            name, rule, new Precondition.AbsentSince(0), false, false, spelling);
    NamespaceRecord created =
        commands
            .untilDecided(context, command, NamespaceOutcome.NamespacePut.class)
            .outcome()
            .namespace();
    // Another client may have used it already, so take the record and its mark from one view.
    return state.readLocal(view -> {
      NamespaceRecord applied = view.table(NamespaceRecord.TABLE).get(created.key());
      return reads.listed(view, applied == null ? created : applied);
    });
  }
}
