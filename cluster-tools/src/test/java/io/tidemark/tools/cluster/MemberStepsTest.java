package io.tidemark.tools.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.tidemark.clock.Ticker;
import io.tidemark.server.FakeNode;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** How long a membership change is awaited. Each request takes 11 minutes on the test's clock. */
final class MemberStepsTest {

  @Command
  static final class Options {
    @Mixin ClientOptions client = new ClientOptions();
    @Mixin MemberOptions member = new MemberOptions();
  }

  @Test
  void theDefaultWaitLastsWhileTheChangeIsInProgress() {
    try (FakeNode node = FakeNode.answering(200, "{}").first(202, "{}")) {
      assertInstanceOf(MemberSteps.Ended.Done.class, add(node, "--endpoints", node.url()));
    }
  }

  @Test
  void anExplicitWaitIsALimit() {
    try (FakeNode node = FakeNode.answering(200, "{}").first(202, "{}")) {
      assertEquals(
          new MemberSteps.Ended.Failed(ExitCode.OUTCOME_UNKNOWN.code()),
          add(node, "--endpoints", node.url(), "--wait", "10m"));
    }
  }

  private static MemberSteps.Ended add(FakeNode node, String... arguments) {
    Options options = new Options();
    CommandLine line = new CommandLine(options).setErr(new PrintWriter(Writer.nullWriter()));
    line.parseArgs(arguments);
    Ticker ticker = () -> TimeUnit.MINUTES.toNanos(11L * node.calls().size());
    return new MemberSteps(line.getCommandSpec(), options.client, options.member.duration(), ticker)
        .add("n4", "h4:7400", false, 7);
  }
}
