package io.tidemark.core;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationOutcome;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.event.EventOutcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceOutcome;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.state.Tables;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.core.window.WindowOwner;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.layout.TimestampLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Generates the entries that three nodes might propose: mostly valid commands that build on earlier
 * replies, plus some duplicate, stale or invalid ones. The same seed and replies produce the same
 * entries.
 */
public final class RandomTraffic {

  public static final String CLUSTER_ID = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final long BEGIN_MILLIS = 1_800_000_000_000L;
  private static final List<NodeName> NODES =
      List.of(new NodeName("n1"), new NodeName("n2"), new NodeName("n3"));
  private static final String SHOP = "https://shop.example/undo";
  private static final List<String> NAMES = List.of("orders", "tickets", "tickets-2", "default");
  private static final NamespaceName EVENTS = new NamespaceName("events");
  private static final List<TenantId> TENANTS = List.of(TenantId.DEFAULT, new TenantId("acme"));
  private static final List<SequenceRule> SEQUENCES =
      List.of(
          SequenceRule.DEFAULT,
          SequenceRule.DEFAULT.withMode(SequenceMode.MONOTONIC),
          SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS),
          SequenceRule.plain(SequenceMode.RANGE, 7, 3, 5_000, new RangeSize(1, 100)),
          SequenceRule.plain(
              SequenceMode.RANGE,
              SequenceRule.VALUE_MAX - 1_000,
              999,
              SequenceRule.VALUE_MAX,
              new RangeSize(1, 10)));

  private final Random random;
  private final Map<NodeName, IncarnationNumber> current = new HashMap<>();
  private final Map<NamespaceKey, Long> generations = new HashMap<>();
  private final Map<IncarnationNumber, Long> windowEnds = new HashMap<>();
  private final Map<NodeName, WorkerKey> workers = new HashMap<>();
  private final List<LineCommand.SealRange> ranges = new ArrayList<>();
  private final Map<LineCommand.SealRange, List<Object>> holders = new HashMap<>();

  /** The number of calls made for each known compensation. */
  private final Map<CompensationKey, Integer> compensations = new TreeMap<>();

  /** Where the leader's latest range of each counter begins. */
  private final Map<NamespaceKey, LineCommand.LeaderSkip> leaderRanges = new HashMap<>();

  private List<Envelope> sent = List.of();
  private long clockMillis = BEGIN_MILLIS;
  private long index = -1;

  public RandomTraffic(long seed) {
    this.random = new Random(seed);
  }

  /** Initializes an empty store and sets the voters. */
  public void begin(Tables tables) {
    ReplicatedState.begin(tables, CLUSTER_ID);
    ReplicatedState.changeMembers(tables, nextPosition(), Membership.ofVoters(Set.copyOf(NODES)));
    TenantId acme = TENANTS.getLast();
    tables
        .table(TenantRecord.TABLE)
        .put(acme, new TenantRecord(acme, new TenantLimits(0, 1_000, 0), 0, 0, 0, 0));
    for (TenantId tenant : TENANTS) {
      tables
          .table(DestinationRecord.TABLE)
          .put(
              new NamespaceKey(tenant, new NamespaceName("shop")),
              new DestinationRecord(SHOP, WebhookSecret.of(new byte[24]), null, 0, 0));
    }
  }

  public LogPosition nextPosition() {
    index += 1 + random.nextInt(2);
    return new LogPosition(term(), index);
  }

  private long term() {
    return 1 + index / 50;
  }

  public Entry nextEntry() {
    clockMillis += random.nextInt(5_000);
    List<Envelope> envelopes = new ArrayList<>();
    int count = 1 + random.nextInt(6);
    for (int i = 0; i < count; i++) {
      boolean again = !sent.isEmpty() && random.nextInt(10) == 0;
      envelopes.add(again ? sent.get(random.nextInt(sent.size())) : nextEnvelope());
    }
    sent = List.copyOf(envelopes);
    return new Entry(envelopes);
  }

  /** Records the replies to the last entry. */
  public void learn(List<Reply> replies) {
    for (int i = 0; i < replies.size(); i++) {
      learn(sent.get(i), replies.get(i).outcome());
    }
  }

  private void learn(Envelope envelope, Outcome outcome) {
    if (envelope.command() instanceof LineCommand.ReserveTimestamps) {
      return; // Its range has no record to seal.
    }
    if (envelope.command() instanceof LineCommand.ReserveRange command
        && command.route() == LineCommand.Route.LEADER
        && outcome instanceof LineOutcome.RangeReserved reserved) {
      leaderRanges.put(
          new NamespaceKey(envelope.tenant(), command.namespace()),
          new LineCommand.LeaderSkip(reserved.range().first(), term()));
    }
    switch (outcome) {
      case IncarnationOutcome.IncarnationRegistered(IncarnationNumber number, long epoch) ->
          current.put(envelope.proposer(), number);
      case NamespaceOutcome.NamespacePut(NamespaceRecord namespace, boolean created) ->
          generations.put(namespace.key(), namespace.generation());
      case LineOutcome.RangeReserved(
              long number,
              PeriodLabel label,
              IdRange range,
              long generation,
              TimeWindow period,
              _) -> {
        ranges.add(new LineCommand.SealRange(number, label, range.first(), range.valueAt(1)));
        holders.put(ranges.getLast(), List.of(envelope.incarnation(), envelope.tenant()));
      }
      case WindowOutcome.WindowExtended(TimeWindow window) ->
          windowEnds.put(envelope.incarnation(), window.endMillis());
      case WindowOutcome.WorkerClaimed(WorkerKey worker, TimeWindow window) ->
          workers.put(envelope.proposer(), worker);
      case IncarnationOutcome.ClockReported ignored -> {}
      case AccessOutcome ignored -> {}
      case IdempotentOutcome ignored -> {}
      case TransactionOutcome ignored -> {}
      case LeaseOutcome ignored -> {}
      case RegisterOutcome ignored -> {}
      case EventOutcome.Recorded ignored -> {}
      case CompensationOutcome.CompensationStored(
              CompensationKey key,
              CompensationRecord known,
              boolean again) ->
          compensations.put(key, known.schedule().attempts());
      case CompensationOutcome ignored -> {}
      case WindowOutcome.WorkerReleased ignored -> {}
      case NamespaceOutcome.NamespaceDeleted ignored -> {}
      case LineOutcome.RangeSealed ignored -> {}
      case LineOutcome.HighWaterMarkRaised ignored -> {}
      case Outcome.Rejected ignored -> {}
      default -> throw new AssertionError("unknown outcome " + outcome);
    }
  }

  private Envelope nextEnvelope() {
    NodeName node = oneOf(NODES);
    boolean registers = !current.containsKey(node) || random.nextInt(25) == 0;
    IncarnationNumber incarnation = current.getOrDefault(node, IncarnationNumber.NONE);
    TenantId tenant = oneOf(TENANTS);
    return new Envelope(
        node,
        registers ? IncarnationNumber.NONE : incarnation,
        clockMillis + random.nextInt(200) - 100,
        random.nextLong(),
        tenant,
        "",
        "",
        random.nextInt(40) == 0 ? FeatureLevel.LATEST + 1 : 1,
        registers
            ? TestCommands.registerIncarnation("p" + random.nextInt(1_000))
            : nextCommand(node, incarnation, tenant));
  }

  private Command nextDocument(NamespaceName name, TenantId tenant) {
    int document = random.nextInt(9);
    LineCommand.ReserveRange reservation = nextReservation(name, tenant);
    return document == 0
        ? new IdempotentCommand.EraseRef(name, RequestHash.of(List.of("INV-1")))
        : new IdempotentCommand.BindRef("INV-" + document, reservation);
  }

  private Command nextCommand(NodeName node, IncarnationNumber incarnation, TenantId tenant) {
    NamespaceName name = new NamespaceName(oneOf(NAMES));
    long windowEnd = clockMillis + random.nextInt(70_000);
    return switch (random.nextInt(31)) {
      case 27 -> TestCommands.createCounter(nextCounter(), random.nextInt(3));
      case 28, 29 -> nextOfTimestamps(name, tenant);
      case 23, 24, 25, 26 -> nextOfCounter(random.nextInt(4) == 0 ? name : nextCounter(), tenant);
      case 21, 22 -> nextOfRegister(name, tenant);
      case 20 -> new EventCommand.RecordBackup();
      case 18, 19 -> nextCompensation();
      case 17 -> nextLease(name);
      case 15, 16 -> nextTransaction(name);
      case 12 -> new AccessCommand.TakeQuota(1, 1 + random.nextInt(9));
      case 13 ->
          new IdempotentCommand.Execute(nextHash(), nextHash(), nextReservation(name, tenant));
      case 14 -> nextDocument(name, tenant);
      case 0 -> new IncarnationCommand.ReportClock();
      case 1 ->
          TestCommands.extendWindow(
              new WindowOwner.TimeLine(incarnation),
              windowEnds.getOrDefault(incarnation, 0L),
              windowEnd);
      case 2 -> TestCommands.claimWorker(oneOf(List.of(WorkerClass.DEFAULT, tiny())), windowEnd);
      case 3 ->
          TestCommands.extendWindow(
              new WindowOwner.Worker(workers.getOrDefault(node, new WorkerKey(tiny(), 0))),
              windowEnds.getOrDefault(incarnation, 0L),
              windowEnd);
      case 4 ->
          TestCommands.releaseWorker(
              workers.getOrDefault(node, new WorkerKey(tiny(), 0)), clockMillis);
      case 5, 6 -> TestCommands.putNamespace(name, nextRule(), nextPrecondition());
      case 7 -> new NamespaceCommand.DeleteNamespace(name, nextPrecondition());
      case 8, 30 -> nextSeal(incarnation, tenant);
      case 9 -> TestCommands.raiseHighWaterMark(name, PeriodLabel.NONE, random.nextInt(6_000));
      default -> nextReservation(name, tenant);
    };
  }

  private LineCommand.ReserveRange nextReservation(NamespaceName name, TenantId tenant) {
    return TestCommands.reserveRange(
        name,
        generations.getOrDefault(new NamespaceKey(tenant, name), 1L),
        PeriodLabel.NONE,
        random.nextInt(3),
        1 + random.nextInt(50));
  }

  /** Prefers the proposer's own ranges, because no other can be sealed. */
  private Command nextSeal(IncarnationNumber incarnation, TenantId tenant) {
    List<LineCommand.SealRange> own =
        ranges.stream()
            .filter(range -> List.of(incarnation, tenant).equals(holders.get(range)))
            .toList();
    List<LineCommand.SealRange> choices = own.isEmpty() ? ranges : own;
    return choices.isEmpty() ? new IncarnationCommand.ReportClock() : oneOf(choices);
  }

  /** Only increments create these, so the names have to change over time. */
  private NamespaceName nextCounter() {
    return new NamespaceName("visits-" + index / 300);
  }

  private Command nextOfTimestamps(NamespaceName other, TenantId tenant) {
    NamespaceName name = random.nextInt(8) == 0 ? other : EVENTS;
    Long generation = generations.get(new NamespaceKey(tenant, name));
    long millis = clockMillis + random.nextInt(90_000) - 25_000;
    return generation == null
        ? TestCommands.putNamespace(EVENTS, NamespaceRule.of(Kind.TIMESTAMP), Precondition.none())
        : new LineCommand.ReserveTimestamps(
            name,
            generation,
            TimestampLayout.start(millis, random.nextLong()),
            random.nextInt(9),
            random.nextBoolean() ? LineCommand.ReserveTimestamps.NO_END : millis + 1_000);
  }

  private Command nextOfCounter(NamespaceName name, TenantId tenant) {
    NamespaceKey key = new NamespaceKey(tenant, name);
    long generation = generations.getOrDefault(key, 1L);
    LineCommand.LeaderSkip held = leaderRanges.get(key);
    if (held == null || random.nextInt(4) > 0) {
      LineCommand.Route route = oneOf(List.of(LineCommand.Route.values()));
      return TestCommands.increment(name, generation, 1 + random.nextInt(9), route);
    }
    return new LineCommand.SkipValues(
        name,
        generation,
        "",
        PeriodLabel.NONE,
        TimeWindow.EMPTY,
        held.from() + random.nextInt(5),
        GapRecord.Cause.RAISED,
        "",
        held);
  }

  private Command nextOfRegister(NamespaceName name, TenantId tenant) {
    long generation = generations.getOrDefault(new NamespaceKey(tenant, name), 1L);
    String ref = "INV-" + random.nextInt(20);
    ForeignValue value =
        new ForeignValue(
            PeriodLabel.NONE, TimeWindow.EMPTY, random.nextInt(100), DocumentDetails.NONE);
    ImportRow row =
        new ImportRow(
            value,
            0,
            ref,
            random.nextBoolean() ? "" : nextId(),
            oneOf(List.of(ImportRow.State.values())),
            "");
    return switch (random.nextInt(6)) {
      case 0 ->
          new IdempotentCommand.BindId(
              ref,
              name,
              "id-" + random.nextInt(50),
              random.nextBoolean() ? null : new DocumentId(name, "id-" + random.nextInt(3)));
      case 1 -> new IdempotentCommand.CancelRef(name, RequestHash.of(List.of(ref)), "");
      case 2 -> new RegisterCommand.Resume(name, generation, List.of(value));
      case 3 ->
          new LineCommand.SkipValues(
              name,
              generation,
              "",
              value.label(),
              value.period(),
              value.value(),
              GapRecord.Cause.EXTERNAL,
              "");
      default ->
          new RegisterCommand.Import(
              name, generation, List.of(row), false, IssueScope.UNSTATED, false);
    };
  }

  private Command nextLease(NamespaceName name) {
    String holder = "h" + random.nextInt(4);
    return switch (random.nextInt(4)) {
      case 0 -> new LeaseCommand.Release(name, random.nextLong());
      case 1 -> new LeaseCommand.ClaimNumber(name, holder, 1 + random.nextInt(2), 30_000, null);
      default -> new LeaseCommand.Acquire(name, holder, 1_000 + random.nextInt(30_000));
    };
  }

  /** A voided transaction can't be reopened, so the ids have to change over time. */
  private String nextId() {
    return "t%d-%d".formatted(index / 50, random.nextInt(5));
  }

  private Command nextCompensation() {
    if (compensations.isEmpty() || random.nextInt(4) == 0) {
      return TestCommands.registerCompensation(nextId(), nextCall());
    }
    CompensationKey key = oneOf(List.copyOf(compensations.keySet()));
    int attempts = compensations.getOrDefault(key, 0);
    int status = 200 + 100 * random.nextInt(4);
    return switch (random.nextInt(8)) {
      case 0 -> new CompensationCommand.Retry(key.saga(), key.step());
      case 1 -> new CompensationCommand.Dismiss(key.saga(), key.step(), "");
      case 2, 3, 4 -> TestCommands.endCall(key.saga(), key.step(), attempts, status, "");
      default -> new CompensationCommand.BeginCall(key.saga(), key.step(), attempts + 1);
    };
  }

  private Compensation nextCall() {
    return new Compensation(SHOP + "/" + random.nextInt(4), "");
  }

  private Command nextTransaction(NamespaceName name) {
    String id = nextId();
    TransactionCommand.Place place =
        new TransactionCommand.Place(PeriodLabel.NONE, TimeWindow.EMPTY);
    return switch (random.nextInt(5)) {
      case 0, 1 ->
          new TransactionCommand.Reserve(
              id,
              List.of(
                  new TransactionCommand.Wanted(
                      name, 1 + random.nextInt(3), random.nextBoolean(), place)),
              "",
              1 + random.nextInt(60_000),
              random.nextBoolean() ? List.of() : List.of(nextCall()));
      case 2 -> new TransactionCommand.Commit(id, List.of(place));
      case 3 -> TestCommands.voidTransaction(id, "");
      default -> TestCommands.cancelTransaction(id, "");
    };
  }

  /** Picks from a small set, so that values repeat. */
  private RequestHash nextHash() {
    return new RequestHash("%040x".formatted(random.nextInt(4)));
  }

  private NamespaceRule nextRule() {
    Map<String, String> labels = Map.of("label", "v" + random.nextInt(3));
    return random.nextInt(6) == 0
        ? NamespaceRule.of(oneOf(List.of(Kind.values())))
        : new NamespaceRule(
            Kind.SEQUENCE,
            oneOf(SEQUENCES),
            "",
            new TreeMap<>(labels),
            Form.standardOf(Kind.SEQUENCE),
            0);
  }

  private Precondition nextPrecondition() {
    return switch (random.nextInt(6)) {
      case 0 -> new Precondition.Absent();
      case 1 -> new Precondition.Present();
      case 2 -> new Precondition.AtGeneration(random.nextInt(5));
      default -> new Precondition.None();
    };
  }

  /** A worker class with only two numbers, so that they run out. */
  private static WorkerClass tiny() {
    return new WorkerClass(1_000, 1);
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
