package io.tidemark.node.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.namespace.NamespaceService.Change;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes a change conditional on the stored generation, so that it replaces exactly what was read.
 * If it is proposed again after a lost response, it then can't undo a change that another operator
 * made in between.
 */
final class ConditionalChanges {

  /** The maximum number of attempts when concurrent changes keep winning. */
  private static final int ATTEMPTS_MAX = 5;

  private final ClusterState state;

  ConditionalChanges(ClusterState state) {
    this.state = state;
  }

  /** Proposes a change. Called again after a concurrent one. */
  @FunctionalInterface
  interface Attempt {
    /**
     * @param stored the namespace or its tombstone; null for a name that was never used
     */
    Change run(@Nullable NamespaceRecord stored, Precondition guard);
  }

  /** Applies a change under a precondition. */
  Change apply(RequestContext context, NamespaceName name, Precondition requested, Attempt change) {
    NamespaceKey key = new NamespaceKey(context.tenant(), name);
    for (int attempt = 1; ; attempt++) {
      NamespaceRecord stored =
          state
              .read(view -> Optional.ofNullable(view.table(NamespaceRecord.TABLE).get(key)))
              .orElse(null);
      Precondition tied =
          NamespaceRules.unmet(name, requested, stored) == null ? asStored(stored) : requested;
      try {
        return change.run(stored, tied);
      } catch (ProblemException e) {
        boolean overtaken =
            e.isRefusal(Problem.Code.PRECONDITION_FAILED) && !tied.equals(requested);
        if (!overtaken || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  private static Precondition asStored(@Nullable NamespaceRecord stored) {
    if (stored != null && !stored.deleted()) {
      return new Precondition.AtGeneration(stored.generation());
    }
    return new Precondition.AbsentSince(stored == null ? 0 : stored.generation());
  }
}
