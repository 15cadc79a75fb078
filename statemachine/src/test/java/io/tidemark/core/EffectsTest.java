package io.tidemark.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Effects;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.compensation.CompensationCommand;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.FieldChange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.SkipCause;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What commands report besides their outcomes: changed fields, and skipped values. */
final class EffectsTest {

  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceRule RULE = NamespaceRule.of(SequenceRule.DEFAULT);
  private static final AccessKeyId ROOT = new AccessKeyId("1000000000000000");
  private static final TenantId ACME = new TenantId("acme");
  private static final TenantId BETA = new TenantId("beta");
  private static final long DAY_MILLIS = 86_400_000;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private TenantId tenant = TenantId.DEFAULT;

  EffectsTest() {
    cluster.changeFeatureLevel(FeatureLevel.LATEST);
    Command reset = new AccessCommand.ResetRootKey(ROOT, SecretHash.of("s"));
    cluster.apply(n1.envelope(cluster.nextNonce(), reset).by(Principal.ofDisk("n1").toString()));
  }

  private Effects apply(Command command) {
    Reply reply =
        cluster.apply(
            new Envelope(
                n1.node(),
                n1.incarnation(),
                cluster.nowMillis(),
                cluster.nextNonce(),
                tenant,
                Principal.of(ROOT).toString(),
                "",
                command.featureLevel(),
                command));
    assertFalse(reply.outcome() instanceof Outcome.Rejected, reply::toString);
    return reply.effects();
  }

  private List<EventRecord> events() {
    List<EventRecord> events = new ArrayList<>();
    return cluster.store.read(view -> {
      view.table(EventRecord.TABLE).scanAll((_, event) -> events.add(event));
      return events;
    });
  }

  /** Returns the changes in the command's event. Repeating the command must report nothing. */
  private String changesOf(Command command) {
    apply(command);
    List<EventRecord> events = events();
    cluster.passMillis(1_000);
    assertEquals(Effects.NONE, apply(command));
    assertEquals(events, events());
    String line = events.getLast().line();
    return line.substring(line.indexOf("\"changes\":[") + 11, line.length() - 2).replace("\"", "");
  }

  private static Command put(NamespaceRule rule) {
    return TestCommands.putNamespace(ORDERS, rule, Precondition.none());
  }

  private static Command putTenant(TenantId name, long idsPerDay) {
    return new AccessCommand.PutTenant(
        name, new TenantLimits(0, idsPerDay, 0), TenantLimits.Kept.NONE, Precondition.none());
  }

  private static Command trust(String audience, String subject, String keysFrom) {
    Grants grants = new Grants(List.of(new Grant(Role.READER)));
    var issuer =
        new TokenIssuer(
            "i",
            audience,
            List.of("ES256"),
            List.of(subject),
            keysFrom,
            grants,
            RequiredClaims.NONE);
    return new TokenCommand.PutTokenIssuer(
        new TokenIssuerName("corp"), issuer, List.of("k"), false, false);
  }

  @Test
  void aChangeOfANamespaceHasTheValuesOfItsFieldsButNotItsText() {
    assertEquals(Effects.NONE, apply(put(RULE.withRetention(3_653 * DAY_MILLIS))));
    assertEquals(
        "{field:retention,from:3653d,to:1d}", changesOf(put(RULE.withRetention(DAY_MILLIS))));
    assertEquals(
        "{field:retention,from:1d},{field:description}",
        changesOf(put(RULE.withDescription("ask Ann"))));
  }

  @Test
  void anEarlierLevelKeepsItsEventsButReportsTheChange() {
    cluster.changeFeatureLevel(FeatureLevel.DESCRIBED_CHANGES - 1);
    apply(put(RULE));
    assertEquals(
        List.of(new FieldChange("retention", null, "90m")),
        apply(put(RULE.withRetention(5_400_000))).changes());
    assertTrue(events().getLast().line().endsWith("\"generation\":\"2\"}"));
  }

