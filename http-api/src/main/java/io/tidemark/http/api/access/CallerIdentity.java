package io.tidemark.http.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who the caller is, and what it may do.
 *
 * @param principal {@code key:ID} for a key and its tokens, {@code token:ISSUER:SUBJECT} for an
 *     external token; null without a credential
 * @param name the description of the key, if it has one
 * @param tenant the tenant that the request acts in: that of the credential, {@code default}
 *     without one, or the one that the query names
 * @param access the cluster's access mode
 * @param root whether the credential has the root role, which IDs of other tenants and changes to
 *     destinations need in every access mode
 * @param permissions what the caller may do; in tenant {@code default}, everything unless access is
 *     enforced. Once a root key exists, {@code root}, {@code backup}, {@code cluster_audit}, {@code
 *     config_read} and {@code config_write} must be granted
 */
public record CallerIdentity(
    @Nullable String principal,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String name,
    String tenant,
    @Schema(oneOf = AccessMode.class) String access,
    boolean root,
    List<HeldPermission> permissions) {

  /**
   * A permission that the caller has.
   *
   * @param permission the permission
   * @param namespaces patterns within the tenant: an exact name, or a prefix and {@code *}, which
   *     matches any suffix, even an empty one. Only issue, read, create and manage can have
   *     patterns other than {@code *}
   */
  public record HeldPermission(
      @Schema(oneOf = Permission.class) String permission, List<String> namespaces) {}

  /** Converts an authenticated caller. */
  public static CallerIdentity of(Caller caller, @Nullable String name, Admission admission) {
    Caller confidential = admission.forConfidential(caller);
    return new CallerIdentity(
        caller.isAnonymous() ? null : caller.principal().text(),
        name,
        caller.tenant().value(),
        admission.mode().word(),
        caller.grants().isRoot(),
        Stream.of(Permission.values())
            .filter(each -> each != Permission.KEYS || !caller.temporary())
            .map(each ->
                new HeldPermission(
                    each.word(), patterns(each.isConfidential() ? confidential : caller, each)))
            .filter(held -> !held.namespaces().isEmpty())
            .toList());
  }

  /** Returns the patterns on which a permission is granted, without those that others cover. */
  private static List<String> patterns(Caller caller, Permission permission) {
    Grants grants = caller.open() ? Grants.ROOT : caller.grants();
    List<NamePattern> all =
        grants.list().stream()
            .filter(grant -> grant.allows(permission, null))
            .flatMap(grant -> grant.namespaces().stream())
            .distinct()
            .sorted()
            .toList();
    return all.stream()
        .filter(each -> all.stream().noneMatch(other -> !other.equals(each) && other.covers(each)))
        .map(NamePattern::text)
        .toList();
  }
}
