package io.tidemark.encoding;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.access.SecretHash;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessOutcome;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ApiKeyRecord.Lifetime;
import io.tidemark.core.access.ApiKeyRecord.Secrets;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.value.Precondition;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One sample of each access type. No two fields have the same value. */
final class AccessSamples {

  static final AccessKeyId KEY = new AccessKeyId("4k2j9x0s7dq1mzbe");
  static final SecretHash SECRET = new SecretHash("0123456789abcdef".repeat(4));
  static final SecretHash FORMER = new SecretHash("fedcba9876543210".repeat(4));
  static final TenantLimits LIMITS = new TenantLimits(1_000, 1_000_000, 100);

  static final Grants GRANTS =
      new Grants(
          List.of(
              new Grant(
                  Role.ISSUER, List.of(new NamePattern("orders*"), new NamePattern("invoices"))),
              new Grant(Role.READER)));

  static final ApiKeyRecord KEY_RECORD =
      new ApiKeyRecord(
          KEY,
          Samples.TENANT,
          new Terms("the shop", GRANTS, List.of("10.1.0.0/16", "2001:db8::1"), 50),
          new Secrets(SECRET, FORMER, 1_800_000_100_000L),
          new Lifetime(1_800_000_000_123L, "key:aaaaaaaaaaaaaaaa", 1_807_776_000_123L),
          1_800_003_600_000L,
          new ProposalId(-1_234_567_890_123L, Samples.INCARNATION));

  static final ApiKeyRecord UNCONFIRMED_KEY_WITH_RATES =
      new ApiKeyRecord(
          KEY,
          Samples.TENANT,
          KEY_RECORD.terms(),
          KEY_RECORD.secrets(),
          KEY_RECORD.lifetime(),
          KEY_RECORD.usedMillis(),
          KEY_RECORD.lastChange(),
          List.of(new ApiKeyRecord.Rate(new AccessKeyId("aaaaaaaaaaaaaaaa"), 500)),
          true);

  static final Command ROTATE_OWN_KEY = new AccessCommand.RotateKey(KEY, SECRET, 0, FORMER);

  static final Command UPDATE_KEY =
      new AccessCommand.UpdateKey(
          KEY,
          new KeyChange("the shop", GRANTS, List.of("10.1.0.0/16"), 50L, 86_400_000L),
          new Precondition.AtGeneration(4_711));

  static final Command KEEP_KEY =
      new AccessCommand.UpdateKey(
          KEY, new KeyChange(null, null, null, null, null), Precondition.none());

  static final Command CONFIRM_SECRET = new AccessCommand.ConfirmSecret(KEY, SECRET);

  static final TenantRecord TENANT_RECORD =
      new TenantRecord(Samples.TENANT, LIMITS, 3, 1_800_000_000_456L, 20_833, 4_711);

  static final AccessRecord ACCESS_RECORD =
      new AccessRecord(AccessMode.ENFORCE, 12, List.of(KEY, new AccessKeyId("aaaaaaaaaaaaaaaa")));

  static final SigningKeyRecord SIGNING_KEY_RECORD =
      new SigningKeyRecord(
          KEY, Samples.INCARNATION, "{\"kty\":\"EC\",\"crv\":\"P-256\"}", 1_800_172_800_789L);

  static final TokenIssuerName ISSUER = new TokenIssuerName("corp");

  static final TokenIssuer TRUSTED =
      new TokenIssuer(
          "https://id.example.com",
          "tidemark",
          List.of("RS256", "ES256"),
          List.of("repo:acme/*"),
          "https://id.example.com/keys",
          GRANTS,
          RequiredClaims.NONE);

  static final TokenIssuerRecord ISSUER_RECORD =
      new TokenIssuerRecord(
          ISSUER,
          Samples.TENANT,
          TRUSTED,
          List.of("{\"kty\":\"EC\"}", "{\"kty\":\"RSA\"}"),
          1_800_000_000_987L,
          4,
          false);

  static final TokenIssuerRecord ISSUER_WITH_CLAIMS =
      new TokenIssuerRecord(
          ISSUER,
          Samples.TENANT,
          TRUSTED.withClaims(
              new RequiredClaims(
                  new TreeMap<>(Map.of("azp", List.of("shop"), "groups", List.of("ids", "ops"))))),
          ISSUER_RECORD.keys(),
          1_800_000_000_987L,
          4,
          true);

