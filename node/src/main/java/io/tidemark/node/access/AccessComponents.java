package io.tidemark.node.access;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.support.schedule.Recurring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Predicate;

/** Wires together the access control components of a serving node. */
public final class AccessComponents {

  /** Short, because requests on issuer nodes wait for the fetches that this starts. */
  private static final long TOKEN_ISSUERS_MILLIS = 500;

  private final HostPort http;

  private final Authorization authorization;
  private final Authorizer authorizer;
  private final AccessControlService accessControl;
  private final TokenService tokens;
  private final TokenIssuerService tokenIssuers;
  private final Function<Proposer, TokenIssuerKeys> tokenIssuerKeys;

  /**
   * Creates the components. Background work begins with {@link #start}.
   *
   * @param beginsClosed see {@link StoredAccess}
   */
  public AccessComponents(
      NodeConfig config,
      ClientCommands commands,
      ReplicatedLog log,
      Peers peers,
      StateReader state,
      boolean beginsClosed,
      LeaderTracker leaderTracker,
      Confirmation confirmation,
      SecureRandom random,
      Ticker ticker,
      InstantSource wall) {
    QuorumRead quorum = new QuorumRead(log, leaderTracker);
    // Without a read gate, so that an operator can authenticate while the archive is down.
    ClusterState cluster = new ClusterState(state, log, leaderTracker);
    this.http = config.ports().http();
    AccessState known = new StoredAccess(state, beginsClosed);
    TokenState tokenState = new StoredTokens(state);
    this.authorization =
        Authorization.ofMember(
            known,
            tokenState,
            new Authorization.Cluster(commands, quorum, leaderTracker, confirmation, ticker, wall));
    this.authorizer = authorization.authorizer();
    this.accessControl =
        new AccessControlService(
            config.name(),
            commands,
            peers,
            cluster,
            authorizer,
            proof(config, random),
            random,
            config.limits().get(Limit.HOLD_MILLIS_MAX),
            wall);
    this.tokens = new TokenService(commands, known, tokenState, authorizer, random, wall);
    PublicKeyFetcher fetch = new PublicKeyFetcher(new OutboundTrust(config.outboundCaFile()));
    this.tokenIssuers =
        new TokenIssuerService(commands, tokenState, cluster, accessControl::inForce, fetch);
    this.tokenIssuerKeys =
        proposer ->
            new TokenIssuerKeys(
                tokenState,
                authorizer.unknownKeys(),
                () -> config.name().equals(log.leader()),
                fetch,
                proposer,
                ticker);
  }

  public Authorizer authorizer() {
    return authorizer;
  }

  public AccessControlService accessControl() {
    return accessControl;
  }

  public TokenService tokens() {
    return tokens;
  }

  public TokenIssuerService tokenIssuers() {
    return tokenIssuers;
  }

  /**
   * Starts the periodic tasks.
   *
   * @param staleElsewhere whether an issuer node has seen an unknown key of a token issuer
   */
  public void start(
      ScheduledExecutorService scheduler,
      Proposer proposer,
      Predicate<TokenIssuerName> staleElsewhere) {
    authorization.warnIfOpen(http);
    authorization.start(scheduler, proposer);
    TokenIssuerKeys keys = tokenIssuerKeys.apply(proposer);
    Recurring.run(
        scheduler, "refresh issuer keys", TOKEN_ISSUERS_MILLIS, () -> keys.poll(staleElsewhere));
  }

  private static DiskProof proof(NodeConfig config, SecureRandom random) {
    try {
      return DiskProof.in(config.dataDir(), random);
    } catch (IOException e) {
      throw new UncheckedIOException("the data directory can't be written", e);
    }
  }
}
