package io.tidemark.node.issue;

import io.tidemark.core.line.DetailRules;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.sequence.BusyCounters;
import io.tidemark.node.issue.sequence.DirectIncrement;
import io.tidemark.node.issue.sequence.MonotonicGenerator;
import io.tidemark.node.issue.sequence.RangeGenerator;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.window.SnowflakeGenerator;
import io.tidemark.node.issue.window.StampedGenerator;
import io.tidemark.node.issue.window.TimeLine;
import io.tidemark.node.issue.window.WorkerLine;
import io.tidemark.node.service.Caches;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The generators of a registered process, one per namespace in use and one per built-in kind. A
 * quiet counter has none; each of its requests gets a {@link DirectIncrement}.
 *
 * <ol>
 *   <li>A generator is created from the applied rule while the map's lock for its key is held, and
 *       {@link #ruleChanged} is called after a change was applied. No generator of an older rule
 *       can therefore survive.
 *   <li>A namespace without requests between two sweeps is evicted if it holds nothing, or if too
 *       many other unused namespaces have holdings. Those that hold nothing are also evicted
 *       whenever there are too many, so a million counters in use don't fill the heap.
 *   <li>A dropped generator is no longer in the map.
 * </ol>
 */
public final class IdGenerators {

  /** The maximum number of unused namespaces whose holdings are kept; each takes a kilobyte. */
  private static final int QUIET_MAX = Math.max(20_000, Caches.ENTRIES_MAX);

  /** How many generators there may be before those that hold nothing are evicted. */
  static final int CROWDED = Caches.ENTRIES_MAX;

  private final IssuingContext context;
  private final Function<NamespaceKey, @Nullable NamespaceRecord> rules;
  private final DatedNumbers dated;
  private final IdempotentCommands idempotentCommands;
  private final TimeLine timeLine;
  private final BusyCounters busy;
  private final ConcurrentHashMap<WorkerSource, WorkerLine> workerLines = new ConcurrentHashMap<>();
  private final Map<Kind, IdGenerator> builtIn;
  private final List<WorkerLine> builtInWorkers;
  private final ConcurrentHashMap<NamespaceKey, InUse> ofNamespace = new ConcurrentHashMap<>();
  private volatile boolean dropped;

  /** Counts the events that may have changed all rules at once. */
  private final AtomicLong replacements = new AtomicLong();

  /** The number of generators at which the next eviction starts; the maximum while one runs. */
  private final AtomicInteger evictAt = new AtomicInteger(CROWDED);

  private volatile boolean warm;

  /** Where a worker number comes from: a class, or a range of it. */
  private record WorkerSource(WorkerClass workerClass, @Nullable WorkerRange workers) {}

  /** A generator, and whether it was used since the last sweep. */
  private static final class InUse {
    final IdGenerator generator;
    final long generation;
    volatile boolean used = true;

    InUse(IdGenerator generator, long generation) {
      this.generator = generator;
      this.generation = generation;
    }
  }

  /**
   * Creates generators without holdings.
   *
   * @param rules returns a namespace from the applied state; null if it is absent or deleted
   * @param originMillis a time before every window of the process
   */
  public IdGenerators(
      IssuingContext context,
      Function<NamespaceKey, @Nullable NamespaceRecord> rules,
      long originMillis) {
    this.context = context;
    this.rules = rules;
    this.dated = new DatedNumbers(context, this, rules);
    this.idempotentCommands = new IdempotentCommands(context, rules);
    this.busy = new BusyCounters(() -> context.applied().featureLevel(), context.ticker());
    this.timeLine = new TimeLine(context, originMillis);
    Map<Kind, IdGenerator> generators = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      if (kind.isBuiltIn()) {
        generators.put(kind, generatorOf(kind, Form.standardOf(kind)));
      }
    }
    this.builtIn = Map.copyOf(generators);
    this.builtInWorkers = List.copyOf(workerLines.values());
  }

  /** Returns the process's own time line. */
  public TimeLine timeLine() {
    return timeLine;
  }

  /**
   * Returns the generator of a {@linkplain Kind#isBuiltIn built-in} kind, or null for other kinds.
   */
  public @Nullable IdGenerator ofKind(Kind kind) {
    return builtIn.get(kind);
  }

  /** Returns the generator for requests with a document date. */
  public DatedNumbers dated() {
    return dated;
  }

  IssuingContext context() {
    return context;
  }

  IdempotentCommands idempotentCommands() {
    return idempotentCommands;
  }

  /** Returns the generator of a namespace, or null if this node doesn't know the namespace. */
  public @Nullable IdGenerator ofNamespace(NamespaceKey key) {
    InUse known = ofNamespace.get(key);
    if (known != null
        && known.generator instanceof MonotonicGenerator counter
        && counter.kind() == Kind.SEQUENCE
        && counter.isIdle()
        && isQuiet(key)) {
      ofNamespace.remove(key, known); // It holds nothing, so requests that have it may finish.
      known = null;
    }
    while (known == null) {
      evictIfCrowded();
      long before = replacements.get();
      AtomicReference<@Nullable IdGenerator> unkept = new AtomicReference<>();
      known = ofNamespace.computeIfAbsent(key, _ -> createToKeep(key, unkept));
      if (dropped) {
        dropHeld(key); // A concurrent drop() may have missed this entry.
        return null;
      }
      if (known == null) {
        return unkept.get();
      }
      if (replacements.get() != before) {
        dropHeld(key); // A concurrent allChanged() may have missed it, so its rule may be stale.
        known = null;
      }
    }
    if (!known.used) {
      known.used = true; // Written once per sweep, not per request, to avoid contention.
    }
    return known.generator;
  }

  private boolean isQuiet(NamespaceKey key) {
    return busy.stateOf(key) == BusyCounters.State.QUIET;
  }

  /** Returns the generator for a request that creates its counter. */
  IdGenerator creating(NamespaceCommand.PutNamespace put, RequestContext by) {
    return DirectIncrement.creating(put, by, context, busy);
  }

  private void evictIfCrowded() {
    int limit = evictAt.get();
    if (ofNamespace.size() < limit || !evictAt.compareAndSet(limit, Integer.MAX_VALUE)) {
      return;
    }
    int room = CROWDED / 8;
    try {
      for (Map.Entry<NamespaceKey, InUse> entry : ofNamespace.entrySet()) {
        if (ofNamespace.size() <= CROWDED - room) {
          break;
        }
        InUse known = entry.getValue();
        if (known.generator.isIdle() && ofNamespace.remove(entry.getKey(), known)) {
          known.generator.drop();
        }
      }
    } finally {
      // If most hold values, the next search must not start with the next request.
      evictAt.set(Math.max(CROWDED, ofNamespace.size() + room));
    }
  }

  /**
   * Drops the holdings of older rules after a namespace was stored or deleted.
   *
   * @param generation the namespace's new generation
   */
  public void ruleChanged(NamespaceKey key, long generation) {
    InUse known = ofNamespace.get(key);
    if (known == null || known.generation < generation) {
      dropHeld(key);
    }
  }

  /** Drops the holdings of a namespace. */
  public void dropHeld(NamespaceKey key) {
    InUse old = ofNamespace.remove(key);
    if (old != null) {
      old.generator.drop();
    }
  }

  /** Drops a generator that found its rule outdated. The applied state must be current by now. */
  @SuppressWarnings("ReferenceEquality") // Compares identity on purpose.
  public void replaceStale(NamespaceKey key, IdGenerator generator) {
    InUse known = ofNamespace.get(key);
    if (known != null && known.generator == generator && ofNamespace.remove(key, known)) {
      generator.drop();
    }
  }

  /**
   * Drops all namespace generators, because the state was replaced and any rule may have changed.
   */
  public void allChanged() {
    replacements.incrementAndGet();
    List.copyOf(ofNamespace.keySet()).forEach(this::dropHeld);
  }

  /**
   * Makes the reservations that don't wait for a request: the first time window, the worker numbers
   * of the built-in kinds, renewals of recently used windows, and retries of reservations that
   * failed without a leader. Call it periodically, from one thread at a time. Never blocks.
   *
   * @param claimWorkers false to claim worker numbers only on first use. Some layouts have fewer
   *     numbers than a cluster has issuer nodes
   */
  public void replenish(boolean claimWorkers) {
    context.confirmation().keep(context.leaderTracker().deadlineNanos());
    timeLine.warmUp();
    if (claimWorkers && timeLine.hasStarted() && !warm) {
      warm = true; // Only once. If it is rejected, as after a restore, a request retries it.
      builtInWorkers.forEach(WorkerLine::warmUp);
    }
    if (!context.leaderTracker().isLost()) {
      timeLine.keepReady();
      workerLines.values().forEach(WorkerLine::keepReady);
      context.failed().retry();
    }
  }

  /** Evicts namespaces that were unused since the last sweep, unless that would lose values. */
  public void sweep() {
    sweep(QUIET_MAX);
  }

  /**
   * Sweeps with an explicit limit.
   *
   * @param quietMax the maximum number of unused namespaces whose holdings are kept
   */
  void sweep(int quietMax) {
    int quiet = 0;
    for (Map.Entry<NamespaceKey, InUse> entry : ofNamespace.entrySet()) {
      InUse known = entry.getValue();
      if (known.used) {
        known.used = false;
      } else if (!known.generator.isIdle() && quiet < quietMax) {
        quiet++;
      } else if (ofNamespace.remove(entry.getKey(), known)) {
        known.generator.drop();
      }
    }
    evictAt.set(CROWDED);
  }

  /**
   * Drops the holdings of all namespaces while the node is not issuing. The process's windows are
   * left to expire: no other process can use them, and their counters must continue if they are
   * used again.
   */
  public void burn() {
    allChanged();
  }

  /**
   * Drops all holdings, windows included, because a copy of this process may have used them. If
   * that copy has extended a window, the next extension halts this process.
   */
  void abandon() {
    allChanged();
    timeLine.abandon();
    workerLines.values().forEach(WorkerLine::abandon);
  }

  /** Stops issuing permanently and releases what can be released. */
  public void drop() {
    dropped = true;
    allChanged();
    timeLine.drop();
    workerLines.values().forEach(WorkerLine::drop);
  }

  boolean isDropped() {
    return dropped;
  }

  /** Returns how many sequence values are held. */
  public long sequenceValuesHeld() {
    long held = 0;
    for (InUse known : ofNamespace.values()) {
      held += known.generator.kind() == Kind.SEQUENCE ? known.generator.remaining() : 0;
    }
    return held;
  }

  /**
   * Returns the earliest time, in Unix milliseconds, that a layout in use can't represent. There
   * always is one, because the built-in kinds are always in use.
   */
  public long endMillis() {
    long end = Long.MAX_VALUE;
    for (IdGenerator generator : builtIn.values()) {
      end = Math.min(end, generator.endMillis());
    }
    for (InUse known : ofNamespace.values()) {
      end = Math.min(end, known.generator.endMillis());
    }
    return end;
  }

  /** Returns how many namespaces are in use. */
  public int inUse() {
    return ofNamespace.size();
  }

  /**
   * @param unkept gets the generator instead if it serves only one request
   */
  private @Nullable InUse createToKeep(
      NamespaceKey key, AtomicReference<@Nullable IdGenerator> unkept) {
    InUse created = create(key);
    if (created != null && created.generator instanceof DirectIncrement) {
      unkept.set(created.generator);
      return null;
    }
    return created;
  }

  private @Nullable InUse create(NamespaceKey key) {
    NamespaceRecord namespace = dropped ? null : rules.apply(key);
    return namespace == null ? null : new InUse(generatorOf(namespace), namespace.generation());
  }

  private IdGenerator generatorOf(NamespaceRecord namespace) {
    NamespaceRule rule = namespace.rule();
    return switch (rule.kind()) {
      case SEQUENCE -> sequence(namespace);
      case TIMESTAMP -> MonotonicGenerator.ofTimestamps(namespace, context);
      default -> new ConfirmedGenerator(generatorOf(rule.kind(), rule.form()), context);
    };
  }

  private IdGenerator generatorOf(Kind kind, Form form) {
    return switch (kind) {
      case UUID7, ULID, TYPEID, KSUID, OBJECTID ->
          new StampedGenerator(kind, form, timeLine, context);
      case UUID4, NANOID -> new RandomIdGenerator(kind, form, context);
      case SNOWFLAKE, SNOWFLAKE53 -> snowflake(kind, form);
      case SEQUENCE, TIMESTAMP -> throw new IllegalArgumentException(kind + " needs its namespace");
    };
  }

  private IdGenerator snowflake(Kind kind, Form form) {
    if (!(form instanceof Form.LaidOut(SnowflakeRule rule))) {
      throw new IllegalStateException("%s has no layout but %s".formatted(kind, form));
    }
    SnowflakeLayout layout = rule.layout();
    return new SnowflakeGenerator(
        kind, layout, workerLine(WorkerClass.of(layout), rule.workers()), context);
  }

  /**
   * Returns the line of a worker class and range. It lives as long as the process, because its
   * counters record what was stamped in a window that may be granted again. There are 66 classes,
   * one for each combination of tick length and worker number width, and a range is added only when
   * a namespace issues from it.
   */
  private WorkerLine workerLine(WorkerClass workerClass, @Nullable WorkerRange workers) {
    WorkerLine line =
        workerLines.computeIfAbsent(
            new WorkerSource(workerClass, workers),
            _ -> new WorkerLine(context, workerClass, workers));
    if (dropped) {
      line.drop(); // A concurrent drop() may have missed this entry.
    }
    return line;
  }

  private IdGenerator sequence(NamespaceRecord namespace) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      throw new IllegalStateException("sequence %s has no rule".formatted(namespace.name()));
    }
    Optional<PeriodCalendar> calendar = PeriodCalendar.of(rule);
    if (calendar.isEmpty()) {
      return new RefusingGenerator(PeriodCalendar.unknownZone(namespace.name(), rule));
    }
    if (rule.hasUnprintedSeries()) {
      return new RefusingGenerator(
          Problem.of(Objects.requireNonNull(DetailRules.seriesRefusal(namespace, ""))));
    }
    return switch (rule.mode()) {
      case RANGE -> new RangeGenerator(namespace, rule, calendar.get(), context);
      case MONOTONIC -> {
        if (DatedNumbers.needsOwnReservation(rule)) {
          yield new PerRequestGenerator(namespace.key(), dated);
        }
        yield isQuiet(namespace.key())
            ? new DirectIncrement(
                namespace.key(),
                namespace.generation(),
                namespace.rule(),
                calendar.get(),
                context,
                busy)
            : new MonotonicGenerator(namespace, rule, calendar.get(), context, busy);
      }
      case GAPLESS ->
          new RefusingGenerator(
              Problem.refused(
                  Problem.Code.IDEMPOTENCY_KEY_REQUIRED,
                  "namespace %s is gapless, so a lost response must be replayable: send an Idempotency-Key or a ref, or use a transaction"
                      .formatted(namespace.name())));
    };
  }
}