  @Test
  void aTenantsQuotasNeverReachTheEventsOfAnother() {
    apply(putTenant(ACME, 5));
    apply(putTenant(BETA, 0));
    tenant = BETA;
    assertEquals("{field:ids_per_day,from:5,to:9}", changesOf(putTenant(ACME, 9)));
    assertEquals(TenantId.DEFAULT, events().getLast().tenant());
  }

  @Test
  void aChangeOfATokenIssuerShowsNeitherPeopleNorCredentials() {
    apply(trust("a", "ann", "https://id.example/keys"));
    assertEquals(
        "{field:audience,from:a,to:b},{field:subjects},{field:jwks_uri}",
        changesOf(trust("b", "bob", "https://me:secret@id.example/k?token=secret")));
  }

  @Test
  void aTokenIssuerThatMovesDoesNotShowItsFormerTenant() {
    apply(putTenant(ACME, 0));
    apply(trust("a", "ann", ""));
    tenant = ACME;
    assertEquals("{field:tenant},{field:audience}", changesOf(trust("b", "ann", "")));
  }

  @Test
  void aChangeOfADestinationNamesItsSecretWithoutShowingIt() {
    WebhookSecret first = WebhookSecret.of(new byte[24]);
    apply(new CompensationCommand.PutDestination(ORDERS, "https://a.example/", first, false));
    WebhookSecret second = WebhookSecret.of(new byte[32]);
    assertEquals(
        "{field:url},{field:secret}",
        changesOf(
            new CompensationCommand.PutDestination(ORDERS, "https://b.example/", second, true)));
  }

  @Test
  void theClustersSettingsHaveTheirFormerValues() {
    apply(new LimitCommand.SetLimits(5, 6, 7));
    assertEquals(
        "{field:transactions,from:6,to:8}", changesOf(new LimitCommand.SetLimits(5, 8, 7)));
    assertEquals(
        "{field:mode,from:off,to:enforce}",
        changesOf(new AccessCommand.SetAccessMode(AccessMode.ENFORCE)));
    assertEquals(
        "{field:step_limit_millis,from:0,to:86400000}",
        changesOf(new TimeCommand.SetStepLimit(DAY_MILLIS)));
    apply(new ArchiveCommand.Enable("a"));
    assertEquals(
        "{field:mode,from:async,to:sync}",
        changesOf(new ArchiveCommand.SetMode(ArchiveMode.SYNC, false)));
  }

  @Test
  void aLongValueIsCut() {
    apply(trust("a", "ann", ""));
    Grant many = new Grant(Role.READER, Collections.nCopies(32, new NamePattern("n".repeat(60))));
    var issuer =
        new TokenIssuer(
            "i",
            "a",
            List.of("ES256"),
            List.of("ann"),
            "",
            new Grants(List.of(many)),
            RequiredClaims.NONE);
    Command put =
        new TokenCommand.PutTokenIssuer(
            new TokenIssuerName("corp"), issuer, List.of("k"), false, false);
    assertEquals(503, apply(put).changes().getFirst().to().length());
  }

  @Test
  void aRaiseSkipsItsValuesAndAFailoverAtMostTheLastRangeOnce() {
    apply(
        put(
            NamespaceRule.of(
                SequenceRule.plain(
                    SequenceMode.MONOTONIC,
                    10,
                    10,
                    1_000_000,
                    new SequenceRule.RangeSize(1, 500)))));
    assertEquals(
        List.of(new Effects.Skip(SkipCause.RAISE, 9)),
        apply(TestCommands.raiseHighWaterMark(ORDERS, PeriodLabel.NONE, 100)).skips());
    assertEquals(
        Effects.NONE, apply(TestCommands.increment(ORDERS, 1, 30, LineCommand.Route.LEADER)));
    assertEquals(
        Effects.NONE, apply(TestCommands.increment(ORDERS, 1, 40, LineCommand.Route.LEADER)));

    cluster.elect();

    Command increment = TestCommands.increment(ORDERS, 1, 1, LineCommand.Route.DIRECT);
    assertEquals(List.of(new Effects.Skip(SkipCause.FAILOVER, 40)), apply(increment).skips());
    assertEquals(Effects.NONE, apply(increment));
  }
}
