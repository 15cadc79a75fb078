package io.tidemark.redis;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.capacity.BatchTurns;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.redis.RedisKeyRequest.Create;
import io.tidemark.redis.RedisKeyRequest.Expire;
import io.tidemark.redis.RedisKeyRequest.Increment;
import io.tidemark.redis.RedisKeyRequest.Read;
import io.tidemark.redis.keyspace.KeyAccess;
import io.tidemark.redis.keyspace.KeyIncrements;
import io.tidemark.redis.keyspace.KeyReads;
import io.tidemark.redis.keyspace.KeySets;
import io.tidemark.redis.keyspace.Keyspace;
import io.tidemark.redis.keyspace.PlainRule;
import io.tidemark.redis.keyspace.SetAdvice;
import io.tidemark.redis.keyspace.SetRequest;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands about one key: a single command, or those of a {@link QueuedCommands}. Shared by
 * all connections.
 *
 * <p>There are up to three steps, and a step that fails prevents the later ones:
 *
 * <ol>
 *   <li>Check the permissions and read the key.
 *   <li>Create or raise the key, if the first command is a {@code SET}.
 *   <li>Take the numbers of all increments as one consecutive block. If all are by 0, create the
 *       key if it is missing.
 * </ol>
 *
 * <p>All responses are computed from the last step, so they describe one moment.
 */
final class RedisKeyCommands {

  private static final int NO_EXPIRY = -1;
  private static final int NO_KEY = -2;

  /** The reads of a group take one thread. */
  private static final int READS_TOGETHER_MAX = 1_024;

  /** Like the first {@code SET} of a dated key, it accepts a key that continues above 0. */
  private static final SetRequest AT_ZERO =
      new SetRequest(0, /* ifAbsent= */ true, /* expiring= */ true);

  private final KeyAccess access;
  private final KeyReads reads;
  private final KeySets sets;
  private final KeyIncrements increments;
  private final HashCommands hashes;
  private final CommandLog commandLog;

  RedisKeyCommands(KeyAccess access, CommandLog commandLog) {
    this.access = access;
    this.reads = new KeyReads(access);
    this.sets = new KeySets(access);
    this.increments = new KeyIncrements(access);
    this.hashes = new HashCommands(access, commandLog);
    this.commandLog = commandLog;
  }

  HashCommands hashes() {
    return hashes;
  }

  /** Writes the response to each command. Call it for each in order, on the event loop. */
  interface Responses {
    void write(RedisKeyRequest request, RespWriter out);

    /** Returns whether the commands have failed for a reason that a retry can cure. */
    default boolean isRetryable() {
      return false;
    }
  }

  /** See {@link KeyAccess#togetherMax}. */
  int togetherMax() {
    return access.togetherMax();
  }

  /** Returns how many commands a group may have now. */
  int sizeMax(CommandGroup group) {
    return group.reads() ? READS_TOGETHER_MAX : togetherMax();
  }

