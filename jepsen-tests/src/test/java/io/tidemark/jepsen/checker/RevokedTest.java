package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class RevokedTest {

  private static HistoryBuilder usedAfter(long seconds, String node, String keyOfUse) {
    String use = "{'key':'%s'}".formatted(keyOfUse);
    return history()
        .invoke(0, node, "use-key", "{'key':'k1'}")
        .ok(0, node, "use-key", "{'key':'k1'}")
        .invoke(1, "n1", "revoke-key", "{'key':'k1'}")
        .ok(1, "n1", "revoke-key", "{'key':'k1','in_force_on':['n1','n2']}")
        .invoke(0, "n1", "use-key", "{'key':'k1'}")
        .fail(0, "n1", "use-key", "{'key':'k1'}")
        .passes(seconds)
        .invoke(0, node, "use-key", use)
        .ok(0, node, "use-key", use);
  }

  @Test
  void aKeyThatIsAcceptedAfterRevocationIsDetected() {
    expect(Validity.INVALID, new Revoked(), usedAfter(0, "n2", "k1"));
    expect(Validity.VALID, new Revoked(), usedAfter(0, "n2", "k2"));
    expect(Validity.VALID, new Revoked(), usedAfter(59, "n3", "k1"));
    expect(Validity.INVALID, new Revoked(), usedAfter(61, "n3", "k1"));
    expect(Validity.UNKNOWN, new Revoked(), history());
  }

  private static HistoryBuilder deleted(
      String namespace, String inForce, String holding, HistoryBuilder history) {
    return history
        .invoke(1, "n1", "delete-namespace", "{'namespace':'%s'}".formatted(namespace))
        .ok(
            1,
            "n1",
            "delete-namespace",
            "{'namespace':'%s','in_force_on':[%s],'still_holding':[%s]}"
                .formatted(namespace, inForce, holding));
  }

  private static HistoryBuilder usedOnIssuer(HistoryBuilder history) {
    String use = "{'namespace':'a'}";
    return history
        .invoke(0, "n1", "use-namespace", use)
        .fail(0, "n1", "use-namespace", use)
        .invoke(0, "i1", "use-namespace", use)
        .ok(0, "i1", "use-namespace", use);
  }

  @Test
  void onlyANodeThatIsListedAsHoldingMayUseADeletedNamespace() {
    expect(Validity.VALID, new Revoked(), usedOnIssuer(deleted("a", "'n1'", "'i1'", history())));
    expect(Validity.INVALID, new Revoked(), usedOnIssuer(deleted("a", "'n1'", "", history())));
  }

  @Test
  void aNodeThatConfirmsAChangeHasAlsoAppliedTheEarlierOnes() {
    HistoryBuilder missed = deleted("a", "'n1'", "'i1'", history());
    expect(Validity.INVALID, new Revoked(), usedOnIssuer(deleted("b", "'i1','n1'", "", missed)));
  }
}
