package io.tidemark.encoding;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UuidRendering;
import io.tidemark.period.Reset;
import io.tidemark.period.YearStart;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** One sample of each stored type, for the golden files. No two fields have the same value. */
final class Samples {

  static final NamespaceName ORDERS = new NamespaceName("orders");
  static final TenantId TENANT = new TenantId("acme");
  static final IncarnationNumber INCARNATION = new IncarnationNumber(77);
  static final TimeWindow WINDOW = new TimeWindow(1_800_000_001_000L, 1_800_000_031_000L);
  static final WorkerKey WORKER = new WorkerKey(new WorkerClass(10, 8), 213);

  static final SequenceRule SEQUENCE =
      SequenceRule.plain(
          SequenceMode.MONOTONIC, 1_000, 5, 999_999_999_999L, new RangeSize(20, 40_000));

  static final NamespaceRule RULE =
      new NamespaceRule(
          Kind.SEQUENCE,
          SEQUENCE,
          "Bestellnummern für Köln",
          new TreeMap<>(Map.of("team", "billing", "cost-center", "4711")),
          Form.standardOf(Kind.SEQUENCE),
          0);

  static final NamespaceRecord NAMESPACE =
      new NamespaceRecord(
          TENANT,
          ORDERS,
          12,
          3,
          RULE,
          new PastUse(true, 0, false, List.of()),
          false,
          new ProposalId(-55, INCARNATION),
          1_800_000_000_123L);

  static final LineKey LINE = new LineKey(TENANT, 12, new PeriodLabel("2026-11-22"));
  static final LineRecord LINE_RECORD =
      new LineRecord(1_000_000_005L, 4_242, 17, 99, new IncarnationNumber(76), TimeWindow.EMPTY);
  static final RangeRecord RANGE_RECORD =
      new RangeRecord(6_000, INCARNATION, 1_800_000_000_456L, RangeRecord.OPEN);
  static final IncarnationRecord INCARNATION_RECORD =
      new IncarnationRecord(
          new NodeName("n2"), 1_800_000_000_789L, "f3b1c9", WINDOW, Long.MIN_VALUE, 1);
  static final IncarnationRecord LEVELLED_INCARNATION_RECORD =
      new IncarnationRecord(new NodeName("n2"), 1_800_000_000_789L, "f3b1c9", WINDOW, 7, 2);
  static final WorkerRecord WORKER_RECORD =
      new WorkerRecord(INCARNATION, new NodeName("n3"), WINDOW, Long.MAX_VALUE, null);

  static final ClusterRecord CLUSTER =
      new ClusterRecord(
          "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab",
          2,
          1,
          new LogPosition(7, 123_456),
          1_800_000_000_999L,
          78,
          13,
          1_001,
          10_000_000,
          Membership.ofVoters(Set.of(new NodeName("n1"), new NodeName("n2"), new NodeName("n3"))),
          new TreeMap<>(
              Map.of(
                  new NodeName("n1"), 1_800_000_001_001L,
                  new NodeName("n3"), 1_800_000_000_998L)),
          new TreeMap<>(
              Map.of(
                  new NodeName("n2"), new IncarnationNumber(76), new NodeName("n3"), INCARNATION)),
          null,
          "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab",
          EpochFloor.NONE);

  static final ClusterSecret SECRET = new ClusterSecret("0123456789abcdef".repeat(4));

  /** A cluster that was restored from a backup of an older one, and has a secret. */
  static final ClusterRecord RESTORED =
      new ClusterRecord(
          "5e1d206f-9e8c-4f3b-8d40-123456789abc",
          3,
          2,
          CLUSTER.applied(),
          CLUSTER.replicatedTimeMillis(),
          CLUSTER.nextIncarnation(),
          CLUSTER.nextNamespaceNumber(),
          CLUSTER.rows(),
          CLUSTER.rowsMax(),
          CLUSTER.members(),
          CLUSTER.clockMillis(),
          CLUSTER.current(),
          SECRET,
          CLUSTER.lineage(),
          EpochFloor.NONE);

