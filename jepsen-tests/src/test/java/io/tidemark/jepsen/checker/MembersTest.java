package io.tidemark.jepsen.checker;

import static io.tidemark.jepsen.checker.HistoryBuilder.expect;
import static io.tidemark.jepsen.checker.HistoryBuilder.history;

import io.tidemark.jepsen.checker.Verdict.Validity;
import org.junit.jupiter.api.Test;

final class MembersTest {

  private static HistoryBuilder listed(HistoryBuilder to, String names) {
    return to.invoke(3, "n2", "members", "{}")
        .ok(3, "n2", "members", "{'names':[%s]}".formatted(names));
  }

  private static HistoryBuilder joinedAndListed(String names) {
    HistoryBuilder joined =
        history()
            .invoke(0, "n1", "add-member", "{'name':'n4'}")
            .ok(0, "n1", "add-member", "{'name':'n4'}");
    return listed(joined, names)
        .invoke(0, "n1", "remove-member", "{'name':'n4'}")
        .ok(0, "n1", "remove-member", "{'name':'n4'}");
  }

  @Test
  void aStaleMemberListIsDetected() {
    expect(Validity.VALID, new Members(), listed(joinedAndListed("'n1','n4'"), "'n1'"));
    expect(Validity.INVALID, new Members(), joinedAndListed("'n1'"));
    expect(Validity.INVALID, new Members(), listed(joinedAndListed("'n1','n4'"), "'n1','n4'"));
    expect(Validity.UNKNOWN, new Members(), history());
  }

  @Test
  void aMemberListMayBeStaleOnlyWhileAFaultAffectsItsNode() {
    String stale = "'n1','n4'";
    expect(Validity.VALID, new Members(), listed(removedWhileIsolating("n2"), stale));
    expect(Validity.INVALID, new Members(), listed(removedWhileIsolating("n3"), stale));
    expect(
        Validity.INVALID,
        new Members(),
        listed(removedWhileIsolating("n2").nemesis("recovered", "{}"), stale));
  }

  private static HistoryBuilder removedWhileIsolating(String node) {
    return joinedAndListed("'n1','n4'").nemesis("wounded", "{'nodes':['%s']}".formatted(node));
  }
}
