package io.tidemark.encoding;

import io.tidemark.core.archive.ArchiveChain;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.archive.ArchiveOutcome;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.archive.ArchiveRecord.Pending;
import io.tidemark.core.archive.ArchiveRecord.RestoreMark;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One sample of each type that concerns the archive. */
final class ArchiveSamples {
  private static final NodeName VOTER = new NodeName("n1");
  private static final NodeName LISTENER = new NodeName("n2");
  private static final ArchiveChain CHAIN =
      new ArchiveChain(
          3,
          40,
          List.of(new ArchiveChain.Writer(-5, 90), new ArchiveChain.Writer(6, Long.MAX_VALUE)));

  static final ArchiveRecord RECORD =
      new ArchiveRecord(
          "a1",
          ArchiveMode.SYNC,
          new Pending(ArchiveMode.OFF, 99),
          true,
          CHAIN,
          new ArchiveConflict(false, 41),
          RestoreMark.NONE);
  static final Map<String, Command> COMMANDS =
      Map.of(
          "enable",
          new ArchiveCommand.Enable("a1"),
          "mode",
          new ArchiveCommand.SetMode(ArchiveMode.ASYNC, true),
          "finish",
          new ArchiveCommand.FinishChange(99),
          "locations",
          new ArchiveCommand.RecordLocations("a1", 2, List.of("file:///a", "file:///b")),
          "claim",
          new ArchiveCommand.Claim("a1", 6, 2, -5, 40),
          "halt",
          new ArchiveCommand.Halt(2, new ArchiveConflict(true, 41)));
  static final List<Outcome> OUTCOMES =
      List.of(marked(RestoreMark.EXACT), marked(RestoreMark.INEXACT));
  static final Outcome LOCATED =
      new ArchiveOutcome.ArchiveSet(
          new ArchiveRecord(
              "a1",
              ArchiveMode.SYNC,
              null,
              false,
              new ArchiveChain(0, 1, List.of(), List.of("file:///a")),
              null,
              RestoreMark.NONE),
          100);

  static final Membership CONFIGURATION =
      Membership.of(Set.of(VOTER), Set.of(LISTENER), Map.of(VOTER, "a:7400", LISTENER, "b:7400"));

  private ArchiveSamples() {}

  private static Outcome marked(RestoreMark mark) {
    return new ArchiveOutcome.ArchiveSet(
        new ArchiveRecord("a1", ArchiveMode.SYNC, null, false, CHAIN, null, mark), 100);
  }
}
