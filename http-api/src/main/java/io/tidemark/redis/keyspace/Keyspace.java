package io.tidemark.redis.keyspace;

import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RequestProgress;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads, creates and raises the namespaces behind Redis keys, for a caller that is already
 * authorized. A member calls its own services, and an issuer the HTTP routes in front of a voter's.
 * Thread-safe; the methods block.
 */
public interface Keyspace {

  /** A connection's credential at the time of a command, and the keyspace as it reaches it. */
  record Login(Credential credential, Keyspace keyspace, Requester requester) {

    /** Returns the login for the steps that follow a change, which must not be dropped. */
    public Login afterChange() {
      return new Login(
          credential, keyspace, new Requester(Requester.Work.REST_OF_CHANGE, requester.hasLeft()));
    }
  }

  /** The authorized caller, and the login that authenticated it. */
  record Client(RequestContext context, Login login) {

    /** Returns a copy that continues a request for IDs. */
    Client reportingTo(RequestProgress progress) {
      progress.identify(context.caller());
      return new Client(context.reportingTo(progress), login);
    }

    /** Reads a namespace and continues with {@code ifPresent} or {@code ifMissing}. Blocks. */
    <T> Result<T> withNamespace(
        RedisKey key,
        Consistency consistency,
        Function<CounterStatus, Result<T>> ifPresent,
        Supplier<Result<T>> ifMissing) {
      return switch (login.keyspace().get(this, key.name(), consistency)) {
        case Result.Success<CounterStatus>(CounterStatus counter) -> ifPresent.apply(counter);
        case Result.Failure<CounterStatus>(Problem problem) ->
            problem.code() == Problem.Code.NAMESPACE_NOT_FOUND
                ? ifMissing.get()
                : Result.failure(problem);
      };
    }
  }

  /**
   * A namespace that {@link #create} has created or revived.
   *
   * @param frozen whether it is so from the start, because it had issued before its deletion
   */
  record Created(boolean frozen) {}

  /** Returns what is known of a key here. It alone never blocks. */
  RedisKeyService.Known peek(TenantId tenant, RedisKey key);

  Hashes hashes();

  /** Reads each key, as cheaply as their linearizable reads can be combined. Keeps the order. */
  <T> List<T> readEach(Client client, List<RedisKey> keys, BiFunction<Client, RedisKey, T> read);

  /** Finds a key's namespace. Fails for a second spelling that can't have one. */
  Result<CounterHome> home(Client client, RedisKey key, Consistency consistency);

  /**
   * Creates the namespace of a key whose home is vacant, and records its spelling. Fails with
   * {@code PRECONDITION_FAILED} if it no longer is.
   */
  Result<CounterStatus> createNew(Client client, RedisKey key, NamespaceRule rule);

  /** Reads a namespace of any kind. Fails with {@code NAMESPACE_NOT_FOUND} if there is none. */
  Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency);

  /** Reads a deleted key. Fails with {@code NAMESPACE_NOT_FOUND} if there is none. */
  Result<DeletedCounter> getDeleted(Client client, NamespaceName name);

  /**
   * Creates a plain sequence, with the limits that a deleted one had. Fails with {@code
   * PRECONDITION_FAILED} if the namespace exists.
   */
  Result<Created> create(Client client, NamespaceName name, NamespaceRule rule);

  /**
   * Raises a plain sequence. Fails with {@code MARK_NOT_RAISED} unless its mark is below {@code
   * next}.
   *
   * @param dryRun whether to only check it. A lack of room is reported before a missing namespace
   * @return warnings, which a plain sequence has only if a node may still hold lower numbers
   */
  Result<List<String>> raise(Client client, NamespaceName name, long next, boolean dryRun);
}
