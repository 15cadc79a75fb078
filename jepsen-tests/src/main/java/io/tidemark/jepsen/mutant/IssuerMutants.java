package io.tidemark.jepsen.mutant;

import io.tidemark.jepsen.mutant.Mutant.Edit;
import java.util.List;

/** Broken builds of issuer nodes. One voter is enough to serve them. */
final class IssuerMutants {
  private static final String NODE = "node/src/main/java/io/tidemark/node/";

  private IssuerMutants() {}

  static List<Mutant> all() {
    return List.of(
        of(
            "holdings-kept-over-a-gap",
            "gap-issuer",
            new Edit(NODE + "issuer/CachedState.java", "notified.allNamespacesChanged();", "")),
        of(
            "in-force-on-omits-issuers",
            "isolate-issuer",
            new Edit(
                NODE + "member/RaftMember.java",
                "() -> stateMachine.read(IssuerRecord::live)",
                "java.util.TreeMap::new")));
  }

  private static Mutant of(String name, String fault, Edit edit) {
    return new Mutant(name, "changes", List.of(fault), "revoked", false, 1, List.of(edit));
  }
}
