package io.tidemark.node.access;

import static org.awaitility.Awaitility.await;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.IdQuota;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** A one-node cluster with enforced access, a root key and a token service. */
final class TokenCluster {

  final TestingNode node;
  final AtomicInteger linearizableReads = new AtomicInteger();
  final ApiKeyText root;
  final Authorizer authorizer;
  final TokenService service;
  final StateReader state =
      new StateReader() {
        @Override
        public <R> R read(Function<? super View, R> query) {
          return node.log.store().read(query);
        }
      };

  private final SecureRandom random = new SecureRandom();
  private final StoredAccess access = new StoredAccess(state, false);

  TokenCluster() {
    this(new TestingNode());
  }

  TokenCluster(TestingNode only) {
    node = only;
    node.outcomeOf(new IncarnationCommand.ReportClock());
    authorizer = authorizer();
    service = service(authorizer);
    root = generateKey();
    propose(Caller.ofDisk("n1"), new AccessCommand.ResetRootKey(root.id(), root.hash()));
    byRoot(new AccessCommand.SetAccessMode(AccessMode.ENFORCE));
  }

  /** Another process of the cluster. */
  Authorizer authorizer() {
    return authorizer(
        command -> commands().untilDecided(RequestContext.ofNode(), command, AccessOutcome.class));
  }

  Authorizer authorizer(Consumer<AccessCommand.ConfirmSecret> confirmations) {
    Authorizer made =
        new Authorizer(
            access,
            new StoredTokens(state),
            () -> {
              linearizableReads.incrementAndGet();
              return null;
            },
            confirmations,
            new FakeAccessState(),
            tenant -> (min, wanted) -> new DailyQuota.Share(0, wanted),
            LookupLimiter.MEMBER_PER_SECOND_MAX,
            node.ticker,
            node.clock);
    node.log.onApplied((entry, replies) -> {
      if (replies.stream()
          .anyMatch(
              reply -> reply.outcome() instanceof AccessOutcome o && o.affectsAuthorization())) {
        made.renew();
      }
    });
    return made;
  }

  TokenService service(Authorizer withAuthorizer) {
    return new TokenService(
        commands(), access, new StoredTokens(state), withAuthorizer, random, node.clock);
  }

  AccessControlService access(Path directory) throws IOException {
    return new AccessControlService(
        FakePeers.N1,
        commands(),
        new FakePeers(),
        node.state,
        authorizer,
        DiskProof.in(directory, random),
        random,
        60_000,
        node.clock);
  }

  /** Returns the context of a request with this key. */
  RequestContext by(ApiKeyText key) {
    return new RequestContext(caller(authorizer, key.reveal()), "r");
  }

  ClientCommands commands() {
    return new ClientCommands(node.proposer, node.leaderTracker);
  }

  ApiKeyText generateKey() {
    return new ApiKeyGenerator(access.secret(), random).generate();
  }

  /** Creates a key that may generate IDs. */
  ApiKeyText key(long lifeMillis) {
    ApiKeyText key = generateKey();
    byRoot(
        new AccessCommand.CreateKey(
            key.id(),
            key.hash(),
            "",
            new Grants(List.of(new Grant(Role.ISSUER))),
            List.of(),
            0,
            lifeMillis));
    return key;
  }

  ApiKeyText rotate(AccessKeyId id, long overlapMillis) {
    ApiKeyText next = ApiKeyGenerator.secretFor(id, random);
    byRoot(new AccessCommand.RotateKey(id, next.hash(), overlapMillis));
    return next;
  }

  Outcome byRoot(Command command) {
    return propose(rootContext().caller(), command);
  }

  /** The caller that presents the root key. */
  RequestContext rootContext() {
    return new RequestContext(
        new Caller(
            Principal.of(root.id()),
            TenantId.DEFAULT,
            Grants.ROOT,
            false,
            "",
            "",
            IdQuota.UNLIMITED),
        "r");
  }

  private Outcome propose(Caller caller, Command command) {
    Proposal proposal = node.proposer.propose(command, new RequestContext(caller, "r")).join();
    if (proposal instanceof Proposal.Decided decided
        && !(decided.outcome() instanceof Outcome.Rejected)) {
      return decided.outcome();
    }
    throw new AssertionError("request failed: " + proposal);
  }

  void passMillis(long millis) {
    node.ticker.advanceMillis(millis);
    node.clock.stepMillis(millis);
    if (millis > TimeStepRecord.DEFAULT.limitMillis()) {
      node.outcomeOf(new TimeCommand.AcceptStep(node.clock.millis()));
    }
    node.outcomeOf(new IncarnationCommand.ReportClock());
    authorizer.sweep();
  }

  static Credential present(String text) {
    return new Credential(text, InetAddress.getLoopbackAddress());
  }

  /** Authenticates this credential, and retries like a client while that is unavailable. */
  static Caller awaitCaller(Authorizer withAuthorizer, String text) {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofSeconds(30))
        .until(() -> withAuthorizer.authenticate(present(text)), Result.Success.class::isInstance)
        .orThrow();
  }

  /** Authenticates this credential, with a linearizable read if necessary. */
  static Caller caller(Authorizer withAuthorizer, String text) {
    if (withAuthorizer.authenticate(present(text))
        instanceof Result.Success<Caller>(Caller caller)) {
      return caller;
    }
    throw new AssertionError("authentication is unavailable");
  }
}
