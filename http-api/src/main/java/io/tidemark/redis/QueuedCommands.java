package io.tidemark.redis;

import io.tidemark.core.series.SeriesCommand;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.redis.RedisKeyRequest.Create;
import io.tidemark.redis.keyspace.SetRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commands that a connection has queued since {@code MULTI}. It accepts only what {@link
 * RedisKeyCommands} or {@link HashCommands} can do with one reservation, so everything else is
 * refused before anything runs.
 */
final class QueuedCommands {

  static final int COMMANDS_MAX = 1_024;

  /** The maximum total size of the queued commands, as sent. */
  static final int BYTES_MAX = 128 << 10;

  private static final String WITHOUT =
      "; send the commands without MULTI, in redis-py with pipeline(transaction=False)";

  /** A queued command. */
  sealed interface Queued {}

  /** The next of the {@link #requests} or {@link #hashRequests}. */
  record OnData() implements Queued {}

  /** A command that changes nothing in the cluster, such as {@code PING}. */
  record OnConnection(Verb verb, RedisCommand command) implements Queued {}

  private final boolean watching;
  private final List<Queued> queued = new ArrayList<>();
  private final List<RedisKeyRequest> requests = new ArrayList<>();
  private final List<HashRequest> hashRequests = new ArrayList<>();
  private int bytes;
  private int numbers;
  private @Nullable String firstError;

  /**
   * @param watching whether the connection has sent {@code WATCH}
   */
  QueuedCommands(boolean watching) {
    this.watching = watching;
  }

  int bytes() {
    return bytes;
  }

  /**
   * Queues a command. The caller {@linkplain #fail fails} the transaction if it is refused.
   *
   * @param length its size in bytes
   */
  void add(Verb verb, RedisCommand command, int length) throws RefusedCommandException {
    if (verb == Verb.AUTH || verb == Verb.HELLO) {
      throw new RefusedCommandException("ERR Command not allowed inside a transaction");
    }
    if (verb.runsKeyByKey(command.size())) {
      throw new RefusedCommandException(
          "ERR a transaction is atomic for one key only, and this %s runs key by key%s"
              .formatted(verb, WITHOUT));
    }
    RedisKeyRequest request = verb.isKeyCommand() ? RedisKeyRequest.parse(verb, command) : null;
    HashRequest ofHash = verb.isHashCommand() ? HashRequest.parse(verb, command) : null;
    if (firstError != null) {
      return; // Nothing will run, so nothing is kept.
    }
    if (watching) {
      throw new RefusedCommandException(
          "ERR a transaction after WATCH can't be atomic here; remove WATCH: INCR alone returns a"
              + " unique number");
    }
    if (queued.size() == COMMANDS_MAX || bytes + length > BYTES_MAX) {
      throw new RefusedCommandException(
          "ERR a transaction holds at most %d commands and %d bytes; use INCRBY, or split it"
              .formatted(COMMANDS_MAX, BYTES_MAX));
    }
    if ((request != null && !hashRequests.isEmpty()) || (ofHash != null && !isAtomic(ofHash))) {
      throw new RefusedCommandException(
          "ERR a transaction with a hash holds one command, or HINCRBYs of one hash for up to %d numbers%s"
              .formatted(SeriesCommand.SERIES_MAX, WITHOUT));
    }
    if (request != null) {
      requireAtomic(request);
      requests.add(request);
      numbers += request.count();
      queued.add(new OnData());
    } else if (ofHash != null) {
      hashRequests.add(ofHash);
      numbers += ofHash.count();
      queued.add(new OnData());
    } else {
      queued.add(new OnConnection(verb, command));
    }
    bytes += length;
  }

  private boolean isAtomic(HashRequest next) {
    if (hashRequests.isEmpty()) {
      return requests.isEmpty();
    }
    HashRequest first = hashRequests.getFirst();
    return first.count() > 0
        && next.count() > 0
        && next.key().identity().equals(first.key().identity())
        && numbers + next.count() <= SeriesCommand.SERIES_MAX;
  }

  private void requireAtomic(RedisKeyRequest next) throws RefusedCommandException {
    if (requests.isEmpty()) {
      return;
    }
    RedisKeyRequest first = requests.getFirst();
    if (!next.key().identity().equals(first.key().identity())) {
      throw new RefusedCommandException(
          "ERR a transaction is atomic for one key only, and this one uses %s and %s%s"
              .formatted(first.key(), next.key(), WITHOUT));
    }
    if (next.action() instanceof Create) {
      throw new RefusedCommandException(
          "ERR in a transaction, SET must be the first command on its key" + WITHOUT);
    }
    if (next.count() > 0 && first.action() instanceof Create(SetRequest set) && !set.ifAbsent()) {
      throw new RefusedCommandException(
          "ERR SET without NX can't be atomic with an increment; add NX, or send SET first and"
              + " check its response");
    }
    if (numbers + next.count() > IssueRequest.COUNT_MAX) {
      throw new RefusedCommandException(
          "ERR a transaction holds at most %d numbers; split it".formatted(IssueRequest.COUNT_MAX));
    }
  }

  /** Records that a command was refused, so that {@code EXEC} runs nothing. */
  void fail(String error) {
    if (firstError == null) {
      firstError = error;
      queued.clear();
      requests.clear();
      hashRequests.clear();
    }
  }

  /** Returns the error of the first rejected command, or null. */
  @Nullable String firstError() {
    return firstError;
  }

  List<Queued> queued() {
    return queued;
  }

  /** Returns the queued commands that operate on the key. */
  List<RedisKeyRequest> requests() {
    return requests;
  }

  /** Returns the queued commands that operate on a hash. There are none beside those on a key. */
  List<HashRequest> hashRequests() {
    return hashRequests;
  }
}
