package io.tidemark.core.access;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.RequestHash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hashes of the settings of tenants, keys and token issuers, which stand in for the generation of a
 * {@link Precondition}.
 *
 * <ol>
 *   <li>What the cluster changes by itself, such as usage and fetched keys, is left out.
 *   <li>A fingerprint is positive, and has at most 17 digits.
 *   <li>Logged commands contain fingerprints, so that of given settings never changes.
 * </ol>
 */
public final class Fingerprints {

  /** The fingerprint of what does not exist. */
  public static final long ABSENT = 0;

  private Fingerprints() {}

  public static long of(@Nullable TenantRecord tenant) {
    if (tenant == null) {
      return ABSENT;
    }
    TenantLimits limits = tenant.limits();
    return hash(
        List.of(
            Long.toString(tenant.createdMillis()),
            Boolean.toString(tenant.suspended()),
            Long.toString(limits.idsPerSecond()),
            Long.toString(limits.idsPerDay()),
            Long.toString(limits.namespaces())));
  }

  /** Leaves out the secrets, so a rotation fails no condition. */
  public static long ofKey(ApiKeyRecord key) {
    ApiKeyRecord.Terms terms = key.terms();
    List<String> texts = new ArrayList<>();
    add(texts, terms.description(), terms.networks());
    add(
        texts,
        "limits",
        List.of(Long.toString(terms.idsPerSecond()), Long.toString(key.lifetime().endMillis())));
    add(texts, terms.grants());
    return hash(texts);
  }

  public static long of(@Nullable TokenIssuerRecord issuer) {
    if (issuer == null) {
      return ABSENT;
    }
    TokenIssuer trusted = issuer.trusted();
    List<String> texts = new ArrayList<>();
    add(texts, issuer.tenant().value(), List.of(trusted.issuer(), trusted.audience()));
    add(texts, "algorithms", trusted.algorithms());
    add(texts, "subjects", trusted.subjects());
    add(texts, trusted.keysFrom(), trusted.keysFrom().isEmpty() ? issuer.keys() : List.of());
    add(texts, trusted.grants());
    trusted.claims().accepted().forEach((name, values) -> add(texts, "claim " + name, values));
    return hash(texts);
  }

  /**
   * Returns why a precondition fails, or null if it holds.
   *
   * @param subject such as {@code tenant acme}
   */
  public static @Nullable Rejected unmet(String subject, Precondition precondition, long current) {
    boolean met =
        switch (precondition) {
          case Precondition.None _ -> true;
          case Precondition.Absent _, Precondition.AbsentSince _ -> current == ABSENT;
          case Precondition.Present _ -> current != ABSENT;
          case Precondition.AtGeneration(long expected) -> current != ABSENT && current == expected;
        };
    if (met) {
      return null;
    }
    return Rejected.of(
        RejectionReason.PRECONDITION_FAILED,
        current == ABSENT
            ? "%s does not exist".formatted(subject)
            : "%s exists, with the ETag \"%s\"".formatted(subject, current));
  }

  private static void add(List<String> texts, Grants grants) {
    for (Grant grant : grants.list()) {
      add(texts, grant.role().word(), grant.namespaces().stream().map(NamePattern::text).toList());
    }
  }

  private static void add(List<String> texts, String name, List<String> values) {
    texts.add(name);
    texts.add(Integer.toString(values.size()));
    texts.addAll(values);
  }

  private static long hash(List<String> texts) {
    return Long.parseLong(RequestHash.of(texts).hex(), 0, 14, 16) + 1;
  }
}
