package io.tidemark.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Findings.Finding;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.namespace.Risk;
import io.tidemark.node.namespace.Risk.Cause;
import io.tidemark.node.namespace.RuleFix;
import io.tidemark.node.operate.LimitService;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.operate.TenantReport;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.recovery.archive.admin.FakeArchiveControl;
import io.tidemark.node.register.compensation.FailingCalls.FailingCall;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.IdQuota;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.DeserializationFeature;

final class DiagnosisTest {

  private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
  private static final String UP = "'state':'up'";
  private static final String DOWN = "'state':'down'";

  static Diagnosis of(String access, String second, String third) throws IOException {
    return of(access, second, third, null);
  }

  private static Diagnosis of(
      String access, String second, String third, @Nullable Instant httpsEnd) throws IOException {
    String json =
        """
        {'self':'n1','leader':'n1','access':'%s','rows':1,'rows_max':100,'members':[
         {'name':'n1','role':'voter','state':'up'},{'name':'n2','role':'voter',%s},{'name':'n3','role':'voter',%s}]}
        """
            .formatted(access, second, third);
    return new Diagnosis(cluster(json.replace("'", "\"")), httpsEnd, NOW);
  }

  private static Cluster cluster(String json) throws IOException {
    return ApiJson.MAPPER
        .readerFor(Cluster.class)
        .without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .readValue(json);
  }

  private static List<Finding> bad(Diagnosis diagnosis) {
    List<Finding> bad =
        diagnosis.findings().findings().stream()
            .filter(each -> !each.severity().equals("ok"))
            .toList();
    bad.forEach(each -> assertNotNull(each.advice(), each::toString));
    return bad;
  }

  private static List<String> summary(Diagnosis diagnosis) {
    return bad(diagnosis).stream()
        .map(each -> "%s %s %s".formatted(each.severity(), each.check(), each.node()))
        .toList();
  }

  static StateReport state(long documents, long deadLetters, Risk... risks) {
    return new StateReport(
        new LimitService.Status(
            new HistoryLimits(100_000_000, 100_000_000, 100_000_000),
            documents,
            0,
            0,
            List.of(),
            true),
        false,
        false,
        deadLetters,
        List.of(),
        List.of(risks),
        TenantReport.EMPTY);
  }

  static Risk risk(String tenant, String name, Cause cause) {
    return new Risk(
        new NamespaceKey(new TenantId(tenant), new NamespaceName(name)),
        cause,
        Optional.empty(),
        Optional.of(new RuleFix("raise max", List.of("max=NEW_MAX"))));
  }

  @Test
  void aNodeThatHasMissedTheElectionRaisesOnlyAWarning() throws IOException {
    String json =
        """
        {"self":"n1","members":[{"name":"n1","role":"voter","state":"up"},
         {"name":"n2","role":"voter","state":"up","leader":"n2","raft_role":"leader"},
         {"name":"n3","role":"voter","state":"up","leader":"n2"}]}
        """;
    Cluster cluster = cluster(json);
    assertEquals(List.of("warning quorum n1"), summary(new Diagnosis(cluster, null, NOW)));
  }

  @Test
  void withoutALeaderTheMissingVotesAreNamed() throws IOException {
    String json =
        """
        {"self":"n1","members":[{"name":"n1","role":"voter","state":"up","raft_role":"candidate"},
         {"name":"n2","role":"voter","state":"down"},{"name":"n3","role":"voter","state":"up"}]}
        """;

    Finding quorum = bad(new Diagnosis(cluster(json), null, NOW)).getFirst();

    assertEquals(
        "2 of 3 voters respond, but n1 knows no leader. Missing votes: n2, n3", quorum.message());
  }

  @Test
  void aHealthyClusterPassesEveryCheck() throws IOException {
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkState(state(0, 0), Caller.ANYONE);

    assertEquals(List.of(), summary(diagnosis));
    assertEquals(
        "quorum members lag clock disk history certificates zones access limits namespaces"
            + " compensations",
        diagnosis.findings().findings().stream()
            .map(Finding::check)
            .collect(Collectors.joining(" ")));
  }

  @Test
  void aMemberWithoutARecordOfItsClusterIsAWarning() throws IOException {
    assertEquals(
        List.of("warning peers n2"),
        summary(of("enforce", UP + ",'record_fault':'it has no home directory'", UP)));
  }

