package io.tidemark.node.mark;

import io.tidemark.node.service.request.Problem;

/** Ends a request before anything was proposed. It never leaves {@link MarkService}. */
final class RefusedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  RefusedException(Problem problem) {
    super(problem.detail(), null, false, false);
    this.problem = problem;
  }

  Problem problem() {
    return problem;
  }
}
