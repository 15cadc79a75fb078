package io.tidemark.access;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Removes credentials from text that is about to be logged or shown as an error. Our own messages
 * don't quote them, but libraries do, and users paste them where a name or a file belongs.
 */
public final class Redaction {

  private static final String HIDDEN = "$1(hidden)";

  /**
   * Each keeps its first group and hides the rest. None matches a double quote or a backslash, so
   * JSON stays valid. Repetitions that can fail are bounded, because the text may be hostile.
   */
  private static final List<Pattern> CREDENTIALS =
      List.of(
          // An API key, also a truncated one. Its id is public.
          Pattern.compile("(" + ApiKeyText.PREFIX + "[a-z0-9]{16}_)\\w+"),
          Pattern.compile("(whsec_)[A-Za-z0-9+/=]{8,}"),
          // A JSON Web Token.
          Pattern.compile("()eyJ[\\w-]{8,2048}+\\.[\\w-]{8,}+[\\w.-]*+"),
          Pattern.compile("(Bearer )(?!" + ApiKeyText.PREFIX + ")[\\w.~+/=-]{16,}"),
          // A password with blanks, where a usage error or URISyntaxException quotes the URL.
          Pattern.compile(
              "((?:'|index [0-9]{1,5}:"
                  + " )\\w{1,16}://[^\\s:/@\\[\"\\\\]{0,256}+:)(?![0-9]+[/,])[^'\"\\\\\\n"
                  + "]{1,512}(?=@)"),
          // The password in a URL. Digits before a slash or comma are a port.
          Pattern.compile("(://[^\\s:/@\\[\"\\\\]{0,256}+:)(?![0-9]+[/,])[^\\s\"\\\\]{1,512}(?=@)"),
          Pattern.compile(
              "(?i)([?&](?:[\\w-]{0,32}(?:password|secret|api[_-]?key)|(?:access_)?token)=)[^\\s&'\"\\\\]+"),
          // An option that doesn't exist, as a usage error quotes it.
          Pattern.compile(
              "('--[a-z-]{0,32}(?:password|passphrase|secret|token|key)(?:=|',"
                  + " '(?!--)))[^'\"\\\\]+"));

  private Redaction() {}

  /** Replaces everything that looks like a credential with {@code (hidden)}. */
  public static String apply(String text) {
    String redacted = text;
    for (Pattern credential : CREDENTIALS) {
      redacted = credential.matcher(redacted).replaceAll(HIDDEN);
    }
    return redacted;
  }
}
