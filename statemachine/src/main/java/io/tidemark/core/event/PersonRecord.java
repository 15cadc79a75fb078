package io.tidemark.core.event;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.FeatureLevel;
import java.util.regex.Pattern;

/**
 * Whom an outside issuer vouches for. Everything else that is stored calls them by a name that
 * tells nothing, for ever; this record can be erased.
 *
 * @param principal as the log tells it
 */
public record PersonRecord(String principal) {

  /** Where these records are stored, by the names that events use. */
  public static final TableId<String, PersonRecord> TABLE =
      new TableId<>("persons", 43, FeatureLevel.ACCESS, 1_000_000);

  private static final String OUTSIDER = "token:";
  private static final String NAME = "person:";
  private static final int NAME_DIGITS = 24;
  private static final Pattern GRAMMAR =
      Pattern.compile("%s[0-9a-f]{%d}".formatted(NAME, NAME_DIGITS));

  /** Whether anybody can be known by the text. */
  public static boolean isName(String text) {
    return GRAMMAR.matcher(text).matches();
  }

  /** By which name to store who asked; who it is is kept apart, if there is room for it. */
  public static String nameOf(Transition transition, String principal) {
    if (!principal.startsWith(OUTSIDER) || transition.featureLevel() < TABLE.featureLevel()) {
      return principal;
    }
    String name = nameOf(transition.cluster(), principal);
    if (transition.view().table(TABLE).get(name) == null && !transition.isNearlyFull(TABLE)) {
      transition.put(TABLE, name, new PersonRecord(principal));
    }
    return name;
  }

  /** Who somebody is by the name that is stored of them; the name itself if it was erased. */
  public static String shown(View view, String name) {
    PersonRecord person = isName(name) ? view.table(TABLE).get(name) : null;
    return person == null ? name : person.principal();
  }

  /** The name that is stored of them; without the cluster's secret nobody can guess whose it is. */
  public static String nameOf(ClusterRecord cluster, String principal) {
    ClusterSecret secret = cluster.secret();
    String salt = secret == null ? cluster.clusterId() : secret.hex();
    return NAME + EventChain.hash(salt + principal).substring(0, NAME_DIGITS);
  }
}
