package io.tidemark.node.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.namespace.NamespaceService.Change;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.function.Function;

/**
 * Makes an unconditional change, or one that only requires the namespace to exist, conditional on
 * the currently stored generation. If it is proposed again after a lost response, it then can't
 * undo a change that another operator made in between.
 */
final class ConditionalChanges {

  /** The maximum number of attempts when concurrent changes keep winning. */
  private static final int ATTEMPTS_MAX = 5;

  private final ClusterState state;

  ConditionalChanges(ClusterState state) {
    this.state = state;
  }

  /**
   * Applies a change under a precondition.
   *
   * @param change proposes the change with the precondition passed to it
   */
  Change apply(
      RequestContext context,
      NamespaceName name,
      Precondition requested,
      Function<Precondition, Change> change) {
    if (!(requested instanceof Precondition.None || requested instanceof Precondition.Present)) {
      return change.apply(requested);
    }
    for (int attempt = 1; ; attempt++) {
      Precondition tied = asStored(context.tenant(), name, requested);
      try {
        return change.apply(tied);
      } catch (ProblemException e) {
        boolean overtaken =
            e.isRefusal(Problem.Code.PRECONDITION_FAILED) && !tied.equals(requested);
        if (!overtaken || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  private Precondition asStored(TenantId tenant, NamespaceName name, Precondition requested) {
    return state.read(
        view -> {
          NamespaceRecord stored = StoredNamespaces.find(view, tenant, name);
          if (stored != null) {
            return new Precondition.AtGeneration(stored.generation());
          }
          return requested instanceof Precondition.Present ? requested : new Precondition.Absent();
        });
  }
}
