package io.tidemark.core.access;

import io.tidemark.access.Permission;
import io.tidemark.access.Principal;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what {@code config-reader} and {@code config-writer} may do in the log, where tenants and
 * token issuers otherwise need a root key. The roles count in every tenant, and external tokens can
 * have them.
 */
public final class ConfigRoles {

  private ConfigRoles() {}

  /** Returns whether the caller may create tenants and change their quotas. */
  public static boolean mayPutTenant(Transition transition, Envelope envelope) {
    return isPlanning(transition, envelope) || has(transition, envelope, Permission.CONFIG_WRITE);
  }

  /** Returns whether the command is only tried, by a caller that may try changes to definitions. */
  static boolean isPlanning(Transition transition, Envelope envelope) {
    return transition.isTrial() && has(transition, envelope, Permission.CONFIG_READ);
  }

  private static boolean has(Transition transition, Envelope envelope, Permission permission) {
    Principal principal =
        new Principal(PersonRecord.resolve(transition.view(), envelope.principal()));
    ApiKeyRecord key =
        principal.key().map(transition.view().table(ApiKeyRecord.TABLE)::get).orElse(null);
    return key == null
        ? tokenMayHave(transition, principal, permission)
        : key.isLive(transition.replicatedTimeMillis())
            && key.terms().grants().allow(permission, null);
  }

  /**
   * Only the node has seen the token's claims, and its principal names just one of the entries that
   * apply. So this checks that an entry of the same provider still grants the subject that much.
   */
  private static boolean tokenMayHave(
      Transition transition, Principal principal, Permission permission) {
    List<TokenIssuerRecord> entries = new ArrayList<>();
    transition.view().table(TokenIssuerRecord.TABLE).scanAll((_, entry) -> entries.add(entry));
    entries.removeIf(entry -> !entry.tenant().equals(TenantId.DEFAULT));
    for (TokenIssuerRecord named : entries) {
      String prefix = Principal.ofToken(named.name().value(), "").text();
      if (principal.text().startsWith(prefix)) {
        String subject = principal.text().substring(prefix.length());
        return entries.stream()
            .map(TokenIssuerRecord::trusted)
            .anyMatch(trusted ->
                trusted.issuer().equals(named.trusted().issuer())
                    && trusted.allowsSubject(subject)
                    && trusted.grants().allow(permission, null));
      }
    }
    return false;
  }
}
