package io.tidemark.node.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes an unconditional change, or one that only requires the namespace to exist, conditional on
 * the currently stored generation. If it is proposed again after a lost response, it then can't
 * undo a change that another operator made in between.
 */
final class ConditionalChanges {

  /** The maximum number of attempts when concurrent changes keep winning. */
  private static final int ATTEMPTS_MAX = 5;

  private final StateReader state;
  private final Supplier<@Nullable Problem> read;

  /**
   * Creates an instance.
   *
   * @param read performs a blocking linearizable read; returns null, or why it failed
   */
  ConditionalChanges(StateReader state, Supplier<@Nullable Problem> read) {
    this.state = state;
    this.read = read;
  }

  /**
   * Applies a change under a precondition.
   *
   * @param change proposes the change with the precondition passed to it
   */
  Result<Change> apply(
      RequestContext context,
      NamespaceName name,
      Precondition requested,
      Function<Precondition, Result<Change>> change) {
    if (!(requested instanceof Precondition.None || requested instanceof Precondition.Present)) {
      return change.apply(requested);
    }
    for (int attempt = 1; ; attempt++) {
      Problem readFailure = read.get();
      if (readFailure != null) {
        return Result.failure(readFailure);
      }
      Precondition tied = asStored(context.tenant(), name, requested);
      Result<Change> result = change.apply(tied);
      if (!isOvertaken(result) || tied.equals(requested) || attempt == ATTEMPTS_MAX) {
        return result;
      }
    }
  }

  private Precondition asStored(TenantId tenant, NamespaceName name, Precondition requested) {
    return state.read(
        view -> {
          NamespaceRecord stored =
              view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, name));
          if (stored != null && !stored.deleted()) {
            return new Precondition.AtGeneration(stored.generation());
          }
          return requested instanceof Precondition.Present ? requested : new Precondition.Absent();
        });
  }

  private static boolean isOvertaken(Result<Change> result) {
    return result instanceof Result.Failure<Change>(Problem problem)
        && problem.code() == Problem.Code.PRECONDITION_FAILED
        && problem.effect() == Problem.Effect.REFUSED;
  }
}
