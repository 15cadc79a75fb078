package io.tidemark.tools.output;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.tools.client.ClientOptions;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

final class ConfirmationPromptTest {

  static final class Arguments {
    @Mixin ConfirmationPrompt prompt = new ConfirmationPrompt();

    @Option(names = {"-o", "--output"})
    ClientOptions.Output output = ClientOptions.Output.TABLE;
  }

  @Test
  void jsonOutputIdentifiesAScript() {
    assertTrue(parse("-o", "JSON").printsJson());
    assertFalse(parse("-o", "TABLE").printsJson());
    assertFalse(parse().printsJson());
  }

  private static ConfirmationPrompt parse(String... arguments) {
    return CommandLine.populateCommand(new Arguments(), arguments).prompt;
  }
}
