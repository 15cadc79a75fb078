package io.tidemark.node.config;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the paths of settings and flags. Text that a shell or a template should have replaced is
 * refused, unless a file has that very name: a node may already keep its data there.
 */
public final class PathText {

  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{[^}]*}|\\$\\([^)]*\\)|\\$[A-Za-z_]\\w*|\\{\\{.*?}}");
  private static final Pattern HOME = Pattern.compile("^~[\\w.-]*(?=/|$)");

  /** Docker's env files keep these in the value. */
  private static final Pattern QUOTE_OR_COMMENT = Pattern.compile("^[\"']|\\s#\\s");

  private static final Pattern URL = Pattern.compile("^[a-z][a-z0-9]*:(?=//)");
  private static final Pattern SWITCH =
      Pattern.compile("(?i)off|on|no|yes|false|true|none|null|nil|undefined|disabled|enabled");

  private PathText() {}

  /**
   * Parses the value of a flag.
   *
   * @throws IllegalArgumentException if it is no path, or was not meant literally
   */
  public static Path parse(String text) {
    Path path = toPath(text);
    requireExpanded(text);
    refuse(HOME, text, "'%s' is expanded only by a shell; write the full path");
    refuse(QUOTE_OR_COMMENT, text, "%s would be part of the path; remove quotes and comments");
    return path;
  }

  /** Parses a setting, whose directory the node may create, into an absolute path. */
  static Path parseSetting(String text) {
    if (SWITCH.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'%1$s' is no switch here; give a path or leave the setting out. If you mean that name, write ./%1$s"
              .formatted(text));
    }
    refuse(URL, text, "'%s//' starts a URL; give the path of a local file or directory");
    return parse(text).toAbsolutePath().normalize();
  }

  /** Refuses a reference to a variable, in the value of any setting. */
  static void requireExpanded(String text) {
    refuse(VARIABLE, text, "'%s' is not expanded here; write its value");
  }

  private static void refuse(Pattern pattern, String text, String message) {
    Matcher found = pattern.matcher(text);
    while (found.find()) {
      int slash = text.indexOf('/', found.end());
      if (!Files.exists(toPath(slash < 0 ? text : text.substring(0, slash)))) {
        throw new IllegalArgumentException(message.formatted(found.group().strip()));
      }
    }
  }

  private static Path toPath(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      String why =
          text.chars().allMatch(letter -> letter < 128)
              ? "'%s' is not a path"
              : "'%s' has characters that file names can't have in this locale; set LC_ALL=C.UTF-8";
      throw new IllegalArgumentException(why.formatted(text), e);
    }
  }
}