  /** A cluster with the addresses of its current and former members. */
  static final ClusterRecord LOCATED =
      new ClusterRecord(
          CLUSTER.clusterId(),
          CLUSTER.epoch(),
          2,
          CLUSTER.applied(),
          CLUSTER.replicatedTimeMillis(),
          CLUSTER.nextIncarnation(),
          CLUSTER.nextNamespaceNumber(),
          CLUSTER.rows(),
          CLUSTER.rowsMax(),
          new Membership(
              123_400,
              new TreeSet<>(List.of(new NodeName("n1"), new NodeName("n3"))),
              new TreeSet<>(List.of(new NodeName("n4"))),
              new TreeMap<>(
                  Map.of(
                      new NodeName("n1"), "127.0.0.1:7400",
                      new NodeName("n2"), "tidemark-2.example:7400",
                      new NodeName("n3"), "[::1]:7402",
                      new NodeName("n4"), "127.0.0.1:7403"))),
          CLUSTER.clockMillis(),
          CLUSTER.current(),
          SECRET,
          CLUSTER.lineage(),
          EpochFloor.NONE);

  /** A cluster that a later version restored, with a floor. */
  static final ClusterRecord FLOORED =
      new ClusterRecord(
          "5e1d206f-9e8c-4f3b-8d40-123456789abc",
          3,
          3,
          Restoration.BEGIN,
          CLUSTER.replicatedTimeMillis(),
          CLUSTER.nextIncarnation(),
          CLUSTER.nextNamespaceNumber(),
          CLUSTER.rows(),
          CLUSTER.rowsMax(),
          Membership.NOTHING,
          new TreeMap<>(),
          new TreeMap<>(),
          SECRET,
          CLUSTER.lineage(),
          new EpochFloor(8_640_000, 1_800_086_520_000L, false));

  /** The same, restored by a version that knows when the old cluster had stopped. */
  static final ClusterRecord EXACTLY_FLOORED =
      new ClusterRecord(
          FLOORED.clusterId(),
          FLOORED.epoch(),
          FLOORED.featureLevel(),
          FLOORED.applied(),
          FLOORED.replicatedTimeMillis(),
          FLOORED.nextIncarnation(),
          FLOORED.nextNamespaceNumber(),
          FLOORED.rows(),
          FLOORED.rowsMax(),
          FLOORED.members(),
          FLOORED.clockMillis(),
          FLOORED.current(),
          FLOORED.secret(),
          FLOORED.lineage(),
          new EpochFloor(8_640_000, 1_800_086_520_000L, true));

  /** A new namespace in a restored cluster that an operator declared never issued. */
  static final NamespaceRecord VOUCHED =
      new NamespaceRecord(
          TENANT,
          ORDERS,
          12,
          1,
          RULE,
          new PastUse(false, 0, true, List.of()),
          false,
          new ProposalId(-55, INCARNATION),
          1_800_000_000_123L);

  private Samples() {}

  static Envelope envelope(Command command) {
    return envelope(1, command);
  }

  static Envelope envelope(int featureLevel, Command command) {
    return new Envelope(
        new NodeName("n3"),
        INCARNATION,
        1_800_000_000_001L,
        -1_234_567_890_123L,
        TENANT,
        "alice@example.com",
        "req-01",
        featureLevel,
        command);
  }