  @Test
  void aMemberThatWouldFormAClusterAloneIsAWarning() throws IOException {
    assertEquals(
        List.of("warning peers n2"),
        summary(of("enforce", UP + ",'forms_alone':true", UP + ",'forms_alone':false")));
  }

  @ParameterizedTest
  @CsvSource({
    "OFF, true, 0,, warning",
    "ASYNC, false, 0, missing, critical",
    "ASYNC, true, 5000,, ok",
    "ASYNC, false, 0,, warning",
    "ASYNC, true, 0, denied, warning",
    "ASYNC, true, 31000,, warning",
    "ASYNC, true, 301000,, critical",
    "SYNC, true, 20,, ok",
    "SYNC, true, 3000,, critical"
  })
  void theArchiveIsJudgedByItsModeBaseAndLag(
      ArchiveMode mode, boolean hasBase, long lagMillis, @Nullable String error, String severity)
      throws IOException {
    FakeArchiveControl writer = new FakeArchiveControl();
    writer.hasBase = hasBase;
    writer.lagMillis = lagMillis;
    writer.error = error;
    writer.baseMillis = NOW.toEpochMilli();
    assertEquals(severity, archiveSeverities(mode, writer, true));
  }

  @Test
  void anArchiveThatBlocksRequestsCanAlsoBeUnrestorable() throws IOException {
    FakeArchiveControl writer = new FakeArchiveControl();
    writer.baseMillis = NOW.toEpochMilli();
    writer.lagMillis = 60_000;
    assertEquals("critical", archiveSeverities(ArchiveMode.SYNC, writer, true));

    writer.hasBase = false;
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkArchive(
        new ArchiveService.Status(ArchiveMode.SYNC, null, true, false, 0, writer.status()), true);

    assertEquals(List.of("critical archive null", "warning archive null"), summary(diagnosis));
    assertEquals("The archive is not known to be restorable", bad(diagnosis).getLast().message());
  }

  @Test
  void anOldBaseAndRepairedDamageAreWarningsButHavingNoArchiveIsNot() throws IOException {
    FakeArchiveControl writer = new FakeArchiveControl();
    assertEquals("", archiveSeverities(ArchiveMode.OFF, writer, false));
    assertEquals("warning", archiveSeverities(ArchiveMode.SYNC, writer, true));
    writer.baseMillis = NOW.toEpochMilli();
    writer.damage = "a base is missing";
    assertEquals("warning", archiveSeverities(ArchiveMode.SYNC, writer, true));
  }

  @Test
  void aVoterThatCannotWriteTheArchiveIsNamed() throws IOException {
    FakeArchiveControl writer = new FakeArchiveControl();
    writer.baseMillis = NOW.toEpochMilli();
    Diagnosis diagnosis =
        of("enforce", UP + ",'archive_fault':'denied'", UP + ",'archive_untested':true");
    diagnosis.checkArchive(
        new ArchiveService.Status(ArchiveMode.SYNC, null, true, false, 0, writer.status()), true);
    assertEquals(List.of("warning archive n2"), summary(diagnosis));
  }

  @ParameterizedTest
  @CsvSource({
    "denied, denied, because no voter that serves can write the archive",
    "denied, , until a healthy voter that serves can take over"
  })
  void aDrainedLeaderSaysWhyItLeads(String second, @Nullable String third, String why)
      throws IOException {
    String json =
        """
        {'self':'n1','leader':'n1','members':[{'name':'n1','role':'voter','state':'up','draining':true},
         {'name':'n2','role':'voter','state':'up','archive_fault':'%s'},
         {'name':'n3','role':'voter','state':'up','archive_fault':%s}]}
        """
            .formatted(second, third == null ? "null" : "'" + third + "'");
    Diagnosis diagnosis = new Diagnosis(cluster(json.replace("'", "\"")), null, NOW);
    assertEquals(
        List.of("n1 is drained and issues no IDs, but leads " + why),
        bad(diagnosis).stream().map(Finding::message).toList());
  }

  private static String archiveSeverities(
      ArchiveMode mode, FakeArchiveControl writer, boolean configured) throws IOException {
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkArchive(
        new ArchiveService.Status(mode, null, true, false, 0, writer.status()), configured);
    return diagnosis.findings().findings().stream()
        .filter(each -> each.check().equals("archive"))
        .map(Finding::severity)
        .collect(Collectors.joining());
  }

