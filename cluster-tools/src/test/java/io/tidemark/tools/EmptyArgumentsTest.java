package io.tidemark.tools;

import static io.tidemark.tools.CommandRun.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.FakeNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** An empty value, which is what a shell makes of an unset variable, never selects an object. */
final class EmptyArgumentsTest {
  private static final String CAUSE = "perhaps from an unset variable";

  /** Commands that leave empty values to the validation of a node's settings. */
  private static final Set<String> WITH_NODE_SETTINGS = Set.of("server", "issuer", "config");

  /** Options that accept an empty value in every command that has them. */
  private static final Set<String> ACCEPTED_EVERYWHERE = Set.of("--ca-certificate", "--separator");

  /** Add to this list only what can't select another object, or all of them, when it is empty. */
  private static final String ACCEPTED =
      """
      check findings --ignore
      documents cancel --reason
      documents export --from
      documents export --order
      documents export --state
      documents export --to
      documents import --cancelled-if
      documents list --from
      documents list --order
      documents list --state
      documents list --to
      documents reconcile --cancelled-if
      documents reconcile --from
      documents reconcile --to
      events export --after
      events list --action
      events list --after
      events list --from
      events list --to
      events verify --after
      gaps --from
      gaps --to
      gaps explain LAST
      key create --description
      key update --description
      namespace continue --reason
      namespace list --search
      namespace raise --reason
      namespace raise --series
      saga add --body
      saga dismiss --reason
      ship --accept-cluster
      ship --accept-scope
      ship --kafka-ca-certificate
      ship --metrics
      tenant list --search
      tenant usage --from
      tenant usage --to
      tx cancel --reason
      tx reserve --ref
      tx reserve --series
      tx void --reason
      """;

  @Test
  void everyEmptyValueOfEveryCommandIsRefusedUnlessItIsListed() {
    CommandLine top =
        Tidemark.commandLine(
            config -> {
              throw new IllegalStateException("this test starts no node");
            },
            Map.of());
    // The real check, in front of commands that don't run.
    EmptyArguments.refuseIn(top.setExecutionStrategy(_ -> 0));
    Set<String> accepted = new TreeSet<>();
    for (CommandSpec command : commandsBelow(top)) {
      for (ArgSpec argument : command.args()) {
        if (argument.arity().max() > 0 && accepts(top, command, argument)) {
          String name = nameOf(argument);
          accepted.add(ACCEPTED_EVERYWHERE.contains(name) ? name : pathOf(command) + " " + name);
        }
      }
    }
    Set<String> expected = new TreeSet<>(ACCEPTED_EVERYWHERE);
    expected.addAll(ACCEPTED.lines().toList());
    assertEquals(String.join("\n", expected), String.join("\n", accepted));
  }

  @Test
  void anEmptyTenantIsRefusedBeforeAnyRequest() {
    try (FakeNode node = FakeNode.answering(200, "{}")) {
      String endpoints = "--endpoints=" + node.url();
      CommandRun refused =
          new CommandRun(
              2,
              "",
              "tidemark key create: --tenant is empty, perhaps from an unset variable; give it a"
                  + " value, or leave it out if you mean the default\n");
      assertEquals(refused, run("key", "create", "--role=admin", "--tenant", "", endpoints));
      assertEquals(refused, run("key", "create", "--role=admin", "--tenant=", endpoints));
      assertEquals(
          new CommandRun(
              2,
              "",
              "tidemark tenant suspend: the argument NAME is empty, perhaps from an unset"
                  + " variable; give it a value\n"),
          run("tenant", "suspend", "", endpoints));
      assertEquals(List.of(), node.calls());
    }
  }

  @Test
  void aListWithAnEmptyItemIsRefused() {
    try (FakeNode node = FakeNode.answering(200, "{}")) {
      // A lone comma would be an empty list, which makes a key for all namespaces.
      for (String list : List.of(",", ",a", "a, ,b")) {
        CommandRun refused =
            run("key", "create", "--role=admin", "--namespace", list, "--endpoints", node.url());
        assertEquals(2, refused.exit(), list);
        assertTrue(refused.err().contains("--namespace has an empty item"), refused.err());
      }
      assertEquals(2, run("key", "names", "a", "", "--endpoints", node.url()).exit());
      assertEquals(List.of(), node.calls());
    }
  }

