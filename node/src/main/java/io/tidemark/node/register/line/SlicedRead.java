package io.tidemark.node.register.line;

import io.tidemark.core.line.Lines;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.Position;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A read of a namespace that may cover millions of series or documents. The first slice runs on the
 * caller's thread. The others take turns with other scans on the {@link JobThread}, and each sees
 * the state of its own moment. An instance serves one request.
 */
public final class SlicedRead {

  /** How many rows a step should read. */
  public static final int STEP_ROWS = 1_000;

  private static final int SLICE_ROWS = 10 * STEP_ROWS;

  /** A part of the read. */
  @FunctionalInterface
  public interface Step {
    /**
     * Returns how many rows it has read. It may {@linkplain SlicedRead#push push} further steps.
     */
    int read(View view);
  }

  private final ClusterState state;
  private final JobThread scans;
  private final RequestContext context;
  private final NamespaceRecord namespace;
  private final Deque<Step> steps = new ArrayDeque<>();

  public SlicedRead(
      ClusterState state, JobThread scans, RequestContext context, NamespaceRecord namespace) {
    this.state = state.during(context);
    this.scans = scans;
    this.context = context;
    this.namespace = namespace;
  }

  /** Adds a step, which runs before those that are waiting. */
  public void push(Step step) {
    steps.push(step);
  }

  /**
   * Runs a step for each counter, and the steps that it pushes.
   *
   * @param only the series to read, if each has its own counter; null for all
   * @param stepOf gets the counter's series, which is empty if the namespace has only one counter
   */
  public void forEachCounter(@Nullable String only, Function<String, Step> stepOf) {
    String series = Lines.areBySeries(namespace) ? only : "";
    if (series == null) {
      forEachSeries(stepOf);
    } else {
      push(stepOf.apply(series));
      run();
    }
  }

  void forEachSeries(Function<String, Step> stepOf) {
    push(view -> pushSeries(view, Optional.empty(), stepOf));
    run();
  }

  private int pushSeries(View view, Optional<String> token, Function<String, Step> stepOf) {
    Page<String> page = SeriesPages.read(view, namespace, STEP_ROWS, token);
    if (page.nextPageToken().isPresent()) {
      push(later -> pushSeries(later, page.nextPageToken(), stepOf));
    }
    page.items().forEach(series -> push(stepOf.apply(series)));
    return page.items().size();
  }

  /**
   * Visits the series of each document, until the visitor returns false. Below {@link
   * FeatureLevel#SHARED_SERIES}, a shared counter kept no other record of its series.
   */
  public void forEachDocumentSeries(Predicate<String> visitor) {
    push(view -> visitSeries(view, Position.START, visitor));
    run();
  }

  private int visitSeries(View view, Position from, Predicate<String> visitor) {
    AtomicInteger rows = new AtomicInteger();
    Register.scan(
        view,
        namespace,
        null,
        null,
        from,
        (position, document) -> {
          if (rows.incrementAndGet() > STEP_ROWS) {
            push(later -> visitSeries(later, position, visitor));
            return false;
          }
          return document == null || visitor.test(document.details().series());
        });
    return rows.get();
  }

  /** Runs a step, and the steps that it pushes. */
  public void run(Step first) {
    push(first);
    run();
  }

  private void run() {
    Supplier<Boolean> next = () -> state.ungated().readLocal(this::slice);
    var _ =
        state.gated(() -> {
          boolean done = next.get();
          while (!done) {
            done = scans.run(context, next);
          }
          return done;
        });
  }

  private boolean slice(View view) {
    NamespaceRecord current = StoredNamespaces.require(view, namespace.tenant(), namespace.name());
    if (current.number() != namespace.number() || current.generation() != namespace.generation()) {
      throw ProblemException.unavailable(
          Problem.Code.NOT_READY,
          "the rule of %s changed while it was read; try again".formatted(namespace.name()));
    }
    long rows = 0;
    while (rows < SLICE_ROWS && !steps.isEmpty()) {
      rows += 1L + steps.pop().read(view);
    }
    return steps.isEmpty();
  }
}