  @Test
  void aSingleNodeMayNameOnlyItself() throws IOException {
    String json =
        """
        {"self":"n1","leader":"n1","members":[
         {"name":"n1","role":"voter","state":"up","draining":false,"forms_alone":true}]}
        """;
    Cluster single = cluster(json);
    assertEquals(List.of(), summary(new Diagnosis(single, null, NOW)));
  }

  @Test
  void twoVotersAreAWarningEvenWithAListener() throws IOException {
    String json =
        """
        {"self":"n1","leader":"n1","members":[{"name":"n1","role":"voter","state":"up"},
         {"name":"n2","role":"listener","state":"up"},{"name":"n3","role":"voter","state":"up"}]}
        """;
    assertEquals(List.of("warning quorum null"), summary(new Diagnosis(cluster(json), null, NOW)));
  }

  @Test
  void aMemberThatIsDownIsAWarningUntilTheQuorumIsLost() throws IOException {
    assertEquals(List.of("warning members n3"), summary(of("enforce", UP, DOWN)));
    assertEquals(
        List.of("critical quorum null", "warning members n2", "warning members n3"),
        summary(of("enforce", DOWN, DOWN)));
  }

  @Test
  void eachProblemOfAMemberIsAFindingAndTheWorstComeFirst() throws IOException {
    Diagnosis diagnosis =
        of(
            "off",
            UP
                + ",'lag':1001,'clock_offset_millis':-10001,'peer_certificate_ends':'2026-06-20T00:00:00Z'",
            UP
                + ",'draining':true,'disk_usable_bytes':5,'disk_total_bytes':100,'history_differs_from':['n1']");

    assertEquals(
        List.of(
            "critical clock n2",
            "critical disk n3",
            "critical history n3",
            "warning members n3",
            "warning lag n2",
            "warning certificates n2",
            "warning access null"),
        summary(diagnosis));
  }

  @Test
  void limitsAndDeadLettersAreFindings() throws IOException {
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkState(state(95_000_000, 2), Caller.ANYONE);

    assertEquals(List.of("critical limits null", "warning compensations null"), summary(diagnosis));
  }

  @Test
  void onlyNamespacesThatTheCallerMayReadAreNamed() throws IOException {
    Grants grants = new Grants(List.of(new Grant(Role.READER, List.of(new NamePattern("orders")))));
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkState(
        state(
            0,
            0,
            risk("default", "orders", Cause.HELD),
            risk("acme", "orders", Cause.HELD),
            risk("default", "secret", Cause.FEW_VALUES)),
        new Caller(
            new Principal("key:a"), TenantId.DEFAULT, grants, false, "", "", IdQuota.UNLIMITED));

    assertEquals(
        List.of(
            "Namespace orders is on hold after a restore",
            "1 more namespace is on hold after a restore",
            "1 namespace is running out of values"),
        bad(diagnosis).stream().map(Finding::message).toList());
  }

  @Test
  void theHttpsCertificateIsAFindingFromTwoWeeksBeforeItExpires() throws IOException {
    assertEquals(List.of(), summary(of("enforce", UP, UP, NOW.plus(Duration.ofDays(15)))));
    assertEquals(
        List.of("warning certificates n1"),
        summary(of("enforce", UP, UP, NOW.plus(Duration.ofDays(13)))));
    assertEquals(
        List.of("critical certificates n1"), summary(of("enforce", UP, UP, NOW.minusSeconds(1))));
  }

  @Test
  void adviceThatNeedsAQuorumWaitsForOne() throws IOException {
    assertEquals(
        "tidemark member replace n3 NEW_NAME NEW_RAFT_ADDRESS",
        bad(of("enforce", UP, DOWN)).getFirst().command());

    List<Finding> without = bad(of("enforce", DOWN, DOWN + ",'awaits_rejoin':true"));
    assertFalse(without.toString().contains("member replace"), without::toString);
    assertEquals(
        "Once there is a quorum again, run: tidemark member rejoin n3", without.getLast().advice());
  }

  @Test
  void anOperatorGetsTheNamespaceAndAWholeCommand() throws IOException {
    StateReport state = state(0, 0, risk("acme", "orders", Cause.EXHAUSTED));

    Finding found = seenBy(Role.OPERATOR, state).getFirst();

    assertEquals("acme", found.tenant());
    assertEquals("orders", found.namespace());
    assertEquals("tidemark namespace set orders --tenant acme max=NEW_MAX", found.command());
  }

