package io.tidemark.redis;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.namespace.CounterHome;
import io.tidemark.http.api.namespace.CounterStatus;
import io.tidemark.http.api.namespace.DeletedCounter;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Result;
import java.util.List;

/**
 * Reads, creates and raises the namespaces behind Redis keys, for a caller that is already
 * authorized. Thread-safe; the methods block.
 */
interface Counters {

  /** A connection's credential at the time of a command, and the counters as it reaches them. */
  record Login(Credential credential, Counters counters, Requester requester) {

    /** Returns the login for the steps that follow a change, which must not be dropped. */
    Login afterChange() {
      return new Login(
          credential, counters, new Requester(Requester.Work.REST_OF_CHANGE, requester.hasLeft()));
    }
  }

  /** The authorized caller, and the login that authenticated it. */
  record Client(RequestContext context, Login login) {}

  /** Finds a key's namespace. Fails for a second spelling that can't have one. */
  Result<CounterHome> home(Client client, RedisKey key, Consistency consistency);

  /**
   * Creates the namespace of a key whose home is vacant, and records its spelling. Fails with
   * {@code PRECONDITION_FAILED} if it no longer is.
   */
  Result<CounterStatus> createNew(Client client, RedisKey key, long start);

  /** Reads a namespace of any kind. Fails with {@code NAMESPACE_NOT_FOUND} if there is none. */
  Result<CounterStatus> get(Client client, NamespaceName name, Consistency consistency);

  /** Reads a deleted key. Fails with {@code NAMESPACE_NOT_FOUND} if there is none. */
  Result<DeletedCounter> getDeleted(Client client, NamespaceName name);

  /**
   * Creates a sequence with the rule {@link PlainRule#startingAt}, and the limits that a deleted
   * one had. Fails with {@code PRECONDITION_FAILED} if the namespace exists.
   *
   * @return whether it is frozen from the start, as it is if it had issued before its deletion
   */
  Result<Boolean> create(Client client, RedisKey key, long start);

  /**
   * Raises a plain sequence. Fails with {@code MARK_NOT_RAISED} unless its mark is below {@code
   * next}.
   *
   * @param dryRun whether to only check it. A lack of room is reported before a missing namespace
   * @return warnings, which a plain sequence has only if a node may still hold lower numbers
   */
  Result<List<String>> raise(Client client, NamespaceName name, long next, boolean dryRun);
}
