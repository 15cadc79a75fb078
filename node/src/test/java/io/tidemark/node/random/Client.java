package io.tidemark.node.random;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends requests to one node, and writes each into the trace with its result.
 *
 * @param prefix begins its lines in the trace
 */
record Client(Cluster cluster, NodeName nodeName, String prefix) {
  /** A user of an external token, whom events name by a pseudonym. */
  static final Principal PERSON = Principal.ofToken("login", "ann");

  static final String REQUEST_ID = "request";

  ServedNode node() {
    return cluster.node(nodeName);
  }

  Ledger ledger() {
    return cluster.ledger;
  }

  /** Returns a client of the second node, whose requests are overtaken. */
  Client ofListener() {
    return new Client(cluster, EncodedLog.LISTENER, "(on n2, begun before the line above) ");
  }

  /** Returns the context of a request with a root key. */
  RequestContext context(TenantId tenant) {
    List<AccessKeyId> roots = cluster.log().read(view -> AccessRecord.of(view).roots());
    return context(tenant, Principal.of(roots.isEmpty() ? Cluster.ROOT.id() : roots.getFirst()));
  }

  RequestContext context(TenantId tenant, Principal principal) {
    return context(tenant, principal, Grants.ROOT);
  }

  RequestContext context(TenantId tenant, Principal principal, Grants grants) {
    return new RequestContext(
        new Caller(principal, tenant, grants, true, "", "", IdQuota.UNLIMITED), REQUEST_ID);
  }

  /**
   * Sends a request, unless its tenant doesn't exist, which authentication would notice.
   *
   * @return empty if the request failed
   */
  <T> Optional<T> send(TenantId tenant, String text, Function<RequestContext, T> request) {
    if (cluster.log().read(view -> TenantRecord.of(view, tenant) == null)) {
      return Optional.empty();
    }
    String answer = "threw";
    try {
      cluster.clock.requestBegins();
      Result<T> result = Result.attempt(() -> request.apply(context(tenant)));
      cluster.log().settle();
      answer = describe(result);
      return result instanceof Result.Success<T>(T value) ? Optional.of(value) : Optional.empty();
    } finally {
      String where = tenant.equals(TenantId.DEFAULT) ? "" : "in " + tenant + ": ";
      note(where + text + " -> " + answer);
    }
  }

  /** Like {@link #send}, for a request without a result. */
  void run(TenantId tenant, String text, Consumer<RequestContext> request) {
    send(
        tenant,
        text,
        context -> {
          request.accept(context);
          return true;
        });
  }

  /** Proposes one of the commands that a node proposes by itself. */
  void propose(Command command) {
    propose(RequestContext.ofNode(), command);
  }

  void propose(RequestContext context, Command command) {
    run(
        context.tenant(),
        command.toString(),
        _ -> {
          if (node().proposer.propose(command, context).join()
              instanceof Proposal.Decided(_, Outcome.Rejected rejected, _)) {
            throw ProblemException.of(rejected);
          }
        });
  }

  void note(String line) {
    cluster.note(prefix + line);
  }

  private static String describe(Result<?> result) {
    return switch (result) {
      case Result.Failure<?>(Problem problem) -> problem.code().name().toLowerCase(Locale.ROOT);
      case Result.Success<?>(IssuedIds ids) -> ids.ids() + (ids.replayed() ? " again" : "");
      case Result.Success<?>(TransactionStatus status) ->
          status.state()
              + " "
              + status.numbers().stream().map(TransactionStatus.Numbers::ids).toList();
      case Result.Success<?>(ImportService.Imported imported) -> imported.imported() + " new";
      case Result.Success<?> _ -> "ok";
    };
  }
}
