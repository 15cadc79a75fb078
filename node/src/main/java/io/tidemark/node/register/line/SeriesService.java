package io.tidemark.node.register.line;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.series.SeriesCounters;
import io.tidemark.core.series.SeriesNames;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.SeriesRoom;
import io.tidemark.node.issue.StoredNamespaces;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads, seeds and deletes unprinted series. Their numbers are issued like all IDs. Blocks. */
public record SeriesService(ClientCommands commands, ClusterState state, SeriesRoom room) {

  /** A read of more series is bulk work, which needs a turn. */
  private static final int SMALL_READ_MAX = 100;

  /** Returns the last value of each series by one linearizable read; empty for an absent one. */
  public List<OptionalLong> last(RequestContext context, NamespaceName name, List<String> series) {
    require(SeriesNames.refusal(series));
    return series.size() <= SMALL_READ_MAX
        ? read(context, name, series)
        : context.running().inTurn(context.tenant(), () -> read(context, name, series));
  }

  private List<OptionalLong> read(RequestContext context, NamespaceName name, List<String> series) {
    return state
        .during(context)
        .read(view -> {
          SeriesCounters counters = counters(view, context, name);
          return series.stream()
              .map(each -> counters.last(counters.get(counters.keyOf(each))))
              .toList();
        });
  }

  /**
   * Lets series continue after given values.
   *
   * @param ifAbsent whether existing series are left as they are
   * @param requireRaising throws unless the caller may raise an existing series
   * @return how many of them were absent or deleted
   */
  public int seed(
      RequestContext context,
      NamespaceName name,
      List<SeriesCommand.Last> series,
      boolean ifAbsent,
      Runnable requireRaising) {
    SeriesCommand seed =
        new SeriesCommand.Seed(
            name, series, ifAbsent ? SeriesCommand.IfPresent.KEEP : SeriesCommand.IfPresent.REFUSE);
    require(SeriesNames.refusal(seed));
    NamespaceRecord namespace =
        state
            .ungated()
            .findLocal(NamespaceRecord.TABLE, new NamespaceKey(context.tenant(), name))
            .orElse(null);
    if (namespace != null && SeriesCounters.areIn(namespace)) {
      room.require(namespace, series.stream().map(SeriesCommand.Last::name).toList());
    }
    try {
      return created(context, seed);
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.PRECONDITION_FAILED)) {
        throw e;
      }
      requireRaising.run();
      return created(context, new SeriesCommand.Seed(name, series, SeriesCommand.IfPresent.RAISE));
    }
  }

  private int created(RequestContext context, SeriesCommand seed) {
    return commands.untilDecided(context, seed, SeriesOutcome.Seeded.class).outcome().created();
  }

  /** Erases the names of series and keeps their marks. Returns how many of them existed. */
  public int delete(RequestContext context, NamespaceName name, List<String> series) {
    require(SeriesNames.refusal(series));
    SeriesCommand delete =
        new SeriesCommand.Delete(name, series.stream().map(SeriesKey::hashOf).toList());
    return commands.untilDecided(context, delete, SeriesOutcome.Deleted.class).outcome().count();
  }

  private static SeriesCounters counters(View view, RequestContext context, NamespaceName name) {
    NamespaceRecord namespace = StoredNamespaces.require(view, context.tenant(), name);
    require(SeriesCounters.areIn(namespace) ? null : SeriesNames.notUnprinted(namespace));
    return SeriesCounters.of(view, namespace);
  }

  static void require(Outcome.@Nullable Rejected refusal) {
    if (refusal != null) {
      throw ProblemException.of(refusal);
    }
  }
}