  @Test
  void aMonitorSeesTheNamespaceButOnlyItsReadersSeeTheSeries() throws IOException {
    Risk whole = risk("acme", "orders", Cause.EXHAUSTED);
    StateReport state =
        state(
            0,
            0,
            new Risk(whole.namespace(), whole.cause(), whole.end(), whole.fix(), "series OSL"));

    assertEquals(
        "Namespace orders of tenant acme is out of values",
        seenBy(Role.MONITOR, state).getFirst().message());
    assertEquals(
        "Namespace orders of tenant acme is out of values in series OSL",
        seenBy(Role.ROOT, state).getFirst().message());
  }

  @Test
  void onlyThoseWhoMayReadARuleSeeItsTemplate() throws IOException {
    NamespaceKey key = new NamespaceKey(new TenantId("acme"), new NamespaceName("cards"));
    RuleFix fix = new RuleFix("widen the template", List.of("template=A's {seq:4+}"));
    StateReport state =
        state(0, 0, new Risk(key, Cause.FEW_VALUES, Optional.empty(), Optional.of(fix)));

    assertEquals(
        "tidemark namespace set cards --tenant acme 'template=A'\\''s {seq:4+}'",
        seenBy(Role.ROOT, state).getFirst().command());
    assertEquals(
        "tidemark namespace set cards --tenant acme template=NEW_TEMPLATE",
        seenBy(Role.OPERATOR, state).getFirst().command());
  }

  @Test
  void compensationsThatKeepFailingAreNamedOnlyToTheirReaders() throws IOException {
    CompensationKey key = new CompensationKey(TenantId.DEFAULT, "a".repeat(24), 1);
    FailingCall call = new FailingCall(key, "order-7", TransactionScope.NONE, 9);
    StateReport state =
        new StateReport(
            state(0, 0).limits(),
            false,
            false,
            0,
            Collections.nCopies(4, call),
            List.of(),
            TenantReport.EMPTY);

    List<Finding> found = seenBy(Role.ROOT, state);

    assertEquals("order-7", found.getFirst().transaction());
    assertEquals("tidemark saga show " + key.id(), found.getFirst().command());
    assertEquals("1 more compensation keeps failing", found.getLast().message());
    assertEquals(
        List.of("4 compensations keep failing"),
        seenBy(Role.MONITOR, state).stream().map(Finding::message).toList());
  }

  @Test
  void theMonitorOfOneTenantSeesOnlyItsNamespaces() throws IOException {
    StateReport state =
        state(
            0, 0, risk("acme", "orders", Cause.EXHAUSTED), risk("shop", "cards", Cause.EXHAUSTED));

    assertEquals(
        List.of("cards", "null"),
        seenBy(Role.MONITOR, new TenantId("shop"), state).stream()
            .map(each -> String.valueOf(each.namespace()))
            .toList());
  }

  private static List<Finding> seenBy(Role role, StateReport state) throws IOException {
    return seenBy(role, TenantId.DEFAULT, state);
  }

  private static List<Finding> seenBy(Role role, TenantId tenant, StateReport state)
      throws IOException {
    Grants grants = new Grants(List.of(new Grant(role)));
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkState(
        state,
        new Caller(new Principal("key:a"), tenant, grants, false, "", "", IdQuota.UNLIMITED));
    return bad(diagnosis);
  }

  @Test
  void theHoldOnRefsNamesTheCommandThatEndsIt() throws IOException {
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkState(
        new StateReport(
            state(0, 0).limits(), false, true, 0, List.of(), List.of(), TenantReport.EMPTY),
        Caller.ANYONE);

    assertEquals(List.of("warning namespaces null"), summary(diagnosis));
    assertEquals("tidemark namespace resume '*/*'", bad(diagnosis).getFirst().command());
  }

  @Test
  void everyTableThatRefusesRowsWarnsBeforehand() throws IOException {
    List<LimitService.TableUse> tables =
        List.of(
            new LimitService.TableUse("tenants", 81, 100),
            new LimitService.TableUse("destinations", 91, 100),
            new LimitService.TableUse("events", 100, 100));
    var limits = new LimitService.Status(state(0, 0).limits().limits(), 0, 0, 0, tables, true);
    Diagnosis diagnosis = of("enforce", UP, UP);
    diagnosis.checkState(
        new StateReport(limits, false, false, 0, List.of(), List.of(), TenantReport.EMPTY),
        Caller.ANYONE);

    assertEquals(List.of("critical limits null", "warning limits null"), summary(diagnosis));
    assertEquals("tidemark cluster limits", diagnosis.findings().findings().getFirst().command());
  }
}
