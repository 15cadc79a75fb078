package io.tidemark.tools;

import io.tidemark.server.Member;
import io.tidemark.server.ServingMember;
import io.tidemark.server.TidemarkServer;
import io.tidemark.server.command.CommandSetup;
import io.tidemark.tools.access.AccessCommand;
import io.tidemark.tools.access.ApiKeyCommand;
import io.tidemark.tools.access.TokenCommand;
import io.tidemark.tools.access.WhoamiCommand;
import io.tidemark.tools.archive.ArchiveCommand;
import io.tidemark.tools.bench.BenchCommand;
import io.tidemark.tools.certs.CertsCommand;
import io.tidemark.tools.check.CheckCommand;
import io.tidemark.tools.cluster.ClusterCommand;
import io.tidemark.tools.cluster.MemberCommand;
import io.tidemark.tools.cluster.NodeCommand;
import io.tidemark.tools.cluster.UpgradeCommand;
import io.tidemark.tools.compensation.CompensationCommand;
import io.tidemark.tools.compensation.DestinationCommand;
import io.tidemark.tools.config.ConfigCommand;
import io.tidemark.tools.debug.DebugCommand;
import io.tidemark.tools.definitions.DefinitionsCommand;
import io.tidemark.tools.demo.DemoCommand;
import io.tidemark.tools.document.DocumentsCommand;
import io.tidemark.tools.encryption.EncryptionCommand;
import io.tidemark.tools.event.EventsCommand;
import io.tidemark.tools.ids.DecodeCommand;
import io.tidemark.tools.ids.GenerateCommand;
import io.tidemark.tools.ids.SearchCommand;
import io.tidemark.tools.kubernetes.KubernetesCommand;
import io.tidemark.tools.lease.LeaseCommand;
import io.tidemark.tools.namespace.GapsCommand;
import io.tidemark.tools.namespace.NamespaceCommand;
import io.tidemark.tools.namespace.SeriesCommand;
import io.tidemark.tools.ship.ShipCommand;
import io.tidemark.tools.snapshot.SnapshotCommand;
import io.tidemark.tools.tenant.TenantCommand;
import io.tidemark.tools.transaction.TransactionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Spec;

/** The {@code tidemark} command: parses the command line and runs a subcommand. */
@Command(
    name = "tidemark",
    description = "A self-contained cluster that issues unique IDs.",
    versionProvider = VersionCommand.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {"", "Examples:", "  tidemark demo", "  tidemark generate"})
public final class Tidemark implements Runnable {
  /** All subcommands, in help order. */
  private static final List<String> NAMES = CommandGroups.names();

  /** Commands that need every other command to be loaded. */
  private static final Set<String> NEED_ALL_COMMANDS = Set.of("completion", "help");

  @Spec private CommandSpec spec;

  private Tidemark() {}

  /**
   * Runs one command and exits with its code: 0 ok, 1 failed, 2 usage, 3 unreachable, 4 not
   * allowed, 5 unhealthy, 6 conflict, 7 outcome unknown, 8 different.
   */
  public static void main(String[] args) {
    if (args.length > 0 && TidemarkServer.COMMANDS.contains(args[0])) {
      TidemarkServer.main(args);
      return;
    }
    CommandSetup.prepareProcess();
    System.exit(commandLine(ServingMember::start, System.getenv(), args).execute(args));
  }

  /** Returns the command with all subcommands. */
  static CommandLine commandLine(Member.Start start, Map<String, String> environment) {
    List<Object> all = new ArrayList<>();
    NAMES.forEach(name -> all.add(subcommand(name, start, environment)));
    return withSubcommands(all);
  }

  /**
   * Returns the command with only the subcommand that the first arguments name, or with all of them
   * if necessary. Reading command annotations dominates the time of a short run.
   */
  static CommandLine commandLine(
      Member.Start start, Map<String, String> environment, String[] arguments) {
    String first = arguments.length == 0 ? "" : arguments[0];
    if (!NAMES.contains(first) || NEED_ALL_COMMANDS.contains(first)) {
      return commandLine(start, environment);
    }
    Object command = subcommand(first, start, environment);
    return withSubcommands(
        List.of(arguments.length > 1 ? narrowed(command, arguments[1]) : command));
  }

  /** Returns a group of commands with only the named one. Returns anything else as it is. */
  private static Object narrowed(Object command, String name) {
    Command group = command.getClass().getAnnotation(Command.class);
    if (group == null || command instanceof Callable || command instanceof Runnable) {
      return command;
    }
    for (Class<?> member : group.subcommands()) {
      if (Objects.requireNonNull(member.getAnnotation(Command.class)).name().equals(name)) {
        return new CommandLine(CommandSpec.create().name(group.name())).addSubcommand(member);
      }
    }
    return command;
  }

  private static CommandLine withSubcommands(List<Object> subcommands) {
    CommandLine top = new CommandLine(new Tidemark());
    subcommands.forEach(top::addSubcommand);
    top.getCommandSpec()
        .addOption(
            OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("Print the version and exit.")
                .build());
    // Not setHelpSectionMap, which would apply the groups to the subcommands too.
    top.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandGroups());
    CommonOptions.listApartIn(top);
    CommandSetup.configure(top).setParameterExceptionHandler(WrongGuesses::report);
    return EmptyArguments.refuseIn(top);
  }

  /**
   * Creates a subcommand. Avoid constructor references here: the JVM fails to write an AOT cache
   * that references implementations of picocli's types, whose class files are too old.
   */
  private static Object subcommand(
      String name, Member.Start start, Map<String, String> environment) {
    return switch (name) {
      case "demo" -> new DemoCommand(start, environment);
      case "generate" -> new GenerateCommand();
      case "decode" -> new DecodeCommand();
      case "search" -> new SearchCommand();
      case "tx" -> new TransactionCommand();
      case "documents" -> new DocumentsCommand();
      case "gaps" -> new GapsCommand();
      case "saga" -> new CompensationCommand();
      case "destination" -> new DestinationCommand();
      case "lease" -> new LeaseCommand();
      case "events" -> new EventsCommand();
      case "ship" -> new ShipCommand();
      case "cluster" -> new ClusterCommand();
      case "member" -> new MemberCommand();
      case "node" -> new NodeCommand();
      case "upgrade" -> new UpgradeCommand();
      case "check" -> new CheckCommand();
      case "debug" -> new DebugCommand();
      case "bench" -> new BenchCommand();
      case "completion" -> new CompletionCommand();
      case "config" -> ConfigCommand.commandLine(environment);
      case "certs" -> new CertsCommand();
      case "kubernetes" -> new KubernetesCommand();
      case "encryption" -> new EncryptionCommand();
      case "namespace" -> new NamespaceCommand();
      case "definitions" -> new DefinitionsCommand();
      case "series" -> new SeriesCommand();
      case "access" -> new AccessCommand();
      case "whoami" -> new WhoamiCommand();
      case "key" -> new ApiKeyCommand();
      case "token" -> new TokenCommand();
      case "tenant" -> new TenantCommand();
      case "archive" -> new ArchiveCommand();
      case "snapshot" -> new SnapshotCommand();
      case "server", "issuer" -> TidemarkServer.subcommand(name, start, environment);
      case "train" -> new TrainCommand(start);
      case "version" -> new VersionCommand();
      case "help" -> new HelpCommand();
      default -> throw new IllegalArgumentException(name);
    };
  }

  /** Prints the usage when no subcommand is given. */
  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