  @Test
  void aListMayEndWithAComma() {
    try (FakeNode node = FakeNode.answering(200, "{\"keys\":[]}")) {
      assertEquals(0, run("key", "list", "--endpoints", node.url() + ",").exit());
      assertTrue(run("key", "list", "--endpoints", ",").err().contains(CAUSE));
    }
  }

  @Test
  void helpIsPrintedDespiteAnEmptyValue() {
    assertEquals(run("key", "list", "--help"), run("key", "list", "--tenant=", "--help"));
  }

  @Test
  void aNodesSettingsKeepTheirOwnValidation() {
    CommandRun validated = run("config", "validate", "--config=", "--name=");
    assertTrue(validated.err().contains("--name is empty"), validated.err());
    assertFalse(validated.err().contains(CAUSE), validated.err());
  }

  private static List<CommandSpec> commandsBelow(CommandLine parent) {
    List<CommandSpec> all = new ArrayList<>();
    for (CommandLine command : parent.getSubcommands().values().stream().distinct().toList()) {
      CommandSpec spec = command.getCommandSpec();
      if (!WITH_NODE_SETTINGS.contains(pathOf(spec)) && !spec.helpCommand()) {
        all.add(spec);
        all.addAll(commandsBelow(command));
      }
    }
    // Parsing 'gaps' can remove its subcommand, so subcommands come first.
    all.sort((a, b) -> pathOf(b).compareTo(pathOf(a)));
    return all;
  }

  /** Tries each way to pass nothing, and fails unless they are all accepted or all refused. */
  private static boolean accepts(CommandLine top, CommandSpec command, ArgSpec argument) {
    List<List<String>> forms =
        argument instanceof OptionSpec option
            ? List.of(
                List.of(option.longestName(), ""),
                List.of(option.longestName(), " \t"),
                List.of(option.longestName() + "="))
            : List.of(List.of(""), List.of(" \t"));
    int accepted = 0;
    for (List<String> form : forms) {
      List<String> line = lineWith(command, argument, form);
      StringWriter err = new StringWriter();
      int exit = top.setErr(new PrintWriter(err)).execute(line.toArray(String[]::new));
      if (exit == 0) {
        accepted++;
      } else {
        assertEquals(command.exitCodeOnInvalidInput(), exit, line + ": " + err);
        assertTrue(
            err.toString().contains(nameOf(argument) + " is empty, " + CAUSE), line + ": " + err);
      }
    }
    assertTrue(accepted == 0 || accepted == forms.size(), pathOf(command) + " " + argument);
    return accepted > 0;
  }

  /** Returns a command line that is valid except for the given form of one argument. */
  private static List<String> lineWith(CommandSpec command, ArgSpec tested, List<String> form) {
    List<String> line = new ArrayList<>(List.of(pathOf(command).split(" ", -1)));
    for (PositionalParamSpec positional : command.positionalParameters()) {
      line.addAll(positional.equals(tested) ? form : List.of(sample(positional)));
      for (int i = 1; i < positional.arity().min(); i++) {
        line.add(sample(positional));
      }
    }
    for (OptionSpec option : command.options()) {
      if (option.equals(tested)) {
        line.addAll(form);
      } else if (isNeeded(option, tested)) {
        line.add(option.longestName() + (option.arity().max() == 0 ? "" : "=" + sample(option)));
      }
    }
    return line;
  }

  private static boolean isNeeded(OptionSpec option, ArgSpec tested) {
    ArgGroupSpec group = option.group();
    if (group == null || !group.exclusive()) {
      return option.required();
    }
    return group.multiplicity().min() > 0
        && tested.group() == null
        && group.options().getFirst().equals(option);
  }

  private static String sample(ArgSpec argument) {
    if (argument.type().isEnum()) {
      return argument.type().getEnumConstants()[0].toString();
    }
    return argument.type() == Instant.class ? Instant.EPOCH.toString() : "1";
  }

  private static String pathOf(CommandSpec command) {
    return command.qualifiedName().substring("tidemark ".length());
  }

  private static String nameOf(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }
}
