package io.tidemark.node.config;

import io.tidemark.access.Redaction;
import java.util.regex.Pattern;

/**
 * The effective value of a setting.
 *
 * @param key as in the file: {@code limits.hold_millis_max}
 * @param value as written, or the default; empty if required and missing; hidden if secret
 * @param source the kind of source that set it
 * @param origin {@code --http}, {@code TIDEMARK_HTTP}, {@code node.yaml:3} or {@code default}
 */
public record EffectiveSetting(String key, String value, Source source, String origin) {

  private static final String DEFAULT = "default";
  private static final String HIDDEN = "(hidden)";
  private static final Pattern URL_WITH_CREDENTIALS = Pattern.compile("(s3|https?)://.*[@?]");

  /** Where a setting comes from. */
  public enum Source {
    FLAG,
    VARIABLE,
    FILE,
    DEFAULT
  }

  static EffectiveSetting of(Setting<?> setting, String value, String origin) {
    return new EffectiveSetting(setting.path(), shown(setting, value), sourceOf(origin), origin);
  }

  static EffectiveSetting ofDefault(Setting<?> setting, String value) {
    return new EffectiveSetting(setting.path(), shown(setting, value), Source.DEFAULT, DEFAULT);
  }

  /** Returns the value with secrets redacted. */
  static String shown(Setting<?> setting, String value) {
    boolean secret =
        setting.isSecret()
            || URL_WITH_CREDENTIALS.matcher(value).lookingAt()
            || (setting.equals(Settings.ENCRYPTION_KEY_FILE)
                && MasterKeyConfig.looksLikeKey(value));
    return secret && !value.isEmpty() ? HIDDEN : Redaction.apply(value);
  }

  private static Source sourceOf(String origin) {
    if (origin.startsWith("--")) {
      return Source.FLAG;
    }
    return origin.startsWith(Setting.VARIABLE_PREFIX) ? Source.VARIABLE : Source.FILE;
  }
}
