package io.tidemark.redis.keyspace;

import io.tidemark.access.Permission;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.node.NodeServices;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.redis.keyspace.Keyspace.Client;
import io.tidemark.redis.keyspace.Keyspace.Login;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs the steps of a key's command that block, on a thread and for an authorized caller.
 * Thread-safe.
 *
 * <p>Access is checked by the same {@link Admission} as over HTTP: issuing requires {@link
 * Permission#ISSUE}, reading a key {@link Permission#READ}, creating one {@link Permission#CREATE},
 * and raising or reviving one {@link Permission#MANAGE}.
 */
public record KeyAccess(NodeServices node, WaitingRequests waiting, KeyHomes homes) {

  static final Set<Permission> TO_ISSUE = Set.of(Permission.ISSUE);

  /** A few entries' worth. More pipelined commands would only wait for the log. */
  public static final int WAITING_IDS_MAX = 2_048;

  /** The most commands of one connection that run at once. */
  private static final int TOGETHER_MAX = 256;

  public KeyAccess(NodeServices node, WaitingRequests waiting) {
    this(node, waiting, new KeyHomes(node));
  }

  /**
   * Returns how many commands a connection may run at once now, without crowding out others. The
   * rest stays unread.
   */
  public int togetherMax() {
    LoadControl.Pool ids = node.load().ids();
    int spareIds = Math.min(ids.spare(), WAITING_IDS_MAX - ids.waiting());
    return Math.clamp(
        Math.min(waiting.sparePlaces(WaitingRequests.Kind.BLOCKING), spareIds), 1, TOGETHER_MAX);
  }

  /** Runs an action for a caller who has the permissions on a key's folded name. */
  <T> CompletionStage<Result<T>> run(
      Login login,
      String requestId,
      Set<Permission> permissions,
      RedisKey key,
      Function<Client, Result<T>> action) {
    return run(
        login, requestId, permissions, client -> authorized(client, permissions, key, action));
  }

  /** Runs an action for an authenticated caller, whose permissions it must check itself. */
  <T> CompletionStage<Result<T>> run(
      Login login,
      String requestId,
      Set<Permission> permissions,
      Function<Client, Result<T>> action) {
    Caller known = node.admission().authenticateCached(login.credential());
    return waiting.run(
        Claim.blocking(known == null ? Caller.pending(login.credential()) : known),
        login.requester(),
        () ->
            Result.attempt(
                () -> action.apply(authenticate(login, requestId, permissions)).orThrow()),
        Result::failure);
  }

  /**
   * Issues for a known caller, on a thread only if the request needs one.
   *
   * @param costly whether it must take a turn if it needs a thread
   */
  CompletionStage<Result<IssuedIds>> issue(IssueRequest request, Login login, boolean costly) {
    Claim claim = Claim.blocking(request.context().caller());
    RunningRequest running = waiting.begin(claim, login.requester());
    return node.issue(
        request,
        task ->
            waiting
                .<Result<IssuedIds>>run(
                    claim,
                    running,
                    costly ? () -> running.issueInTurn(request.tenant(), task) : task,
                    Result::failure)
                .toCompletableFuture());
  }

  <T> Result<T> authorized(
      Client client,
      Set<Permission> permissions,
      RedisKey key,
      Function<Client, Result<T>> action) {
    Problem refusal = homes.refusal(client.context().caller(), permissions, key.name());
    return refusal == null ? action.apply(client) : Result.failure(refusal);
  }

  private Client authenticate(Login login, String requestId, Set<Permission> permissions) {
    for (Permission permission : permissions) {
      Problem stale = node.admission().confirm(permission);
      if (stale != null) {
        throw new ProblemException(stale);
      }
    }
    Caller caller = node.admission().authenticate(login.credential()).orThrow();
    return new Client(new RequestContext(caller, requestId), login);
  }
}
