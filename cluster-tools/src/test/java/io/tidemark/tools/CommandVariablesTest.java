package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.server.Member;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** A node can start in a shell that has the variables of any other command. */
final class CommandVariablesTest {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:(TIDEMARK_\\w+)");

  private static final Member.Start NEVER_STARTED =
      config -> {
        throw new IllegalStateException("this test starts no node");
      };

  @Test
  void noVariableOfACommandMakesANodesSettingsInvalid() {
    Map<String, String> variables = new TreeMap<>();
    addVariables(Tidemark.commandLine(NEVER_STARTED, Map.of()), variables);
    assertTrue(variables.containsKey("TIDEMARK_KAFKA_CA_CERTIFICATE"), variables::toString);

    String[] validate =
        "config validate --name n1 --data-dir d --peers n1=127.0.0.1:7400".split(" ", -1);
    StringWriter said = new StringWriter();
    int exit =
        Tidemark.commandLine(NEVER_STARTED, variables, validate)
            .setOut(new PrintWriter(said))
            .setErr(new PrintWriter(said))
            .execute(validate);

    assertEquals(0, exit, said::toString);
  }

  private static void addVariables(CommandLine command, Map<String, String> variables) {
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (option.userObject() instanceof Field field && field.isAnnotationPresent(Option.class)) {
        VARIABLE
            .matcher(field.getAnnotation(Option.class).defaultValue())
            .results()
            .forEach(found -> variables.put(found.group(1), "x"));
      }
    }
    command.getSubcommands().values().forEach(below -> addVariables(below, variables));
  }
}
