package io.tidemark.http.api.namespace;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.namespace.mark.LeaderRanges.Position;
import io.tidemark.node.register.line.LineService.SeriesMark;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.period.Period;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Where a counter stands, and what the Redis port needs to know to use it.
 *
 * @param tenant the namespace's tenant
 * @param name the namespace
 * @param spelling the Redis key that created it; null if it serves every spelling
 * @param kind the kind of ID
 * @param mode how a sequence is issued; null for other kinds
 * @param step the increment between a sequence's values; null for other kinds
 * @param templated whether a template formats the values
 * @param unprinted whether it counts in unprinted series
 * @param frozen whether the settings that could cause duplicates have become immutable
 * @param series the series that was requested, if any
 * @param period the current period, to which that series' mark belongs; null without a series, or
 *     if it never resets
 * @param highWaterMark the first value that was never reserved; null unless the namespace can serve
 *     as a Redis key or issues timestamps, or a series was requested
 * @param next the value that a monotonic sequence would issue next. The mark of a busy one is
 *     higher. For timestamps, all earlier IDs are lower and no later one is. Null without a mark,
 *     in other modes, and for a local read
 * @param raisedBySet whether a Redis SET may have raised it to where it is; null for a series, and
 *     for a local read
 * @param floor the start, or the mark after the last raise. A node that has applied that raise
 *     holds no lower value. Null without a mark, for a series, and for a local read
 */
public record CounterStatus(
    String tenant,
    String name,
    @Nullable String spelling,
    @Schema(oneOf = Kind.class) String kind,
    @Schema(oneOf = SequenceMode.class) @Nullable String mode,
    @LongAsString @Nullable Long step,
    Boolean templated,
    @Nullable Boolean unprinted,
    Boolean frozen,
    @Nullable String series,
    @Nullable String period,
    @LongAsString @Nullable Long highWaterMark,
    @LongAsString @Nullable Long next,
    @Nullable Boolean raisedBySet,
    @LongAsString @Nullable Long floor) {

  /** Reads a namespace of any kind. Blocks. */
  public static CounterStatus read(
      ServiceSet services, RequestContext context, NamespaceName name, Consistency consistency) {
    return of(services, services.namespaceReads().get(context, name, consistency), consistency);
  }

  /** Reads the counter of a series. The caller must have the permission to read. Blocks. */
  public static CounterStatus readSeries(
      ServiceSet services,
      RequestContext context,
      NamespaceName name,
      String series,
      Consistency consistency) {
    Listed listed = services.namespaceReads().get(context, name, consistency);
    SeriesMark mark = services.lines().mark(listed.namespace(), series);
    return of(services, listed, consistency).withSeries(series, mark, consistency);
  }

  private CounterStatus withSeries(String requested, SeriesMark mark, Consistency consistency) {
    // The leader reserves nothing in advance for a series, so the mark is the next value.
    boolean exact =
        consistency == Consistency.LINEARIZABLE && ApiNames.of(SequenceMode.MONOTONIC).equals(mode);
    Period current = mark.period();
    return new CounterStatus(
        tenant,
        name,
        spelling,
        kind,
        mode,
        step,
        templated,
        unprinted,
        frozen,
        requested,
        current == null ? null : current.label(),
        mark.highWaterMark(),
        exact ? mark.highWaterMark() : null,
        /* raisedBySet= */ null,
        /* floor= */ null);
  }

  /** Completes what was read of a namespace. Blocks, unless the read was local. */
  public static CounterStatus of(ServiceSet services, Listed listed, Consistency consistency) {
    NamespaceRecord stored = listed.namespace();
    SequenceRule sequence = stored.rule().sequence();
    boolean plain =
        stored.rule().kind() == Kind.SEQUENCE
            && sequence != null
            && RedisKeyService.isPlain(sequence);
    // A key that may only issue can read this, and must not learn what a template hides.
    OptionalLong mark = plain ? listed.highWaterMark() : OptionalLong.empty();
    boolean local = consistency == Consistency.LOCAL;
    boolean raisedBySet = false;
    Long floor = null;
    Long next = null;
    if (!local && sequence != null && mark.isPresent()) {
      if (sequence.mode() == SequenceMode.MONOTONIC) {
        Position position = services.marks().position(stored).orElse(null);
        next = position == null ? mark.getAsLong() : position.next();
        mark = position == null ? mark : OptionalLong.of(position.mark());
        raisedBySet = position != null && position.mayFollowRaise();
      }
      GapRecord raise = services.marks().lastRaise(stored, mark.getAsLong()).orElse(null);
      floor = raise == null ? sequence.start() : raise.end();
      raisedBySet |=
          raise != null
              && raise.end() == (next == null ? mark.getAsLong() : next)
              && raise.reason().equals(GapRecord.REDIS_SET_REASON);
    }
    if (!local && stored.rule().kind() == Kind.TIMESTAMP) {
      Position position = services.marks().positionOfTimestamps(stored);
      next = position.next();
      mark = OptionalLong.of(position.mark());
    }
    String spelling = stored.pastUse().spelling();
    return new CounterStatus(
        stored.tenant().value(),
        stored.name().value(),
        spelling.isEmpty() ? null : spelling,
        ApiNames.of(stored.rule().kind()),
        sequence == null ? null : ApiNames.of(sequence.mode()),
        sequence == null ? null : sequence.step(),
        sequence != null && sequence.template() != null,
        sequence != null && sequence.hasUnprintedSeries(),
        stored.isFrozen(),
        /* series= */ null,
        /* period= */ null,
        mark.isPresent() ? mark.getAsLong() : null,
        next,
        local ? null : raisedBySet,
        floor);
  }
}
