package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.TEXT;
import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.INCARNATION;
import static io.tidemark.encoding.ValueEncoding.KEY_ID;
import static io.tidemark.encoding.ValueEncoding.TENANT;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.KeyOfTenant;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TokenCommand.DeleteTokenIssuer;
import io.tidemark.core.access.TokenCommand.PutTokenIssuer;
import io.tidemark.core.access.TokenCommand.RegisterSigningKey;
import io.tidemark.core.access.TokenCommand.RenewTokenIssuerKeys;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.access.TokenOutcome.SigningKeyRegistered;
import io.tidemark.core.access.TokenOutcome.TokenIssuerDeleted;
import io.tidemark.core.access.TokenOutcome.TokenIssuerStored;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.value.Precondition;

/** Encodes the commands, outcomes and records of tokens. */
final class TokenEncoding {

  private static final Codec<TokenIssuerName> TOKEN_ISSUER_NAME =
      TEXT.map(TokenIssuerName::new, TokenIssuerName::value);

  private static final Codec<RequiredClaims> CLAIMS =
      Codec.sortedMap(TEXT, TEXT.list()).map(RequiredClaims::new, RequiredClaims::accepted);

  private static final Codec<TokenIssuer> TRUSTED =
      array(f ->
          new TokenIssuer(
              f.text(TokenIssuer::issuer),
              f.text(TokenIssuer::audience),
              f.list(TEXT, TokenIssuer::algorithms),
              f.list(TEXT, TokenIssuer::subjects),
              f.text(TokenIssuer::keysFrom),
              f.field(AccessEncoding.GRANTS, TokenIssuer::grants),
              f.optional(CLAIMS, TokenIssuer::claims, RequiredClaims.NONE)));

  private static final Codec<SigningKeyRecord> SIGNING_KEY =
      versioned(f ->
          new SigningKeyRecord(
              f.field(KEY_ID, SigningKeyRecord::id),
              f.field(INCARNATION, SigningKeyRecord::incarnation),
              f.text(SigningKeyRecord::publicKey),
              f.number(SigningKeyRecord::endMillis)));

  private static final Codec<TokenIssuerRecord> ISSUER =
      versioned(f ->
          new TokenIssuerRecord(
              f.field(TOKEN_ISSUER_NAME, TokenIssuerRecord::name),
              f.field(TENANT, TokenIssuerRecord::tenant),
              f.field(TRUSTED, TokenIssuerRecord::trusted),
              f.list(TEXT, TokenIssuerRecord::keys),
              f.number(TokenIssuerRecord::keysMillis),
              f.number(TokenIssuerRecord::revision),
              f.optional(Codec.FLAG, TokenIssuerRecord::matchesClientId, false)));

  static final TableEncoding<AccessKeyId, SigningKeyRecord> SIGNING_KEYS =
      new TableEncoding<>(SigningKeyRecord.TABLE, RowKeys.KEY_ID, SIGNING_KEY);

  static final TableEncoding<TokenIssuerName, TokenIssuerRecord> ISSUERS =
      new TableEncoding<>(TokenIssuerRecord.TABLE, RowKeys.TOKEN_ISSUER, ISSUER);

  static final TableEncoding<KeyOfTenant, OneRow> KEYS_BY_TENANT =
      new TableEncoding<>(KeyOfTenant.TABLE, RowKeys.KEY_OF_TENANT, ValueEncoding.NO_FIELDS);

  private TokenEncoding() {}

  static void addCommands(Union<Command> union) {
    union.add(
        "signing_key",
        RegisterSigningKey.class,
        f ->
            new RegisterSigningKey(
                f.field(KEY_ID, RegisterSigningKey::id), f.text(RegisterSigningKey::publicKey)));
    union.add(
        "token_issuer",
        PutTokenIssuer.class,
        f ->
            new PutTokenIssuer(
                f.field(TOKEN_ISSUER_NAME, PutTokenIssuer::name),
                f.field(TRUSTED, PutTokenIssuer::trusted),
                f.list(TEXT, PutTokenIssuer::keys),
                f.optional(Codec.FLAG, PutTokenIssuer::removesClaims, false),
                f.optional(Codec.FLAG, PutTokenIssuer::keepsSubjects, false),
                f.optional(
                    CommandEncoding.PRECONDITION,
                    PutTokenIssuer::precondition,
                    Precondition.none())));
    union.add(
        "delete_token_issuer",
        DeleteTokenIssuer.class,
        f ->
            new DeleteTokenIssuer(
                f.field(TOKEN_ISSUER_NAME, DeleteTokenIssuer::name),
                f.optional(
                    CommandEncoding.PRECONDITION,
                    DeleteTokenIssuer::precondition,
                    Precondition.none())));
    union.add(
        "issuer_keys",
        RenewTokenIssuerKeys.class,
        f ->
            new RenewTokenIssuerKeys(
                f.field(TOKEN_ISSUER_NAME, RenewTokenIssuerKeys::name),
                f.number(RenewTokenIssuerKeys::revision),
                f.list(TEXT, RenewTokenIssuerKeys::keys)));
  }

  static void addOutcomes(Union<Outcome> union) {
    union.add(
        "signing_key",
        SigningKeyRegistered.class,
        f -> new SigningKeyRegistered(f.field(SIGNING_KEY, SigningKeyRegistered::key)));
    union.add(
        "token_issuer",
        TokenIssuerStored.class,
        f ->
            new TokenIssuerStored(
                f.field(ISSUER, TokenIssuerStored::tokenIssuer),
                f.flag(TokenIssuerStored::created)));
    union.add(
        "token_issuer_deleted",
        TokenIssuerDeleted.class,
        f -> new TokenIssuerDeleted(f.field(TOKEN_ISSUER_NAME, TokenIssuerDeleted::name)));
  }
}