  static List<Command> commands() {
    return List.of(
        new IncarnationCommand.RegisterIncarnation("9d1a2b3c", null, 1),
        new IncarnationCommand.ReportClock(),
        TestCommands.reserveRange(ORDERS, 3, new PeriodLabel("2026-11-22"), 10, 5_000),
        TestCommands.extendWindow(
            new WindowOwner.TimeLine(INCARNATION), 1_800_000_001_000L, 1_800_000_031_000L),
        TestCommands.extendWindow(
            new WindowOwner.Worker(WORKER), 1_800_000_002_000L, 1_800_000_032_000L),
        TestCommands.claimWorker(new WorkerClass(10, 8), 1_800_000_033_000L),
        TestCommands.releaseWorker(WORKER, 1_800_000_034_567L),
        TestCommands.putNamespace(ORDERS, RULE, new Precondition.AtGeneration(3)),
        TestCommands.putNamespace(ORDERS, NamespaceRule.of(Kind.UUID7), new Precondition.Absent()),
        TestCommands.putNamespace(ORDERS, NamespaceRule.of(Kind.UUID4), new Precondition.Present()),
        TestCommands.putNamespace(ORDERS, NamespaceRule.of(Kind.ULID), new Precondition.None()),
        TestCommands.putNamespace(
            ORDERS, NamespaceRule.of(Kind.SNOWFLAKE), new Precondition.None()),
        TestCommands.putNamespace(
            ORDERS,
            NamespaceRule.of(
                SequenceRule.plain(SequenceMode.RANGE, 0, 1, Long.MAX_VALUE, new RangeSize(1, 2))),
            new Precondition.None()),
        new NamespaceCommand.DeleteNamespace(ORDERS, new Precondition.AtGeneration(4)),
        new LineCommand.SealRange(12, new PeriodLabel("2026-11-22"), 1_000, 1_250),
        TestCommands.raiseHighWaterMark(ORDERS, PeriodLabel.NONE, 50_000),
        new IncarnationCommand.FinishUpgrade(6));
  }

  static final TimeWindow DAY = new TimeWindow(1_795_302_000_000L, 1_795_388_400_000L);

  static final NamespaceRule TEMPLATED =
      NamespaceRule.of(
          SEQUENCE.withTemplate(
              "ORD-{date:yyyyMMdd}-{seq:8}-{check:luhn}", Reset.DAILY, "Europe/Berlin"));

  static final LineRecord PERIOD_LINE_RECORD =
      new LineRecord(51, 50, 3, 0, IncarnationNumber.NONE, DAY);

  /** Commands of templates and periods. */
  static List<Command> templateCommands() {
    return List.of(
        new IncarnationCommand.RegisterIncarnation("9d1a2b3c", SECRET, 2),
        TestCommands.reserveRange(ORDERS, 3, new PeriodLabel("2026-11-22"), 10, 5_000, DAY),
        TestCommands.putNamespace(ORDERS, TEMPLATED, new Precondition.None()),
        TestCommands.putNamespace(
            ORDERS,
            NamespaceRule.of(SEQUENCE.withTemplate("{seq:8}", Reset.NONE, "UTC")),
            new Precondition.None()),
        new LineCommand.RaiseHighWaterMark(ORDERS, new PeriodLabel("2026-11-22"), 50_000, DAY));
  }

  /** Outcomes of templates and periods. */
  static List<Outcome> templateOutcomes() {
    return List.of(
        new LineOutcome.RangeReserved(
            12,
            new PeriodLabel("2026-11-22"),
            new IdRange(1_000, 26_000, 5),
            3,
            DAY,
            DocumentDetails.NONE));
  }