  static final Command PUT_CLAIMS =
      new TokenCommand.PutTokenIssuer(
          ISSUER, ISSUER_WITH_CLAIMS.trusted(), ISSUER_RECORD.keys(), false, false);

  static final Command REMOVE_CLAIMS =
      new TokenCommand.PutTokenIssuer(ISSUER, TRUSTED, ISSUER_RECORD.keys(), true, false);

  static final Command KEEP_SUBJECTS =
      new TokenCommand.PutTokenIssuer(ISSUER, TRUSTED, ISSUER_RECORD.keys(), false, true);

  static final Command KEEP_LIMITS =
      new AccessCommand.PutTenant(
          Samples.TENANT, LIMITS, new TenantLimits.Kept(true, false, false), Precondition.none());

  static final List<Command> CONDITIONAL =
      List.of(
          new AccessCommand.PutTenant(
              Samples.TENANT, LIMITS, TenantLimits.Kept.NONE, new Precondition.Absent()),
          new AccessCommand.DeleteTenant(Samples.TENANT, new Precondition.AtGeneration(71)),
          new TokenCommand.PutTokenIssuer(
              ISSUER,
              TRUSTED,
              ISSUER_RECORD.keys(),
              false,
              false,
              new Precondition.AtGeneration(72)),
          new TokenCommand.DeleteTokenIssuer(ISSUER, new Precondition.Present()));

  private AccessSamples() {}

  static List<Command> commands() {
    return List.of(
        new AccessCommand.CreateKey(
            KEY, SECRET, "the shop", GRANTS, List.of("10.1.0.0/16"), 50, 7_776_000_000L),
        new AccessCommand.RotateKey(KEY, SECRET, 86_400_000),
        new AccessCommand.RevokeKey(KEY),
        new AccessCommand.SetAccessMode(AccessMode.REPORT),
        new AccessCommand.ResetRootKey(KEY, SECRET),
        new AccessCommand.BootstrapAccess(KEY, SECRET),
        new AccessCommand.NoteKeyUse(List.of(KEY)),
        new AccessCommand.TakeQuota(10, 5_000),
        new AccessCommand.PutTenant(Samples.TENANT, LIMITS),
        new AccessCommand.DeleteTenant(Samples.TENANT),
        new TokenCommand.RegisterSigningKey(KEY, SIGNING_KEY_RECORD.publicKey()),
        new TokenCommand.PutTokenIssuer(ISSUER, TRUSTED, ISSUER_RECORD.keys(), false, false),
        new TokenCommand.DeleteTokenIssuer(ISSUER),
        new TokenCommand.RenewTokenIssuerKeys(ISSUER, 4, ISSUER_RECORD.keys()));
  }

  static List<Outcome> outcomes() {
    return List.of(
        new AccessOutcome.ApiKeyStored(KEY_RECORD),
        new AccessOutcome.ApiKeyUpdated(KEY_RECORD, 3),
        new AccessOutcome.ApiKeyRevoked(KEY),
        new AccessOutcome.AccessSet(ACCESS_RECORD),
        new AccessOutcome.ApiKeyUseNoted(),
        new AccessOutcome.QuotaTaken(20_833, 5_000),
        new AccessOutcome.TenantStored(TENANT_RECORD, true),
        new AccessOutcome.TenantDeleted(Samples.TENANT),
        new TokenOutcome.SigningKeyRegistered(SIGNING_KEY_RECORD),
        new TokenOutcome.TokenIssuerStored(ISSUER_RECORD, true),
        new TokenOutcome.TokenIssuerDeleted(ISSUER));
  }

  /** Includes every role and mode that a feature level added, to pin their encoded names. */
  static List<Command> everyEnumName(int level) {
    return java.util.stream.Stream.concat(
            Arrays.stream(Role.values())
                .<Command>map(role ->
                    new AccessCommand.CreateKey(
                        KEY, SECRET, "", new Grants(List.of(new Grant(role))), List.of(), 0, 0)),
            Arrays.stream(AccessMode.values()).<Command>map(AccessCommand.SetAccessMode::new))
        .filter(command -> command.featureLevel() == level)
        .toList();
  }
}
