package io.tidemark.tools;

import static java.util.Map.entry;

import io.tidemark.http.api.namespace.RuleRequest;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.config.Spelling;
import io.tidemark.server.command.UsageErrors;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Reports usage errors, and names the right form for what a user has probably guessed from other
 * tools. It never runs a guess.
 */
final class WrongGuesses {

  /** Words for the same action. The first that a group of commands has is suggested. */
  private static final List<List<String>> SYNONYMS =
      List.of(
          List.of(
              "put", "create", "add", "reserve", "acquire", "save", "new", "begin", "open", "start",
              "backup"),
          List.of("get", "show", "status", "print", "describe", "info", "inspect", "view"),
          List.of("list", "issuers", "ls"),
          List.of("set", "put", "update", "edit", "change"),
          List.of("delete", "remove", "revoke", "release", "rm", "del", "drop"),
          List.of("void", "abort", "rollback"),
          List.of("off", "disable"),
          List.of("enable", "on"));

  /** Words that could be top-level commands, with the commands that they stand for. */
  private static final Map<String, List<String>> TOP_LEVEL =
      Map.ofEntries(
          entry("status", List.of("cluster status")),
          entry("backup", List.of("snapshot save")),
          entry("restore", List.of("snapshot restore", "archive restore")),
          entry("start", List.of("demo", "server")),
          entry("run", List.of("demo", "server")),
          entry("id", List.of("generate")),
          entry("next", List.of("generate")),
          entry("uuid", List.of("generate")),
          entry("ns", List.of("namespace")),
          entry("sequence", List.of("namespace")),
          entry("transaction", List.of("tx")),
          entry("transactions", List.of("tx")),
          entry("compensation", List.of("saga")),
          entry("compensations", List.of("saga")));

  private static final Set<String> WITH_RULE_FIELDS =
      Set.of("tidemark namespace put", "tidemark namespace set");

  private static final int SUGGESTIONS_MAX = 3;

  private WrongGuesses() {}

  /** Prints the error, and returns the exit code. */
  static int report(ParameterException error, String[] arguments) {
    CommandSpec named = error.getCommandLine().getCommandSpec().root();
    int at = 0;
    for (; at < arguments.length; at++) {
      CommandLine subcommand = named.subcommands().get(arguments[at]);
      if (subcommand == null) {
        break;
      }
      named = subcommand.getCommandSpec();
    }
    if (at < arguments.length
        && !named.subcommands().isEmpty()
        && named.positionalParameters().isEmpty()) {
      String word = arguments[at];
      if (!word.startsWith("-")) {
        return UsageErrors.report(named, unknownCommand(named, word));
      }
      String option = word.split("=", 2)[0];
      if (named.findOption(option) == null && hasOptionBelow(named, option)) {
        return UsageErrors.report(
            named, List.of("Put %s and all other options after the command.".formatted(option)));
      }
    }
    CommandSpec command = error.getCommandLine().getCommandSpec();
    return ruleField(command, arguments)
        .or(() -> argumentOfGenerate(command, error))
        .map(hint -> UsageErrors.report(command, List.of(String.valueOf(error.getMessage()), hint)))
        .orElseGet(() -> UsageErrors.report(error));
  }

  private static List<String> unknownCommand(CommandSpec group, String word) {
    String mistake = "'%s' is not a command of %s.".formatted(word, group.qualifiedName());
    List<String> meant = meant(group, word);
    return meant.isEmpty()
        ? List.of(mistake)
        : List.of(
            mistake,
            meant.stream()
                .map(name -> "'%s %s'".formatted(group.qualifiedName(), name))
                .collect(Collectors.joining(" or ", "Did you mean ", "?")));
  }

  /** Returns the commands below a group that a word may stand for. */
  private static List<String> meant(CommandSpec group, String word) {
    List<String> names = UsageErrors.visibleSubcommands(group);
    List<String> byMeaning =
        group.parent() == null
            ? TOP_LEVEL.getOrDefault(word, List.of())
            : SYNONYMS.stream()
                .filter(words -> words.contains(word))
                .flatMap(List::stream)
                .filter(names::contains)
                .limit(1)
                .toList();
    if (!byMeaning.isEmpty()) {
      return byMeaning;
    }
    List<String> inOtherGroups =
        group.subcommands().values().stream()
            .filter(below -> below.getSubcommands().containsKey(word))
            .map(below -> below.getCommandName() + " " + word)
            .limit(SUGGESTIONS_MAX)
            .toList();
    return inOtherGroups.isEmpty()
        ? Spelling.closest(word, names).stream().toList()
        : inOtherGroups;
  }

  private static boolean hasOptionBelow(CommandSpec group, String option) {
    return group.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .anyMatch(below -> below.findOption(option) != null || hasOptionBelow(below, option));
  }

  /** Recognizes {@code --kind sequence} for {@code kind=sequence}. */
  private static Optional<String> ruleField(CommandSpec command, String[] arguments) {
    if (!WITH_RULE_FIELDS.contains(command.qualifiedName())) {
      return Optional.empty();
    }
    return Arrays.stream(arguments)
        .filter(argument -> argument.startsWith("--"))
        .map(argument -> argument.split("=", 2)[0])
        .filter(option -> command.findOption(option) == null)
        .map(option -> option.substring(2).replace('-', '_'))
        .filter(field -> ruleFields().anyMatch(field::equals))
        .findFirst()
        .map(field ->
            "Give %s as an argument without dashes, as in: kind=sequence start=1000"
                .formatted(field));
  }

  private static Stream<String> ruleFields() {
    return Arrays.stream(RuleRequest.class.getRecordComponents())
        .map(RecordComponent::getName)
        .map(ApiJson::fieldName)
        .filter(field -> !field.equals("name"));
  }

  private static Optional<String> argumentOfGenerate(
      CommandSpec command, ParameterException error) {
    return UsageErrors.firstUnmatched(error)
        .filter(word -> command.qualifiedName().equals("tidemark generate"))
        .filter(word -> !word.startsWith("-"))
        .map(_ -> "Use --namespace NAME for a namespace, --format KIND for a kind, and -n COUNT.");
  }
}
