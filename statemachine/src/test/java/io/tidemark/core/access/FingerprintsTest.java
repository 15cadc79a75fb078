package io.tidemark.core.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FingerprintsTest {

  private static final TenantId ACME = new TenantId("acme");
  private static final TenantRecord TENANT =
      new TenantRecord(ACME, new TenantLimits(1, 2, 3), 0, 1_000, 0, 0);
  private static final Grant READER = new Grant(Role.READER);
  private static final String URL = "https://id.example/keys";
  private static final RequiredClaims CLAIMS =
      new RequiredClaims(new TreeMap<>(Map.of("groups", List.of("ids"))));

  private static TokenIssuer trusted(String audience, String keysFrom, Grant grant) {
    Grants grants = new Grants(List.of(grant));
    return new TokenIssuer(
        "i", audience, List.of("ES256"), List.of("ann"), keysFrom, grants, CLAIMS);
  }

  private static long of(TenantId tenant, TokenIssuer trusted, String key) {
    return Fingerprints.of(
        new TokenIssuerRecord(
            new TokenIssuerName("corp"), tenant, trusted, List.of(key), 5, 1, true));
  }

  /** Another value would change how logged commands replay. */
  @Test
  void fingerprintsNeverChange() {
    assertEquals(28892148252400465L, Fingerprints.of(TENANT));
    assertEquals(39648350044818581L, of(ACME, trusted("a", "", READER), "k"));
  }

  @Test
  void aTenantsFingerprintFollowsItsSettingsButNotItsUsage() {
    long before = Fingerprints.of(TENANT);
    assertEquals(before, Fingerprints.of(TENANT.withKeys(3).withTaken(7, 100)));
    for (TenantRecord changed :
        List.of(
            TENANT.limited(new TenantLimits(9, 2, 3)),
            TENANT.limited(new TenantLimits(1, 9, 3)),
            TENANT.limited(new TenantLimits(1, 2, 9)),
            TENANT.withSuspended(true),
            new TenantRecord(ACME, TENANT.limits(), 0, 2_000, 0, 0))) {
      assertNotEquals(before, Fingerprints.of(changed), changed::toString);
    }
  }

  @Test
  void aTokenIssuersFingerprintFollowsItsSettingsButNotFetchedKeys() {
    TokenIssuer fetching = trusted("a", URL, READER);
    assertEquals(of(ACME, fetching, "k"), of(ACME, fetching, "renewed"));

    TokenIssuer base = trusted("a", "", READER);
    Stream<TokenIssuer> variants =
        Stream.of(
            base,
            fetching,
            trusted("b", "", READER),
            trusted("a", "", new Grant(Role.ISSUER)),
            trusted("a", "", new Grant(Role.READER, List.of(new NamePattern("orders")))),
            base.withSubjects(List.of()),
            base.withClaims(RequiredClaims.NONE));
    List<Long> all =
        Stream.concat(
                variants.map(variant -> of(ACME, variant, "k")),
                Stream.of(of(ACME, base, "other"), of(TenantId.DEFAULT, base, "k")))
            .toList();
    assertEquals(all, all.stream().distinct().toList());
  }
}
