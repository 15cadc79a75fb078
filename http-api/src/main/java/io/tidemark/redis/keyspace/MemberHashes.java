package io.tidemark.redis.keyspace;

import io.tidemark.access.Permission;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.register.SeriesPage;
import io.tidemark.http.api.register.SeriesValues;
import io.tidemark.node.NodeServices;
import io.tidemark.node.service.IdIssuing.BlockingRunner;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.util.List;
import java.util.Optional;

/** The hashes of a member, which has the replicated state. */
record MemberHashes(NodeServices node) implements Hashes {

  @Override
  public List<String> take(Client client, NamespaceName hash, List<String> fields, int countEach) {
    IssueRequest request = IssueRequest.ofSeries(client.context(), hash, fields, countEach);
    return node.issue(request, BlockingRunner.CALLING_THREAD).join().orThrow().ids();
  }

  @Override
  public SeriesValues read(Client client, NamespaceName hash, List<String> fields) {
    return SeriesValues.of(fields, node.serving().series().last(client.context(), hash, fields));
  }

  @Override
  public int seed(
      Client client, NamespaceName hash, List<SeriesCommand.Last> values, boolean ifAbsent) {
    return node.serving()
        .series()
        .seed(
            client.context(),
            hash,
            values,
            ifAbsent,
            () -> node.admission().require(client.context().caller(), Permission.MANAGE, hash));
  }

  @Override
  public int delete(Client client, NamespaceName hash, List<String> fields) {
    return node.serving().series().delete(client.context(), hash, fields);
  }

  @Override
  public SeriesPage list(Client client, NamespaceName hash, int limit, Optional<String> pageToken) {
    RequestContext context = client.context();
    return context
        .running()
        .inTurn(
            context.tenant(),
            () -> SeriesPage.of(node.serving().lines().series(context, hash, limit, pageToken)));
  }
}
