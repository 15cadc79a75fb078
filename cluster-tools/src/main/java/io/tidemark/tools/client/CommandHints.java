package io.tidemark.tools.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the hints in server errors for CLI users, replacing HTTP requests with the equivalent
 * commands.
 */
public final class CommandHints {

  private static final String NAMESPACE = "/v1/namespaces/([a-z0-9][a-z0-9._-]*)";

  /** Commands by request pattern, longer paths first. */
  private static final Map<String, String> COMMANDS = commands();

  /** Replacements for other HTTP-specific phrases. Keys must match the server's wording. */
  private static final Map<String, String> WORDS = words();

  /** A quoted command that names an object of a tenant, but not the tenant. */
  private static final Pattern OF_TENANT =
      Pattern.compile(
          "('tidemark (?![^']* --tenant )(?:gaps|(?:namespace|tx|destination) [a-z]+) [^']+)'");

  private CommandHints() {}

  /**
   * Adds a tenant to the commands in a text. Without it, a root key would change the default
   * tenant's object of the same name.
   */
  public static String forTenant(String message, String tenant) {
    return OF_TENANT
        .matcher(message)
        .replaceAll("$1 --tenant " + Matcher.quoteReplacement(tenant) + "'");
  }

  /** Returns the text with commands in place of HTTP requests. */
  public static String forCommands(String message) {
    String text = message;
    for (Map.Entry<String, String> command : COMMANDS.entrySet()) {
      text =
          text.replaceAll(command.getKey() + "(?![\\w/])", "'tidemark " + command.getValue() + "'");
    }
    for (Map.Entry<String, String> word : WORDS.entrySet()) {
      text = text.replace(word.getKey(), word.getValue());
    }
    return text;
  }

  private static Map<String, String> commands() {
    Map<String, String> commands = new LinkedHashMap<>();
    commands.put("POST " + NAMESPACE + "/raise", "namespace raise $1");
    commands.put("POST " + NAMESPACE + "/continue", "namespace continue $1 --after ID");
    commands.put("POST /v1/namespaces/\\{name}/continue", "namespace continue NAME --after ID");
    commands.put("POST " + NAMESPACE + "/resume", "namespace resume $1");
    commands.put("POST " + NAMESPACE + "/undelete", "namespace undelete $1");
    commands.put("POST " + NAMESPACE + "/preview", "namespace preview $1");
    commands.put("GET " + NAMESPACE + "/gaps", "gaps $1");

    commands.put("GET " + NAMESPACE + "/series", "namespace series $1");
    commands.put("PUT " + NAMESPACE, "namespace put $1 kind=KIND");
    commands.put("PATCH " + NAMESPACE, "namespace set $1 FIELD=VALUE");
    commands.put("DELETE " + NAMESPACE, "namespace delete $1");
    commands.put("GET " + NAMESPACE, "namespace get $1");
    commands.put("GET /v1/namespaces", "namespace list");
    commands.put("POST /v1/transactions/([\\w.-]+)/cancel", "tx cancel $1");
    commands.put("POST /v1/cluster/resume", "namespace resume \"*/*\"");
    commands.put("PATCH /v1/cluster/limits", "cluster limits set");
    commands.put("GET /v1/cluster", "cluster status -o json");
    commands.put("PUT /v1/destinations/NAME", "destination put NAME URL");
    return commands;
  }

  private static Map<String, String> words() {
    Map<String, String> words = new LinkedHashMap<>();
    words.put("; PUT creates it", "; 'tidemark namespace put' creates it");
    words.put("; PUT the whole rule", "; give the whole rule to 'tidemark namespace put'");
    words.put(
        "send an Idempotency-Key or a ref, or use a transaction",
        "use --key or --ref, or a transaction ('tidemark tx')");
    words.put("kind=KIND' and {\"kind\":\"uuid7\"}", "kind=uuid7'");
    words.put("\"never_issued\": true", "--never-issued");
    words.put("\"nothing_else_issued\": true", "--nothing-else-issued");
    words.put("each last ID in \"after\"", "each last ID with --after");
    words.put(
        "send the attempt that your own opening returned",
        "give the --attempt that your own 'tx reserve' printed");
    words.put("commit it with after_restore", "commit it with --after-restore");
    words.put(", sent as Authorization: Bearer tmk_...", "");
    words.put(": Authorization: Bearer tmk_...", "");
    return words;
  }
}
