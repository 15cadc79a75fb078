package io.tidemark.http;

import io.tidemark.access.Permission;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Precondition;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.cluster.Health;
import io.tidemark.http.edge.FakeAdmission;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.peer.MemberChange;
import io.tidemark.node.peer.NodeTraffic;
import io.tidemark.node.service.AccessControl;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Backups;
import io.tidemark.node.service.Backups.Backup;
import io.tidemark.node.service.ClusterLimits;
import io.tidemark.node.service.ClusterMembership;
import io.tidemark.node.service.ClusterObservation.Check;
import io.tidemark.node.service.ClusterObservation.Overview;
import io.tidemark.node.service.ClusterOperations;
import io.tidemark.node.service.ClusterOperations.Commit;
import io.tidemark.node.service.ClusterOperations.DrainChange;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Decoding;
import io.tidemark.node.service.Decoding.Reading;
import io.tidemark.node.service.Destinations;
import io.tidemark.node.service.Documents;
import io.tidemark.node.service.Encryption;
import io.tidemark.node.service.Events;
import io.tidemark.node.service.Gaps;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IdRun;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.Imports;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.Leases;
import io.tidemark.node.service.Marks;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Namespaces.Change;
import io.tidemark.node.service.Namespaces.Consistency;
import io.tidemark.node.service.Namespaces.Listed;
import io.tidemark.node.service.NodeServices;
import io.tidemark.node.service.Search;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.service.StateReport;
import io.tidemark.node.service.TokenIssuers;
import io.tidemark.node.service.Tokens;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.Upgrades;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Code;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.snapshot.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A node that keeps namespaces in a map and counts IDs. It grants what it can; a test sets what it
 * shall answer instead.
 */