  /**
   * Runs the commands of a group at once.
   *
   * @return for each in order, records its outcome; call it once, on the connection's event loop
   */
  CompletionStage<List<Supplier<Responses>>> run(Session session, CommandGroup group) {
    List<Execution> executions =
        group.requests().stream()
            .map(request -> new Execution(session, request.verb(), List.of(request)))
            .toList();
    var found =
        group.reads()
            ? reads.findAll(
                session.login(),
                executions.getFirst().entry.requestId(),
                group.requests().stream().map(RedisKeyRequest::key).toList())
            : null;
    List<CompletableFuture<Supplier<Responses>>> each = new ArrayList<>();
    for (Execution execution : executions) {
      int index = each.size();
      each.add(
          execution
              .after(
                  found == null
                      ? execution.read()
                      : execution.read(found.thenApply(all -> all.get(index))))
              .toCompletableFuture());
    }
    return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> each.stream().map(CompletableFuture::join).toList());
  }

  /** Like {@link #run(Session, CommandGroup)}, but returns what writes all responses. */
  CompletionStage<Consumer<RespWriter>> handle(Session session, CommandGroup group) {
    return run(session, group)
        .thenApply(each ->
            out -> {
              for (int i = 0; i < each.size(); i++) {
                each.get(i).get().write(group.requests().get(i), out);
              }
            });
  }

  /**
   * Runs commands that a {@link QueuedCommands} has accepted.
   *
   * @param verb the name under which they are logged
   * @return records the outcome; call it once, on the connection's event loop
   */
  CompletionStage<Supplier<Responses>> run(
      Session session, Verb verb, List<RedisKeyRequest> requests) {
    Execution execution = new Execution(session, verb, requests);
    return execution.after(execution.read());
  }

  /** One run. Its steps may use different threads, but never overlap. */
  private final class Execution {
    private final Session session;
    private final Verb verb;
    private final List<RedisKeyRequest> requests;
    private final RedisKeyRequest.Action first;
    private final NamespaceName name;
    private final CommandLog.Entry entry;
    private final Keyspace.Login login;
    private final RequestContext context;

    private @Nullable Problem problem;
    private @Nullable CounterStatus stored;
    private boolean created;

    /** The state of the key as the next response sees it. */
    private boolean exists;

    private OptionalLong value = OptionalLong.empty();

    /** The last number returned, or one less than the first to return. */
    private long counter;

    Execution(Session session, Verb verb, List<RedisKeyRequest> requests) {
      this.session = session;
      this.verb = verb;
      this.requests = requests;
      this.first = requests.getFirst().action();
      this.name = requests.getFirst().name();
      this.entry = commandLog.begin(session, verb.name(), name);
      this.login = session.login();
      this.context = entry.context(session);
    }

    /** Runs the later steps. */
    CompletionStage<Supplier<Responses>> after(CompletionStage<Void> read) {
      return read.thenCompose(_ -> create())
          .thenCompose(_ -> increment(1))
          .handle((_, failure) -> () -> finish(failure));
    }

    CompletionStage<Void> read() {
      Set<Permission> needed = EnumSet.noneOf(Permission.class);
      requests.forEach(request -> needed.add(permission(request)));
      boolean readsKey = needed.contains(Permission.READ);
      if (!readsKey && (first instanceof Create || first instanceof Increment)) {
        return done(); // The later steps check the permission and read what they need.
      }
      // EXPIRE often follows every INCR, and is not worth a quorum round trip.
      Consistency consistency = readsKey ? Consistency.LINEARIZABLE : Consistency.LOCAL;
      return read(
          reads.find(login, entry.requestId(), needed, requests.getFirst().key(), consistency));
    }

    CompletionStage<Void> read(CompletionStage<Result<Optional<CounterStatus>>> finding) {
      return step(
          finding,
          found -> {
            found.ifPresent(this::observe);
            return done();
          });
    }

    CompletionStage<Void> create() {
      if (problem != null || !(first instanceof Create(SetRequest set))) {
        return done();
      }
      return step(
          sets.set(login, entry.requestId(), requests.getFirst().key(), set),
          result -> {
            observe(result.stored());
            created = result.succeeded();
            if (created) {
              value = OptionalLong.of(set.last());
            }
            return done();
          });
    }

    CompletionStage<Void> increment(int attempt) {
      int count = requests.stream().mapToInt(RedisKeyRequest::count).sum();
      if (problem != null || requests.stream().noneMatch(r -> r.action() instanceof Increment)) {
        return done();
      }
      if (count == 0) {
        return incrementByZero();
      }
      return step(
          increments.issue(
              context,
              first instanceof Create ? login.afterChange() : login,
              requests.getFirst().key(),
              count,
              count > BatchTurns.SMALL_COUNT_MAX),
          ids -> {
            IdText text = new IdText().begin(IdText.Shape.LINES);
            ids.writer().accept(text);
            Numbers numbers = new Numbers(text);
            if (!numbers.arePlain()) {
              problem = IncrementBatch.notPlain(name);
            } else if (numbers.areConsecutive()) {
              continueAfter(numbers.last() - count);
            } else if (attempt < IncrementBatch.ATTEMPTS_MAX) {
              return increment(attempt + 1);
            } else {
              problem = IncrementBatch.notConsecutive();
            }
            return done();
          });
    }

    private CompletionStage<Void> incrementByZero() {
      if (exists) {
        continueAfter(value.orElse(-1)); // A sequence that starts at 0 has no value yet.
        return done();
      }
      return step(
          sets.set(login, entry.requestId(), requests.getFirst().key(), AT_ZERO),
          result -> {
            readValue(result.stored());
            continueAfter(value.orElse(-1));
            return done();
          });
    }

    private void continueAfter(long last) {
      counter = last;
      exists |= last > 0; // Another client has created it since the first step.
      value = exists && last >= 0 ? OptionalLong.of(last) : OptionalLong.empty();
    }

    /** A client that may only issue needs the expiry commands for dated keys. */
    private Permission permission(RedisKeyRequest request) {
      RedisKeyRequest.Action action = request.action();
      if (action == Read.TIME_TO_LIVE) {
        Caller caller = context.caller();
        boolean onlyReads =
            caller.may(Permission.READ, name) && !caller.may(Permission.ISSUE, name);
        return onlyReads ? Permission.READ : Permission.ISSUE;
      }
      return action instanceof Read || request.readsValue() ? Permission.READ : Permission.ISSUE;
    }

    private void observe(CounterStatus status) {
      stored = status;
      exists = true;
      if (requests.stream().anyMatch(RedisKeyRequest::readsValue)) {
        readValue(status);
      }
    }

    private void readValue(CounterStatus status) {
      switch (PlainRule.last(status)) {
        case Result.Success<OptionalLong>(OptionalLong last) -> value = last;
        case Result.Failure<OptionalLong>(Problem unknown) -> problem = unknown;
      }
    }

    private <T> CompletionStage<Void> step(
        CompletionStage<Result<T>> stage, Function<T, CompletionStage<Void>> onSuccess) {
      return stage.thenCompose(outcome ->
          switch (outcome) {
            case Result.Success<T>(T result) -> onSuccess.apply(result);
            case Result.Failure<T>(Problem refusal) -> {
              problem = refusal;
              yield done();
            }
          });
    }

    Responses finish(@Nullable Throwable failure) {
      String error;
      if (failure != null) {
        error = commandLog.failed(entry, failure);
      } else if (problem != null) {
        error = commandLog.refused(entry, session, requests.size(), problem);
      } else {
        if (verb == Verb.INCR || verb == Verb.INCRBY) {
          commandLog.issued(entry, session, 1);
        } else {
          commandLog.succeeded(entry, session, requests.size());
        }
        return this::write;
      }
      return new Responses() {
        @Override
        public void write(RedisKeyRequest request, RespWriter out) {
          if (created && request.action() instanceof Create) {
            Execution.this.write(request, out); // The key stays although a later step failed.
          } else {
            out.error(error);
          }
        }

        @Override
        public boolean isRetryable() {
          return problem != null && problem.retryable();
        }
      };
    }

    private void write(RedisKeyRequest request, RespWriter out) {
      switch (request.action()) {
        case Increment(int count) -> {
          counter += count;
          exists = true;
          value = OptionalLong.of(counter);
          out.number(counter);
        }
        case Create(SetRequest set) -> writeCreated(request.verb(), set, out);
        case Expire(boolean applies) -> out.number(exists && applies ? 1 : 0);
        case Read.VALUE -> value.ifPresentOrElse(n -> out.text(Long.toString(n)), out::nil);
        case Read.EXISTENCE -> out.number(exists ? 1 : 0);
        case Read.TYPE -> out.simpleString(type());
        case Read.TIME_TO_LIVE -> out.number(exists ? NO_EXPIRY : NO_KEY);
      }
    }

    private String type() {
      if (!exists) {
        return "none";
      }
      return stored != null && PlainRule.isHash(stored) ? "hash" : "string";
    }

    private void writeCreated(Verb verb, SetRequest set, RespWriter out) {
      if (verb == Verb.SETNX) {
        out.number(created ? 1 : 0);
      } else if (created) {
        out.simpleString("OK");
      } else if (set.ifAbsent()) {
        out.nil();
      } else if (verb == Verb.MSET && PlainRule.isAt(Objects.requireNonNull(stored), set.last())) {
        out.simpleString("OK"); // An earlier attempt may have raised it, and failed at another key.
      } else {
        out.error(SetAdvice.existing(Objects.requireNonNull(stored), set.last()));
      }
    }
  }

  private static CompletionStage<Void> done() {
    return CompletableFuture.allOf();
  }
}
