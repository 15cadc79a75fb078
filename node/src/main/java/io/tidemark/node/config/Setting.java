package io.tidemark.node.config;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One row of {@link Settings}. It does not change once that class is initialized.
 *
 * @param <T> the type of its parsed value
 */
public final class Setting<T> {
  /** The section of the file that holds the limits. */
  public static final String LIMITS = "limits";

  static final String VARIABLE_PREFIX = "TIDEMARK_";
  private static final List<String> SECRETS =
      List.of("secret", "password", "token", "_key", "_key_command");

  /** The help for a flag. The label stands for its value: {@code HOST:PORT}. */
  public record Help(String label, String text) {}

  private final String path;
  private final Function<String, T> parser;
  private Help voterHelp;
  private @Nullable Help issuerHelp;
  private boolean required;
  private String defaultText = "";
  private String unsetMeaning = "none";
  private String exampleText = "";
  private Function<NodeConfig, @Nullable Object> reported = _ -> null;

  Setting(String path, String label, Function<String, T> parser) {
    this.path = path;
    this.parser = parser;
    this.voterHelp = new Help(label, "");
  }

  Setting<T> required() {
    required = true;
    return whenUnset("required");
  }

  Setting<T> byDefault(String text) {
    defaultText = text;
    return this;
  }

  /** Describes for the reference page what applies if the setting has no value. */
  Setting<T> whenUnset(String meaning) {
    unsetMeaning = meaning;
    return this;
  }

  /** Sets the example that error messages end with. */
  Setting<T> example(String text) {
    exampleText = text;
    return this;
  }

  Setting<T> help(String text) {
    voterHelp = new Help(voterHelp.label(), text);
    return this;
  }

  /** Lets issuers use the setting, with the help that it has so far. */
  Setting<T> alsoForIssuers() {
    return alsoForIssuers(voterHelp.text());
  }

  Setting<T> alsoForIssuers(String help) {
    return alsoForIssuers(voterHelp.label(), help);
  }

  Setting<T> alsoForIssuers(String label, String help) {
    issuerHelp = new Help(label, help);
    return this;
  }

  /** Sets where reports find the effective value. Null stands for the default. */
  Setting<T> reportedAs(Function<NodeConfig, @Nullable Object> value) {
    reported = value;
    return this;
  }

  <G> Setting<T> reportedAs(
      Function<NodeConfig, @Nullable G> group, Function<G, @Nullable Object> value) {
    return reportedAs(config -> {
      G present = group.apply(config);
      return present == null ? null : value.apply(present);
    });
  }

  /** Returns the path in the file: {@code data_dir}, {@code limits.hold_millis_max}. */
  public String path() {
    return path;
  }

  /** Returns the environment variable: {@code TIDEMARK_DATA_DIR}. */
  String variable() {
    return VARIABLE_PREFIX + path.replace('.', '_').toUpperCase(Locale.ROOT);
  }

  /** Returns the flag: {@code --data-dir}, {@code --limit hold_millis_max}. */
  public String flag() {
    return flagOf(path);
  }

  static String flagOf(String path) {
    return path.startsWith(LIMITS + ".")
        ? "--limit " + path.substring(LIMITS.length() + 1)
        : "--" + path.replace('_', '-').replace('.', '-');
  }

  public Help voterHelp() {
    return voterHelp;
  }

  /** Returns null if the setting doesn't apply to issuers. */
  public @Nullable Help issuerHelp() {
    return issuerHelp;
  }

  boolean appliesToIssuers() {
    return issuerHelp != null;
  }

  public boolean isLimit() {
    return path.startsWith(LIMITS + ".");
  }

  boolean isRequired() {
    return required;
  }

  /** Returns whether the value must be hidden, judging by the suffix of the name. */
  boolean isSecret() {
    return SECRETS.stream().anyMatch(path::endsWith);
  }

  /** Returns the default as a user would write it; empty if there is none. */
  String defaultText() {
    return defaultText;
  }

  String unsetMeaning() {
    return unsetMeaning;
  }

  String exampleText() {
    return exampleText;
  }

  /** Parses a value, or throws an {@link IllegalArgumentException} that says what is wrong. */
  T parse(String text) {
    return parser.apply(text);
  }

  String valueIn(NodeConfig config) {
    return Objects.toString(reported.apply(config), defaultText);
  }

  @Override
  public String toString() {
    return path;
  }
}