final class FakeNode
    implements NodeServices,
        ServingNode,
        Namespaces,
        Decoding,
        ClusterOperations,
        ClusterMembership,
        Backups {

  static final long HELD_UNTIL_MILLIS = 1_800_000_000_000L;

  /** Size of the copy of the state: more than fits into a socket's buffers. */
  static final long COPY_BYTES = 64 << 20;

  final AtomicInteger copiesClosed = new AtomicInteger();

  /** Runs before a copy of the state is made. */
  volatile Runnable beforeCopy = () -> {};

  static final long MARK = 9_007_199_254_740_993L;

  private static final Health UP =
      new Health(true, true, List.of(new Check("raft", true, "follows n2 in term 7")));

  /** If set, why the node does not serve. */
  volatile @Nullable Problem closed;

  /** If set, the answer to everything that can be denied. */
  volatile @Nullable Problem problem;

  /** If set, thrown by everything that can be denied. */
  volatile @Nullable RuntimeException fault;

  /** Runs in {@link #issue}; while it is set, nothing is issued from memory. */
  volatile @Nullable Runnable waiting;

  /** Which requests nothing is issued to from memory while {@link #waiting} is set, by count. */
  volatile IntPredicate waits = count -> true;

  /** Whether the IDs of a request are consecutive values. */
  volatile boolean runs;

  /** Whether backups fail halfway. */
  volatile boolean backupsFail;

  volatile Health health = UP;
  volatile Health issuingHealth = UP;
  volatile @Nullable Overview overview;
  volatile @Nullable StateReport stateReport;
  volatile List<NodeTraffic> traffic = List.of();
  volatile List<Reading> readings = List.of();
  volatile Search.Found found = new Search.Found(List.of(), List.of(), true);

  /** Whom leadership was to be handed to. */
  final Queue<Optional<NodeName>> transfers = new ConcurrentLinkedQueue<>();

  /** How the members were to be changed, and what is said to come of it. */
  final Queue<MemberChange> memberChanges = new ConcurrentLinkedQueue<>();

  volatile Changed changed = new Changed(true, 91);

  /** Who was to go off duty or come back. */
  final Queue<String> drains = new ConcurrentLinkedQueue<>();

  /** What happens just before changes are made, one by one: another caller's change. */
  final Queue<Runnable> beforePut = new ConcurrentLinkedQueue<>();

  /** Names of which a caller vouched that nothing was issued under them. */
  final Queue<NamespaceName> vouched = new ConcurrentLinkedQueue<>();

  final Queue<IssueRequest> issued = new ConcurrentLinkedQueue<>();

  /** On whose behalf each call was made, issuing included. */
  final Queue<RequestContext> asked = new ConcurrentLinkedQueue<>();

  final Queue<RequestContext> changes = new ConcurrentLinkedQueue<>();
  final Queue<Consistency> reads = new ConcurrentLinkedQueue<>();
  final Queue<Thread> issuingThreads = new ConcurrentLinkedQueue<>();

  private final AtomicLong counter = new AtomicLong();
  private final Map<NamespaceName, NamespaceRecord> namespaces = new ConcurrentSkipListMap<>();

  final FakeAdmission admission = new FakeAdmission();
  final FakeAccess access = new FakeAccess();
  final FakeTokens tokens = new FakeTokens();
  final FakeTokenIssuers tokenIssuers = new FakeTokenIssuers();
  final FakeLeases leases = new FakeLeases(this::denial);
  final FakeEvents events = new FakeEvents(this::denial);
  final FakeTransactions transactions = new FakeTransactions(this::denial);
  final FakeEncryption encryption = new FakeEncryption(this::denial);
  final FakeLimits limits = new FakeLimits(this::denial);
  final FakeCompensations compensations = new FakeCompensations(this::denial);

  FakeNode() {
    reset();
  }

  @Override
  public Admission admission() {
    return admission;
  }

  /** The numbers of documents, and the IDs of requests that were named. */
  private final Map<String, String> once = new ConcurrentHashMap<>();

  final FakeDocuments documents =
      new FakeDocuments(asked::add, ref -> once.get(new Idempotency.ByRef(ref).toString()));

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    return blocking.run(
        () ->
            request.idempotency() == null
                ? IssuedIds.from(issueBlocking(request))
                : issueIdempotent(request));
  }

  private Result<IssuedIds> issueIdempotent(IssueRequest request) {
    Problem barred = barred(request);
    if (barred != null) {
      return Result.failure(barred);
    }
    String name = String.valueOf(request.idempotency());
    boolean again = once.containsKey(name);
    String id = once.computeIfAbsent(name, absent -> Long.toString(counter.incrementAndGet()));
    return Result.of(
        IssuedIds.of(
            Collections.nCopies(request.count(), id),
            again,
            request.idempotency() instanceof Idempotency.ByRef
                ? Optional.empty()
                : Optional.of(Instant.parse("2026-12-19T12:00:00.5Z"))));
  }

  @Override
  public Documents documents() {
    return documents;
  }

  @Override
  public Transactions transactions() {
    return new GuardedTransactions(transactions, admission);
  }

  @Override
  public Events events() {
    return events;
  }

  @Override
  public Search search() {
    return (context, _, _) -> {
      Problem denial = denial(context);
      return denial == null ? Result.of(found) : Result.failure(denial);
    };
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public Gaps gaps() {
    return transactions;
  }

  @Override
  public AccessControl access() {
    return access;
  }

  @Override
  public Tokens tokens() {
    return tokens;
  }

  @Override
  public TokenIssuers tokenIssuers() {
    return tokenIssuers;
  }

  @Override
  public Compensations compensations() {
    return new GuardedCompensations(compensations, transactions, admission);
  }

  @Override
  public ClusterLimits limits() {
    return limits;
  }

  @Override
  public Destinations destinations() {
    return compensations;
  }

  /** Forgets everything. */
  void reset() {
    admission.open();
    closed = null;
    problem = null;
    fault = null;
    waiting = null;
    beforeCopy = () -> {};
    waits = count -> true;
    runs = false;
    overview = null;
    stateReport = null;
    traffic = List.of();
    health = UP;
    issuingHealth = UP;
    readings = List.of();
    memberChanges.clear();
    changed = new Changed(true, 91);
    transfers.clear();
    drains.clear();
    beforePut.clear();
    vouched.clear();
    issued.clear();
    changes.clear();
    asked.clear();
    reads.clear();
    issuingThreads.clear();
    transactions.clear();
    namespaces.clear();
    namespaces.put(
        NamespaceName.DEFAULT, record(NamespaceName.DEFAULT, 1, NamespaceRule.of(Kind.UUID7)));
  }

  @Override
  public NodeName self() {
    return new NodeName("n1");
  }

  @Override
  public Result<ServingNode> serving() {
    Problem why = closed;
    return why == null ? Result.of(this) : Result.failure(why);
  }

  @Override
  public Namespaces namespaces() {
    return this;
  }

  @Override
  public Imports imports() {
    return (context, _, rows, _) -> {
      Problem denial = denial(context);
      List<Imports.Place> places =
          rows.stream().map(row -> new Imports.Place(row.id(), "", 1)).toList();
      return denial == null ? Result.of(new Imports.Imported(1, places)) : Result.failure(denial);
    };
  }

  @Override
  public Marks marks() {
    return new FakeMarks(
        context -> {
          changes.add(context);
          return denial(context);
        });
  }

  @Override
  public Decoding decoding() {
    return this;
  }

  @Override
  public ClusterOperations operations() {
    return this;
  }

  @Override
  public Upgrades upgrades() {
    return new Upgrades() {
      @Override
      public Result<Progress> progress(RequestContext context) {
        Problem denial = denial(context);
        return denial == null
            ? Result.of(new Progress(5, 6, List.of(), List.of("n2 is not reachable")))
            : Result.failure(denial);
      }

      @Override
      public Result<Finished> finish(RequestContext context) {
        Problem denial = denial(context);
        return denial == null ? Result.of(new Finished(5, 6)) : Result.failure(denial);
      }
    };
  }

  @Override
  public ClusterMembership membership() {
    return this;
  }

  @Override
  public Encryption encryption() {
    return encryption;
  }

  @Override
  public Backups backups() {
    return this;
  }

  @Override
  public Result<Commit> commit(RequestContext context) {
    Problem denial = denial(context);
    return denial == null
        ? Result.of(new Commit(new LogPosition(3, 77), self(), 2_345_678))
        : Result.failure(denial);
  }

  @Override
  public Result<Changed> change(RequestContext context, MemberChange change) {
    memberChanges.add(change);
    Problem denial = denial(context);
    return denial == null ? Result.of(changed) : Result.failure(denial);
  }

  @Override
  public Result<Backup> backup(RequestContext context, boolean plaintext) {
    beforeCopy.run();
    Problem denial = denial(context);
    return denial == null
        ? Result.of(new Backup("4d0c1f5e", 9, COPY_BYTES, copy()))
        : Result.failure(denial);
  }

  /** Endless zeros, of which the caller is told that they end. */
  private InputStream copy() {
    return new InputStream() {
      private final AtomicBoolean closed = new AtomicBoolean();
      private long left = COPY_BYTES;

      @Override
      public int read() {
        return left-- > 0 ? 0 : -1;
      }

      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        if (backupsFail && left < COPY_BYTES / 2) {
          throw new IOException("the backup was aborted");
        }
        int count = (int) Math.min(left, length);
        Arrays.fill(buffer, offset, offset + count, (byte) 0);
        left -= count;
        return count == 0 ? -1 : count;
      }

      @Override
      public void close() {
        if (closed.compareAndSet(false, true)) {
          copiesClosed.incrementAndGet();
        }
      }
    };
  }

  @Override
  public Result<Transfer> transferLeadership(RequestContext context, Optional<NodeName> to) {
    transfers.add(to);
    Problem denial = denial(context);
    return denial == null
        ? Result.of(new Transfer(self(), to.orElse(new NodeName("n2"))))
        : Result.failure(denial);
  }

  @Override
  public Result<DrainChange> drain(
      RequestContext context, NodeName member, boolean drained, boolean force) {
    drains.add("%s %s %s".formatted(member, drained ? "off" : "on", force ? "by force" : "if fit"));
    Problem denial = denial(context);
    return denial == null
        ? Result.of(new DrainChange(member, drained, self(), drained ? "" : "a remark"))
        : Result.failure(denial);
  }

  @Override
  public Result<Snapshot> takeSnapshot(RequestContext context, NodeName member) {
    Problem denial = denial(context);
    return denial == null
        ? Result.of(new Snapshot(member, true, new LogPosition(3, 77), 649, 12))
        : Result.failure(denial);
  }

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Problem barred = barred(request);
    if (barred != null) {
      return Result.failure(barred);
    }
    if (waiting != null && waits.test(request.count())) {
      return null;
    }
    return switch (granted(request)) {
      case Result.Success<List<String>>(var ids) -> {
        ids.forEach(text::add);
        if (ids instanceof IdRun) {
          text.markRun();
        }
        yield text.success();
      }
      case Result.Failure<List<String>>(var denied) -> Result.failure(denied);
    };
  }

  private Result<List<String>> issueBlocking(IssueRequest request) {
    Problem barred = barred(request);
    if (barred != null) {
      return Result.failure(barred);
    }
    Runnable wait = waiting;
    if (wait != null) {
      wait.run();
    }
    return granted(request);
  }

  private Result<List<String>> granted(IssueRequest request) {
    issued.add(request);
    issuingThreads.add(Thread.currentThread());
    Problem denial = denial(request.context());
    if (denial != null) {
      return Result.failure(denial);
    }
    if (request.source() instanceof Source.OfNamespace(NamespaceName name)
        && !namespaces.containsKey(name)) {
      return Result.failure(notFound(name));
    }
    long end = counter.addAndGet(request.count());
    List<String> ids =
        LongStream.range(end - request.count(), end)
            .mapToObj("019a0000-0000-7000-8000-%012x"::formatted)
            .toList();
    return Result.of(runs ? new IdRun(ids) : ids);
  }

  @Override
  public Result<Change> put(
      RequestContext context,
      NamespaceName name,
      NamespaceRule rule,
      Precondition precondition,
      boolean neverIssued) {
    changes.add(context);
    if (neverIssued) {
      vouched.add(name);
    }
    Runnable other = beforePut.poll();
    if (other != null) {
      other.run();
    }
    NamespaceRecord stored = namespaces.get(name);
    Problem unmet = unmet(context, precondition, stored);
    if (unmet != null) {
      return Result.failure(unmet);
    }
    NamespaceRecord changed = record(name, stored == null ? 1 : stored.generation() + 1, rule);
    namespaces.put(name, changed);
    return Result.of(change(changed, stored == null));
  }

  @Override
  public Result<Change> delete(
      RequestContext context, NamespaceName name, Precondition precondition) {
    changes.add(context);
    NamespaceRecord stored = namespaces.get(name);
    Problem unmet = unmet(context, precondition, stored);
    if (unmet != null) {
      return Result.failure(unmet);
    }
    if (stored == null) {
      return Result.failure(notFound(name));
    }
    namespaces.remove(name);
    return Result.of(change(stored, false));
  }

  /** Shows what it was asked to go by. */
  @Override
  public Result<Preview> preview(
      RequestContext context,
      NamespaceName name,
      Optional<NamespaceRule> rule,
      boolean neverIssued) {
    Problem denial = denial(context);
    return denial != null
        ? Result.failure(denial)
        : Result.of(
            new Preview(
                Optional.of("2026"),
                List.of(
                    rule.map(NamespaceRule::sequence)
                        .map(sequence -> String.valueOf(sequence.template()))
                        .orElse("its own")),
                neverIssued ? List.of() : List.of("a warning")));
  }

  @Override
  public Result<Listed> get(RequestContext context, NamespaceName name, Consistency consistency) {
    reads.add(consistency);
    Problem denial = denial(context);
    if (denial != null) {
      return Result.failure(denial);
    }
    NamespaceRecord stored = namespaces.get(name);
    return stored == null ? Result.failure(notFound(name)) : Result.of(listed(stored));
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      int limit,
      Optional<String> pageToken,
      Consistency consistency,
      String search) {
    reads.add(consistency);
    Problem denial = denial(context);
    if (denial != null) {
      return Result.failure(denial);
    }
    List<Listed> rest = new ArrayList<>();
    namespaces.forEach(
        (name, stored) -> {
          if (name.value().contains(search)
              && (pageToken.isEmpty() || name.value().compareTo(pageToken.get()) > 0)) {
            rest.add(listed(stored));
          }
        });
    List<Listed> page = rest.subList(0, Math.min(limit, rest.size()));
    return Result.of(
        new Page(
            List.copyOf(page),
            page.size() < rest.size()
                ? Optional.of(page.getLast().namespace().name().value())
                : Optional.empty()));
  }

  @Override
  public Optional<StateReport> stateReport(RequestContext context) {
    return Optional.ofNullable(stateReport);
  }

  @Override
  public List<NodeTraffic> traffic(RequestContext context) {
    asked.add(context);
    return traffic;
  }

  @Override
  public Overview overview(RequestContext context) {
    asked.add(context);
    Overview told = overview;
    return told != null
        ? told
        : new Overview(
            Optional.empty(),
            0,
            Optional.empty(),
            -1,
            0,
            -1,
            self(),
            List.of(),
            Map.of(),
            Optional.empty(),
            -1,
            -1,
            Optional.empty(),
            List.of());
  }

  @Override
  public Health health() {
    return health;
  }

  @Override
  public Health issuingHealth() {
    return issuingHealth;
  }

  @Override
  public Result<List<Reading>> decode(
      RequestContext context, String id, Optional<NamespaceName> namespace) {
    Problem denial = denial(context);
    if (denial != null) {
      return Result.failure(denial);
    }
    return namespace.isPresent() && !namespaces.containsKey(namespace.get())
        ? Result.failure(notFound(namespace.get()))
        : Result.of(readings);
  }

  /** Stores a rule as another caller would. */
  void store(NamespaceName name, NamespaceRule rule) {
    namespaces.compute(
        name, (_, stored) -> record(name, stored == null ? 1 : stored.generation() + 1, rule));
  }

  /** The rule that is stored. */
  NamespaceRule rule(NamespaceName name) {
    return Objects.requireNonNull(namespaces.get(name)).rule();
  }

  private @Nullable Problem denial(RequestContext context) {
    asked.add(context);
    RuntimeException thrown = fault;
    if (thrown != null) {
      throw thrown;
    }
    return problem;
  }

  private static Listed listed(NamespaceRecord stored) {
    return new Listed(
        stored, stored.rule().sequence() == null ? OptionalLong.empty() : OptionalLong.of(MARK));
  }

  private static Change change(NamespaceRecord namespace, boolean created) {
    return new Change(
        namespace,
        created,
        List.of(new NodeName("n1"), new NodeName("n2")),
        List.of(new NodeName("n3")),
        HELD_UNTIL_MILLIS);
  }

  private @Nullable Problem unmet(
      RequestContext context, Precondition precondition, @Nullable NamespaceRecord stored) {
    Problem denial = denial(context);
    if (denial != null) {
      return denial;
    }
    boolean met =
        switch (precondition) {
          case Precondition.None _ -> true;
          case Precondition.Absent _ -> stored == null;
          case Precondition.Present _ -> stored != null;
          case Precondition.AtGeneration(long generation) ->
              stored != null && stored.generation() == generation;
        };
    return met ? null : Problem.refused(Code.PRECONDITION_FAILED, "the condition does not hold");
  }

  private static Problem notFound(NamespaceName name) {
    return Problem.refused(Code.NAMESPACE_NOT_FOUND, "namespace %s does not exist".formatted(name));
  }

  private static NamespaceRecord record(NamespaceName name, long generation, NamespaceRule rule) {
    SequenceRule sequence = rule.sequence();
    return new NamespaceRecord(
        TenantId.DEFAULT,
        name,
        7,
        generation,
        rule,
        sequence != null && sequence.start() > 1,
        false,
        0,
        IncarnationNumber.NONE,
        1_700_000_000_000L);
  }

  /** Why the caller may have no such IDs; null if they may. */
  private @Nullable Problem barred(IssueRequest request) {
    NamespaceName namespace =
        request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
            ? name
            : null;
    return admission.refusal(request.context().caller(), Permission.ISSUE, namespace);
  }
}
