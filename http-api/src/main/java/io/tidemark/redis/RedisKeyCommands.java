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
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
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
 *   <li>Take the numbers of all increments as one consecutive block.
 * </ol>
 *
 * <p>All responses are computed from the last step, so they describe one moment.
 */
final class RedisKeyCommands {

  private static final int NO_EXPIRY = -1;
  private static final int NO_KEY = -2;

  /** The most commands of one connection that run at once. */
  private static final int TOGETHER_MAX = 256;

  private final Sequences sequences;
  private final CommandLog commandLog;

  RedisKeyCommands(Sequences sequences, CommandLog commandLog) {
    this.sequences = sequences;
    this.commandLog = commandLog;
  }

  /** Writes the response to each command. Call it for each in order, on the event loop. */
  interface Responses {
    void write(RedisKeyRequest request, RespWriter out);
  }

  /**
   * Runs one command.
   *
   * @return writes the response, on the connection's event loop
   */
  CompletionStage<Consumer<RespWriter>> handle(Session session, RedisKeyRequest request) {
    return run(session, request.verb(), List.of(request))
        .thenApply(responses -> out -> responses.get().write(request, out));
  }

  /** Returns how many commands a connection may run at once now, without crowding out others. */
  int togetherMax() {
    return Math.clamp(sequences.sparePlaces(), 1, TOGETHER_MAX);
  }

  /**
   * Runs commands for different keys at once, so that they share writes to the log.
   *
   * @return writes the responses in order, on the connection's event loop
   */
  CompletionStage<Consumer<RespWriter>> handleTogether(
      Session session, List<RedisKeyRequest> requests) {
    List<CompletableFuture<Consumer<RespWriter>>> each =
        requests.stream().map(request -> handle(session, request).toCompletableFuture()).toList();
    return CompletableFuture.allOf(each.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> out -> each.forEach(response -> response.join().accept(out)));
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
    return execution
        .read()
        .thenCompose(_ -> execution.create())
        .thenCompose(_ -> execution.increment(1))
        .handle((_, failure) -> () -> execution.finish(failure));
  }

  /** One run. Its steps may use different threads, but never overlap. */
  private final class Execution {
    private final Session session;
    private final Verb verb;
    private final List<RedisKeyRequest> requests;
    private final RedisKeyRequest.Action first;
    private final NamespaceName name;
    private final CommandLog.Entry entry;
    private final Counters.Login login;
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
      this.context = session.context().named(entry.requestId());
    }

    CompletionStage<Void> read() {
      Set<Permission> needed = EnumSet.noneOf(Permission.class);
      requests.forEach(request -> needed.add(permission(request.action())));
      boolean reads = needed.contains(Permission.READ);
      if (!reads && (first instanceof Create || first instanceof Increment)) {
        return done(); // The later steps check the permission and read what they need.
      }
      // EXPIRE often follows every INCR, and is not worth a quorum round trip.
      Consistency consistency = reads ? Consistency.LINEARIZABLE : Consistency.LOCAL;
      return step(
          sequences.find(login, entry.requestId(), needed, requests.getFirst().key(), consistency),
          found -> {
            found.ifPresent(this::observe);
            return done();
          });
    }

    CompletionStage<Void> create() {
      if (problem != null || !(first instanceof Create create)) {
        return done();
      }
      return step(
          sequences.begin(login, entry.requestId(), requests.getFirst().key(), create),
          result -> {
            observe(result.stored());
            created = result.succeeded();
            if (created) {
              value = OptionalLong.of(create.last());
            }
            return done();
          });
    }

    CompletionStage<Void> increment(int attempt) {
      int count = requests.stream().mapToInt(RedisKeyRequest::count).sum();
      if (problem != null || count == 0) {
        return done();
      }
      return step(
          sequences.issue(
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
              counter = numbers.last() - count;
              exists |= counter > 0; // Another client has created it since the first step.
              value = exists && counter >= 0 ? OptionalLong.of(counter) : OptionalLong.empty();
            } else if (attempt < IncrementBatch.ATTEMPTS_MAX) {
              return increment(attempt + 1);
            } else {
              problem = IncrementBatch.notConsecutive();
            }
            return done();
          });
    }

    /** A client that may only issue needs the expiry commands for dated keys. */
    private Permission permission(RedisKeyRequest.Action action) {
      if (action == Read.TIME_TO_LIVE) {
        Caller caller = context.caller();
        boolean onlyReads =
            caller.may(Permission.READ, name) && !caller.may(Permission.ISSUE, name);
        return onlyReads ? Permission.READ : Permission.ISSUE;
      }
      return action instanceof Read ? Permission.READ : Permission.ISSUE;
    }

    private void observe(CounterStatus status) {
      stored = status;
      exists = true;
      if (requests.stream().anyMatch(request -> request.action() == Read.VALUE)) {
        switch (PlainRule.last(status)) {
          case Result.Success<OptionalLong>(OptionalLong last) -> value = last;
          case Result.Failure<OptionalLong>(Problem unknown) -> problem = unknown;
        }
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
          commandLog.issued(entry, 1);
        } else {
          commandLog.succeeded(entry, session, requests.size());
        }
        return this::write;
      }
      return (request, out) -> {
        if (created && request.action() instanceof Create) {
          write(request, out); // The key stays although a later step failed.
        } else {
          out.error(error);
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
        case Create create -> writeCreated(request.verb(), create, out);
        case Expire(boolean applies) -> out.number(exists && applies ? 1 : 0);
        case Read.VALUE -> value.ifPresentOrElse(n -> out.text(Long.toString(n)), out::nil);
        case Read.EXISTENCE -> out.number(exists ? 1 : 0);
        case Read.TYPE -> out.simpleString(exists ? "string" : "none");
        case Read.TIME_TO_LIVE -> out.number(exists ? NO_EXPIRY : NO_KEY);
      }
    }

    private void writeCreated(Verb verb, Create create, RespWriter out) {
      if (verb == Verb.SETNX) {
        out.number(created ? 1 : 0);
      } else if (created) {
        out.simpleString("OK");
      } else if (create.ifAbsent()) {
        out.nil();
      } else if (verb == Verb.MSET
          && PlainRule.isAt(Objects.requireNonNull(stored), create.last())) {
        out.simpleString("OK"); // An earlier attempt may have raised it, and failed at another key.
      } else {
        out.error(SetAdvice.existing(Objects.requireNonNull(stored), create.last()));
      }
    }
  }

  private static CompletionStage<Void> done() {
    return CompletableFuture.allOf();
  }
}
