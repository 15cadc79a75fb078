package io.tidemark.core.access;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes entries that would admit strangers, who can get a token with the same issuer and
 * audience. The core decides by this list, so a change to it needs a new feature level.
 */
public final class SharedAudiences {

  private SharedAudiences() {}

  /** Returns a rejection if the audience is shared and nothing else is required, or null. */
  public static @Nullable Rejected refusal(TokenIssuer trusted) {
    if (!trusted.isUnrestricted()) {
      return null;
    }
    return switch (trusted.issuer()) {
      case "https://token.actions.githubusercontent.com" ->
          admits("the jobs of every GitHub repository", "repository_id=ID");
      case "https://gitlab.com" -> admits("the jobs of every GitLab project", "project_id=ID");
      case "https://accounts.google.com", "accounts.google.com" ->
          admits("every Google account", "hd=example.com");
      default ->
          trusted.audience().equals("account")
              ? admits("the users of every application in a Keycloak realm", "azp=CLIENT")
              : null;
    };
  }

  private static Rejected admits(String strangers, String claim) {
    return Rejected.of(
        RejectionReason.BAD_COMMAND,
        "this issuer and audience alone admit %s; trust it with subjects (--subject) or claims, such as --claim %s"
            .formatted(strangers, claim));
  }
}
