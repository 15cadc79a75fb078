package io.tidemark.node.random;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.command.Command;
import io.tidemark.core.encryption.EncryptionCommand;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.issuer.IssuerCommand;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What happens to nodes, and the commands that they propose by themselves. These are proposed
 * directly, because their services need timers, peers or the network.
 */
final class NodeSteps {
  private static final long MINUTE = 60_000;
  private static final TokenIssuerName LOGIN = new TokenIssuerName("login");

  private NodeSteps() {}

  /** Lets time pass. Only a minute of a longer step counts towards the life of a transaction. */
  static Step pass(Dice dice) {
    Duration time =
        Duration.parse(
            dice.pick(
                "PT5S", "PT30S", "PT1M", "PT1M", "PT3M", "PT1H", "P1D", "P3D", "P35D", "P370D"));
    return pass(time);
  }

  static Step pass(Duration time) {
    return client -> {
      client.note(time + " passes");
      client.cluster().pass(time.toMillis());
    };
  }

  /** Serves for over a day, after which idempotency records and voided transactions expire. */
  static Step serveForADay() {
    return client -> {
      client.note("25 hours pass, minute by minute");
      for (int minute = 0; minute < 25 * 60; minute++) {
        client.cluster().pass(MINUTE);
      }
    };
  }

  static Step stepClock(Dice dice) {
    long millis = dice.pick(-2_000L, -2 * MINUTE, -90 * MINUTE, 2_000L, 2 * MINUTE);
    return client -> {
      client.note("the wall clock steps by %d ms".formatted(millis));
      StepClock clock = client.cluster().clock;
      clock.set(clock.millis() + millis);
    };
  }

  /** A request arrives while the clock is years ahead. Replicated time must not follow. */
  static Step duringClockJump(Dice dice, Step request) {
    Command limit =
        new TimeCommand.SetStepLimit(
            Duration.ofDays(dice.pick(0, 1, 60, 400)).toMillis()); // 0 restores the default.
    return client -> {
      Cluster cluster = client.cluster();
      if (cluster.log().read(view -> view.cluster().featureLevel()) < limit.featureLevel()) {
        return;
      }
      client.propose(limit);
      client.note("the wall clock jumps ahead by 11 years");
      cluster.clock.whileAhead(Duration.ofDays(11 * 365).toMillis(), () -> request.run(client));
      client.note("the wall clock is corrected");
      client.propose(new IncarnationCommand.ReportClock());
      if (cluster.log().read(view -> view.cluster().replicatedTimeMillis())
          > cluster.clock.latestMillis()) {
        throw new Violation("a clock jump is held", "replicated time has followed it");
      }
    };
  }

  static Step restart(Dice dice) {
    boolean crashes = dice.percent(30);
    return client -> {
      client.note(crashes ? "the node crashes and starts" : "the node restarts");
      if (!crashes) {
        client.node().stop();
      }
      client.cluster().start(client.nodeName());
    };
  }

  static Step upgrade() {
    return client -> {
      client.note("the nodes are upgraded");
      client.cluster().installLatestVersion();
      client.cluster().start(EncodedLog.LISTENER);
      client.cluster().start(EncodedLog.VOTER);
      client.propose(new IncarnationCommand.FinishUpgrade(FeatureLevel.LATEST));
    };
  }

  static Step recordLeader() {
    Command event = new EventCommand.RecordLeader(new NodeName("n1"), 1, "election");
    return client -> client.propose(client.context(TenantId.DEFAULT), event);
  }

  static Step backup(Dice dice) {
    Command event =
        dice.pick(new EventCommand.RecordBackup(), new EventCommand.RecordPlaintextBackup());
    return client -> {
      client.propose(client.context(TenantId.DEFAULT), event);
      client.note("take a backup");
      client.cluster().backups.take(client.cluster());
    };
  }