  /** Rules of feature level 2 (kinds and forms), keyed by golden file name. */
  static SortedMap<String, NamespaceRule> level2Rules() {
    SortedMap<String, NamespaceRule> rules = new TreeMap<>();
    for (Kind kind : List.of(Kind.SNOWFLAKE53, Kind.KSUID, Kind.NANOID, Kind.OBJECTID)) {
      rules.put(kind.name().toLowerCase(Locale.ROOT), NamespaceRule.of(kind));
    }
    rules.put("typeid-without-prefix", NamespaceRule.of(Kind.TYPEID));
    rules.put("typeid", NamespaceRule.of(Kind.TYPEID, new Form.Prefixed("order_line")));
    for (UuidRendering rendering : UuidRendering.values()) {
      if (rendering != UuidRendering.CANONICAL) {
        rules.put(
            "uuid7-" + rendering.name().toLowerCase(Locale.ROOT),
            NamespaceRule.of(Kind.UUID7, new Form.Rendered(rendering)));
      }
    }
    for (SnowflakePreset preset : SnowflakePreset.values()) {
      rules.put(
          "snowflake-" + preset.name().toLowerCase(Locale.ROOT),
          NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(SnowflakeRule.of(preset.layout()))));
    }
    return rules;
  }

  /** Rules of feature level 4, keyed by golden file name. */
  static SortedMap<String, NamespaceRule> level4Rules() {
    SequenceRule quarterly =
        SEQUENCE.withTemplate("{date:yyyy'Q'Q}-{seq:6}", Reset.QUARTERLY, "Europe/Berlin");
    SequenceRule fiscal =
        SEQUENCE
            .withTemplate("INV/{date:FF-ff}/{seq:4}", Reset.YEARLY, "Asia/Kolkata")
            .withYearStart(new YearStart(4, 1));
    return new TreeMap<>(
        Map.of(
            "quarterly",
            NamespaceRule.of(quarterly),
            "fiscal-year",
            NamespaceRule.of(fiscal),
            "late",
            NamespaceRule.of(quarterly.withLate(432_000_000))));
  }

  /** A reservation from a period that may be over. */
  static final Command LATE_RESERVATION =
      TestCommands.reserveRange(ORDERS, 3, new PeriodLabel("2026-11-22"), 1, 1, DAY, true);

  /** A namespace whose old lines may have been deleted before its rule kept periods open. */
  static final NamespaceRecord CLOSED_NAMESPACE =
      new NamespaceRecord(
          TENANT,
          ORDERS,
          12,
          4,
          TEMPLATED,
          new PastUse(true, 1_799_568_000_123L, false, List.of()),
          false,
          new ProposalId(-55, INCARNATION),
          1_800_000_000_123L);

  static Reply reply(Outcome outcome) {
    return new Reply(INCARNATION, -1_234_567_890_123L, 1_800_000_000_002L, outcome);
  }

  static List<Outcome> outcomes() {
    return List.of(
        new IncarnationOutcome.IncarnationRegistered(INCARNATION, 2),
        new IncarnationOutcome.ClockReported(),
        new LineOutcome.RangeReserved(
            12,
            new PeriodLabel("2026-11-22"),
            new IdRange(1_000, 26_000, 5),
            3,
            TimeWindow.EMPTY,
            DocumentDetails.NONE),
        new WindowOutcome.WindowExtended(WINDOW),
        new WindowOutcome.WorkerClaimed(WORKER, WINDOW),
        new WindowOutcome.WorkerReleased(),
        new NamespaceOutcome.NamespacePut(NAMESPACE, true),
        new NamespaceOutcome.NamespaceDeleted(NAMESPACE),
        new LineOutcome.RangeSealed(),
        new LineOutcome.HighWaterMarkRaised(1_005, 50_000),
        new Outcome.Rejected(
            RejectionReason.RULE_INVALID,
            "the rule of orders is not valid",
            List.of(new FieldFault("step", "0 is not within 1..10"))),
        new IncarnationOutcome.UpgradeFinished(5, 6));
  }

  /** One rejection for each reason of the first release. */
  static List<Outcome> everyRejection() {
    return rejections(RejectionReason.UNKNOWN_FEATURE, RejectionReason.INCARNATIONS_EXHAUSTED);
  }

  static List<Outcome> rejections(RejectionReason first, RejectionReason last) {
    return Arrays.stream(RejectionReason.values())
        .filter(reason -> reason.compareTo(first) >= 0 && reason.compareTo(last) <= 0)
        .<Outcome>map(reason -> Outcome.Rejected.of(reason, "no"))
        .toList();
  }
}
