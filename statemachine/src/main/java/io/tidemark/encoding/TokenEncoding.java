package io.tidemark.encoding;

import io.tidemark.access.KeyId;
import io.tidemark.core.access.IssuerName;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.access.TokenOutcome;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.TenantId;

/** Encodes the commands, outcomes and records of tokens. */
final class TokenEncoding {

  static final TableEncoding<KeyId, SigningKeyRecord> SIGNING_KEYS =
      new TableEncoding<>(
          SigningKeyRecord.TABLE,
          (out, key) -> out.cluster().text(key.value()),
          in -> new KeyId(in.cluster().text()),
          TokenEncoding::writeSigningKey,
          TokenEncoding::readSigningKey);

  static final TableEncoding<IssuerName, TokenIssuerRecord> ISSUERS =
      new TableEncoding<>(
          TokenIssuerRecord.TABLE,
          (out, key) -> out.cluster().text(key.value()),
          in -> new IssuerName(in.cluster().text()),
          TokenEncoding::writeIssuer,
          TokenEncoding::readIssuer);

  private static final int SIGNING_KEY_VERSION = 1;
  private static final int ISSUER_VERSION = 1;

  private TokenEncoding() {}

  /** Begins the command's array and writes its items. */
  static void writeCommand(CborWriter out, TokenCommand command) {
    switch (command) {
      case TokenCommand.RegisterSigningKey c ->
          out.array(3).text("signing_key").text(c.id().value()).text(c.publicKey());
      case TokenCommand.PutTokenIssuer c ->
          out.array(4)
              .text("token_issuer")
              .text(c.name().value())
              .item(c.trusted(), TokenEncoding::writeTrusted)
              .list(c.keys(), CborWriter::text);
      case TokenCommand.DeleteTokenIssuer c ->
          out.array(2).text("delete_token_issuer").text(c.name().value());
      case TokenCommand.RenewIssuerKeys c ->
          out.array(4)
              .text("issuer_keys")
              .text(c.name().value())
              .number(c.revision())
              .list(c.keys(), CborWriter::text);
    }
  }

  /** Reads the fields of a command of the given type. */
  static Command readCommand(String type, CborReader in) {
    return switch (type) {
      case "signing_key" -> new TokenCommand.RegisterSigningKey(new KeyId(in.text()), in.text());
      case "token_issuer" ->
          new TokenCommand.PutTokenIssuer(
              new IssuerName(in.text()), readTrusted(in), in.list(CborReader::text));
      case "delete_token_issuer" -> new TokenCommand.DeleteTokenIssuer(new IssuerName(in.text()));
      case "issuer_keys" ->
          new TokenCommand.RenewIssuerKeys(
              new IssuerName(in.text()), in.number(), in.list(CborReader::text));
      default -> new Command.Unrecognized(type);
    };
  }

  /** Begins the outcome's array and writes its items. */
  static void writeOutcome(CborWriter out, TokenOutcome outcome) {
    switch (outcome) {
      case TokenOutcome.SigningKeyRegistered o ->
          out.array(2).text("signing_key").item(o.key(), TokenEncoding::writeSigningKey);
      case TokenOutcome.TokenIssuerStored o ->
          out.array(3)
              .text("token_issuer")
              .item(o.issuer(), TokenEncoding::writeIssuer)
              .flag(o.created());
      case TokenOutcome.TokenIssuerDeleted o ->
          out.array(2).text("token_issuer_deleted").text(o.name().value());
    }
  }

  /** Reads the fields of an outcome of the given type. */
  static Outcome readOutcome(String type, CborReader in) {
    return switch (type) {
      case "signing_key" -> new TokenOutcome.SigningKeyRegistered(readSigningKey(in));
      case "token_issuer" -> new TokenOutcome.TokenIssuerStored(readIssuer(in), in.flag());
      case "token_issuer_deleted" -> new TokenOutcome.TokenIssuerDeleted(new IssuerName(in.text()));
      default -> throw UnsupportedVersionException.ofWord("outcome", type);
    };
  }

  private static void writeSigningKey(CborWriter out, SigningKeyRecord key) {
    out.array(5)
        .number(SIGNING_KEY_VERSION)
        .text(key.id().value())
        .number(key.incarnation().value())
        .text(key.publicKey())
        .number(key.endMillis())
        .end();
  }

  private static SigningKeyRecord readSigningKey(CborReader in) {
    in.open().version(SIGNING_KEY_VERSION);
    SigningKeyRecord key =
        new SigningKeyRecord(
            new KeyId(in.text()), ValueEncoding.readIncarnation(in), in.text(), in.number());
    in.close();
    return key;
  }

  private static void writeIssuer(CborWriter out, TokenIssuerRecord issuer) {
    out.array(7)
        .number(ISSUER_VERSION)
        .text(issuer.name().value())
        .text(issuer.tenant().value())
        .item(issuer.trusted(), TokenEncoding::writeTrusted)
        .list(issuer.keys(), CborWriter::text)
        .number(issuer.keysMillis())
        .number(issuer.revision())
        .end();
  }

  private static TokenIssuerRecord readIssuer(CborReader in) {
    in.open().version(ISSUER_VERSION);
    TokenIssuerRecord issuer =
        new TokenIssuerRecord(
            new IssuerName(in.text()),
            new TenantId(in.text()),
            readTrusted(in),
            in.list(CborReader::text),
            in.number(),
            in.number());
    in.close();
    return issuer;
  }

  private static void writeTrusted(CborWriter out, TokenIssuer trusted) {
    out.array(6)
        .text(trusted.issuer())
        .text(trusted.audience())
        .list(trusted.algorithms(), CborWriter::text)
        .list(trusted.subjects(), CborWriter::text)
        .text(trusted.keysFrom())
        .item(trusted.grants(), AccessEncoding::writeGrants)
        .end();
  }

  private static TokenIssuer readTrusted(CborReader in) {
    in.open();
    TokenIssuer trusted =
        new TokenIssuer(
            in.text(),
            in.text(),
            in.list(CborReader::text),
            in.list(CborReader::text),
            in.text(),
            AccessEncoding.readGrants(in));
    in.close();
    return trusted;
  }
}
