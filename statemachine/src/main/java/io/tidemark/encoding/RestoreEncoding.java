package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.inline;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.PATTERN;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.namespace.RestoreHistory;
import io.tidemark.core.namespace.RestoreHistory.Bound;
import io.tidemark.core.namespace.RestoreHistory.Restore;
import io.tidemark.core.namespace.RestoreHistory.Skip;
import io.tidemark.core.restore.RestoreCommand.ResumeMatching;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.state.OneRow;
import java.util.List;

/** Encodes the history of restores, and the command that resumes by pattern. */
final class RestoreEncoding {

  private static final Codec<NamespacePattern> NAMESPACES =
      array(f ->
          new NamespacePattern(
              f.field(PATTERN, NamespacePattern::tenant),
              f.field(PATTERN, NamespacePattern::name)));

  private static final Codec<List<NamespacePattern>> PATTERNS = NAMESPACES.list();

  private static final Codec<RefHold> REF_HOLD = PATTERNS.map(RefHold::new, RefHold::exempt);

  private static final Codec<Skip> SKIP =
      array(f -> new Skip(f.number(Skip::epoch), f.field(NAMESPACES, Skip::pattern)));

  private static final Codec<Bound> BOUND =
      array(f -> new Bound(f.field(NAMESPACES, Bound::pattern), f.number(Bound::values)));

  private static final Codec<Restore> RESTORE =
      array(f ->
          new Restore(
              f.number(Restore::epoch),
              f.number(Restore::values),
              f.number(Restore::floorMillis),
              f.number(Restore::nextNamespaceNumber),
              f.number(Restore::earlyMillisMax),
              f.list(BOUND, Restore::bounds),
              f.list(NAMESPACES, Restore::holds),
              f.optional(PATTERNS, Restore::noHolds, List.of(NamespacePattern.ALL))));

  private static final Codec<EpochFloor> FLOOR =
      inline(f ->
          new EpochFloor(
              f.number(EpochFloor::values),
              f.number(EpochFloor::timeMillis),
              f.flag(EpochFloor::exact)));

  static final TableEncoding<OneRow, RestoreHistory> RESTORES =
      new TableEncoding<>(
          RestoreHistory.TABLE,
          RowKeys.ONE_ROW,
          versioned(f ->
              new RestoreHistory(
                  f.field(FLOOR, RestoreHistory::base),
                  f.list(RESTORE, RestoreHistory::restores),
                  f.optional(REF_HOLD, RestoreHistory::refHold, RefHold.NONE),
                  f.optional(SKIP.list(), RestoreHistory::skips, List.of()))));

  private RestoreEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "resume_matching",
        ResumeMatching.class,
        f ->
            new ResumeMatching(
                f.field(NAMESPACES, ResumeMatching::pattern), f.flag(ResumeMatching::skipBound)));
  }
}