  static Step restore(Dice dice) {
    List<NamespaceKey> ownBounds = dice.percent(30) ? List.of(dice.namespace()) : List.of();
    List<NamespacePattern> holds = dice.percent(40) ? List.of(dice.pattern()) : List.of();
    List<NamespacePattern> noHolds =
        dice.percent(50) ? List.of(dice.pick(dice.pattern(), NamespacePattern.ALL)) : List.of();
    return client -> {
      client.note("restore the backup, holding %s but not %s".formatted(holds, noHolds));
      Restoration done =
          client.cluster().backups.restore(client.cluster(), ownBounds, holds, noHolds);
      client.note(
          "  (raised by %d and %s, early at most %d ms)"
              .formatted(
                  done.valuesMax(),
                  done.namespaces().bounds(),
                  done.namespaces().earlyMillisMax()));
    };
  }

  static Step bookkeeping(Dice dice) {
    TenantId tenant = dice.tenant();
    Command command =
        dice.pick(
            new AccessCommand.TakeQuota(1, 3),
            new EncryptionCommand.PadLog(16),
            new TokenCommand.RegisterSigningKey(
                new AccessKeyId(dice.pick("a", "b").repeat(AccessKeyId.LENGTH)), "{}"),
            new EventCommand.RecordDenials(
                List.of(
                    new EventCommand.DeniedRequests(
                        tenant, Client.PERSON.text(), "issue", "inv", 2))));
    return client -> client.propose(RequestContext.ofNode(tenant), command);
  }

  static Step changeEncryptionKey(Dice dice) {
    byte[] bytes = new byte[WrappedKey.BYTES];
    Arrays.fill(bytes, (byte) dice.below(3));
    Command command = new EncryptionCommand.ChangeKey(dice.pick(0, 0, 1), WrappedKey.of(bytes));
    return client -> client.propose(client.context(TenantId.DEFAULT), command);
  }

  /** Trusts an issuer of tokens, and then perhaps renews its keys, adds claims or deletes it. */
  static Step trustTokenIssuer(Dice dice) {
    TenantId tenant = dice.tenant();
    TokenIssuer issuer =
        new TokenIssuer(
            "https://login.invalid",
            "ids",
            List.of("ES256"),
            List.of(),
            "https://login.invalid/keys",
            new Grants(List.of(new Grant(Role.ISSUER))),
            RequiredClaims.NONE);
    boolean renews = dice.percent(50);
    boolean deletes = dice.percent(50);
    return client -> {
      client.propose(
          client.context(tenant),
          new TokenCommand.PutTokenIssuer(LOGIN, issuer, List.of("{}"), false, false));
      if (renews) {
        client.cluster().pass(TokenIssuerRecord.KEYS_PAUSE_MILLIS);
        client.propose(new TokenCommand.RenewTokenIssuerKeys(LOGIN, 1, List.of("{ }")));
      }
      if (renews == deletes) {
        RequiredClaims claims = new RequiredClaims(new TreeMap<>(Map.of("groups", List.of("ids"))));
        client.propose(
            client.context(tenant),
            new TokenCommand.PutTokenIssuer(
                LOGIN, issuer.withClaims(claims), List.of("{}"), false, false));
      }
      if (deletes) {
        client.propose(client.context(tenant), new TokenCommand.DeleteTokenIssuer(LOGIN));
      }
    };
  }

  /** An issuer node takes a lease and renews it, and then leaves or lets it expire. */
  static Step visitOfIssuerNode(Dice dice) {
    String process = "issuer" + dice.below(3);
    boolean leaves = dice.percent(50);
    return client -> {
      client.note("an issuer node registers" + (leaves ? " and leaves" : ""));
      Cluster cluster = client.cluster();
      Proposer proposer =
          new Proposer(
              cluster.log(),
              new NodeName("i1"),
              cluster.clock,
              cluster.clock::nanos,
              NodeLimits.DEFAULT,
              cluster.log(),
              1,
              BatchTimer.IMMEDIATE);
      Function<Command, Proposal> propose =
          command -> proposer.propose(command, RequestContext.ofNode()).join();
      if (propose.apply(new IssuerCommand.Register(process, "i1.invalid:8080", "", "1"))
          instanceof Proposal.Decided(_, IssuerOutcome.Leased(IncarnationNumber number), _)) {
        proposer.register(number);
        var _ = propose.apply(new IssuerCommand.Renew());
        if (leaves) {
          var _ = propose.apply(new IssuerCommand.Leave());
        }
      }
    };
  }
}
