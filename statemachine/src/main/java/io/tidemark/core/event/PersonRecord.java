package io.tidemark.core.event;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a subject from an external token issuer. All other stored data uses a permanent
 * pseudonym, so that deleting this record erases the identity.
 *
 * @param principal the principal as it appears in commands
 * @param tenant the only tenant that it has acted in, whose purge erases it; null if there are
 *     several, or they are not known
 */
public record PersonRecord(String principal, @Nullable TenantId tenant) {

  /** Where these records are stored, keyed by pseudonym. */
  public static final TableId<String, PersonRecord> TABLE =
      new TableId<>("persons", 43, FeatureLevel.EVENTS, 1_000_000);

  private static final String OUTSIDER = "token:";
  private static final String NAME = "person:";
  private static final int NAME_DIGITS = 24;
  private static final Pattern GRAMMAR =
      Pattern.compile("%s[0-9a-f]{%d}".formatted(NAME, NAME_DIGITS));

  /** Returns whether a principal is stored under a pseudonym. */
  public static boolean isPerson(String principal) {
    return principal.startsWith(OUTSIDER);
  }

  /** Returns whether the text is a well-formed pseudonym. */
  public static boolean isName(String text) {
    return GRAMMAR.matcher(text).matches();
  }

  /**
   * Returns the name to store for a caller. An external subject gets a pseudonym, and its identity
   * is recorded here if there is room.
   */
  public static String nameOf(Transition transition, TenantId tenant, String principal) {
    if (!isPerson(principal) || transition.featureLevel() < TABLE.featureLevel()) {
      return principal;
    }
    String name = nameOf(transition.cluster(), principal);
    PersonRecord known = transition.view().table(TABLE).get(name);
    if (known == null && !transition.isNearlyFull(TABLE)) {
      boolean keepsTenant = transition.featureLevel() >= FeatureLevel.TENANT_STATES;
      transition.put(TABLE, name, new PersonRecord(principal, keepsTenant ? tenant : null));
    } else if (known != null && known.tenant != null && !known.tenant.equals(tenant)) {
      transition.put(TABLE, name, new PersonRecord(principal, null));
    }
    return name;
  }

  /**
   * Resolves a stored name to its principal. Returns the name itself if the identity was erased.
   */
  public static String resolve(View view, String name) {
    PersonRecord person = isName(name) ? view.table(TABLE).get(name) : null;
    return person == null ? name : person.principal();
  }

  /** Returns a principal's pseudonym, which can't be guessed without the cluster secret. */
  public static String nameOf(ClusterRecord cluster, String principal) {
    ClusterSecret secret = cluster.secret();
    String salt = secret == null ? cluster.clusterId() : secret.hex();
    return NAME + EventChain.hash(salt + principal).substring(0, NAME_DIGITS);
  }
}
