package io.tidemark.tools.cluster;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the members. */
@Command(
    name = "list",
    description = "List the members with their roles and addresses, and any node being added.",
    footer = {"", "Example:", "  tidemark member list"})
final class MemberListCommand implements Callable<Integer> {

  private static final List<String> HEADER =
      List.of("NODE", "ROLE", "STATE", "LAG", "RAFT", "HTTP");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    ApiResult result = client.call(ApiCall.get("/v1/cluster"));
    if (!(result instanceof ApiResult.Response response)
        || !response.succeeded()
        || client.output() == ClientOptions.Output.JSON) {
      return CommandOutput.print(spec, result);
    }
    Cluster cluster = response.as(Cluster.class);
    ClusterRoster roster = ClusterRoster.of(cluster);
    List<String> header = new ArrayList<>(HEADER);
    List<List<String>> rows = roster.members().stream().map(MemberListCommand::row).toList();
    if (ClusterTable.hasZones(cluster)) {
      header.add("ZONE");
      for (int i = 0; i < rows.size(); i++) {
        rows.get(i)
            .add(Objects.requireNonNullElse(cluster.members().get(i).zone(), Columns.NOTHING));
      }
    }
    CommandOutput.print(
        spec,
        client.output() == ClientOptions.Output.PLAIN
            ? Columns.tabbed(rows)
            : Columns.aligned(header, rows) + roster.pending());
    return ExitCode.OK.code();
  }

  private static List<String> row(ClusterRoster.Entry member) {
    return new ArrayList<>(
        List.of(
            member.name(),
            member.role(),
            member.isUp() ? "up" : "down",
            member.lag() < 0 ? Columns.NOTHING : String.valueOf(member.lag()),
            member.raftAddress(),
            member.httpAddress().isEmpty() ? Columns.NOTHING : member.httpAddress()));
  }
}
