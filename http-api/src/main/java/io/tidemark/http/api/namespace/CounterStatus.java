package io.tidemark.http.api.namespace;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.service.request.RequestContext;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What the Redis port needs to know to use a namespace as a counter.
 *
 * @param tenant the namespace's tenant
 * @param name the namespace
 * @param spelling the Redis key that created it; null if it serves every spelling
 * @param kind the kind of ID
 * @param mode how a sequence is issued; null for other kinds
 * @param step the increment between a sequence's values; null for other kinds
 * @param templated whether a template formats the values
 * @param frozen whether the settings that could cause duplicates have become immutable
 * @param highWaterMark the first value that was never reserved; null unless the namespace can serve
 *     as a Redis key
 * @param next the value that a monotonic sequence would issue next. The mark of a busy one is
 *     higher. Null without a mark, in other modes, and for a local read
 * @param raisedBySet whether a Redis SET raised the mark to where it is; null for a local read
 * @param floor the start, or the mark after the last raise. A node that has applied that raise
 *     holds no lower value. Null without a mark, and for a local read
 */
public record CounterStatus(
    String tenant,
    String name,
    @Nullable String spelling,
    @Schema(oneOf = Kind.class) String kind,
    @Schema(oneOf = SequenceMode.class) @Nullable String mode,
    @LongAsString @Nullable Long step,
    Boolean templated,
    Boolean frozen,
    @LongAsString @Nullable Long highWaterMark,
    @LongAsString @Nullable Long next,
    @Nullable Boolean raisedBySet,
    @LongAsString @Nullable Long floor) {

  /** Reads a namespace of any kind. Blocks. */
  public static CounterStatus read(
      ServiceSet services, RequestContext context, NamespaceName name, Consistency consistency) {
    return of(services, services.namespaceReads().get(context, name, consistency), consistency);
  }

  /** Completes what was read of a namespace. Blocks, unless the read was local. */
  public static CounterStatus of(ServiceSet services, Listed listed, Consistency consistency) {
    NamespaceRecord stored = listed.namespace();
    SequenceRule sequence = stored.rule().sequence();
    boolean plain = stored.rule().kind() == Kind.SEQUENCE && sequence != null && isPlain(sequence);
    // A key that may only issue can read this, and must not learn what a template hides.
    OptionalLong mark = plain ? listed.highWaterMark() : OptionalLong.empty();
    boolean local = consistency == Consistency.LOCAL;
    boolean raisedBySet = false;
    Long floor = null;
    Long next = null;
    if (!local && sequence != null && mark.isPresent()) {
      if (sequence.mode() == SequenceMode.MONOTONIC) {
        IdRange unissued = services.marks().unissued(stored).orElse(null);
        next = unissued == null ? mark.getAsLong() : unissued.first();
        mark = unissued == null ? mark : OptionalLong.of(unissued.end());
      }
      GapRecord raise = services.marks().lastRaise(stored, mark.getAsLong()).orElse(null);
      floor = raise == null ? sequence.start() : raise.end();
      raisedBySet =
          raise != null
              && raise.end() == mark.getAsLong()
              && raise.reason().equals(GapRecord.REDIS_SET_REASON);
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
        stored.isFrozen(),
        mark.isPresent() ? mark.getAsLong() : null,
        next,
        local ? null : raisedBySet,
        floor);
  }

  /** Returns whether a sequence can serve as a Redis key. */
  static boolean isPlain(SequenceRule rule) {
    return rule.template() == null && rule.step() == 1 && rule.mode() != SequenceMode.GAPLESS;
  }
}
