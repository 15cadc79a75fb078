package io.tidemark.redis.keyspace;

import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.id.GeneratedIds;
import io.tidemark.http.api.register.DeletedSeries;
import io.tidemark.http.api.register.SeedRequest;
import io.tidemark.http.api.register.SeededSeries;
import io.tidemark.http.api.register.SeriesList;
import io.tidemark.http.api.register.SeriesPage;
import io.tidemark.http.api.register.SeriesValues;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The hashes of an issuer, which it reaches through a voter's HTTP API. */
record ForwardedHashes(VoterApi voter) implements Hashes {

  @Override
  public List<String> take(Client client, NamespaceName hash, List<String> fields, int countEach) {
    client.context().progress().waitFor(Wait.VOTER);
    Map<String, Object> request =
        countEach == 1
            ? Map.of("namespace", hash.value(), "series", fields)
            : Map.of("namespace", hash.value(), "series", fields.getFirst(), "count", countEach);
    return Objects.requireNonNull(
        voter.post(client, "/generate", request, GeneratedIds.class).ids());
  }

  @Override
  public SeriesValues read(Client client, NamespaceName hash, List<String> fields) {
    return voter.post(client, path(hash, "/read"), new SeriesList(fields), SeriesValues.class);
  }

  @Override
  public int seed(
      Client client, NamespaceName hash, List<SeriesCommand.Last> values, boolean ifAbsent) {
    var seeds =
        values.stream().map(last -> new SeedRequest.SeriesSeed(last.name(), last.value())).toList();
    return voter
        .post(client, path(hash, "/seed"), new SeedRequest(seeds, ifAbsent), SeededSeries.class)
        .created();
  }

  @Override
  public int delete(Client client, NamespaceName hash, List<String> fields) {
    return voter
        .post(client, path(hash, "/delete"), new SeriesList(fields), DeletedSeries.class)
        .deleted();
  }

  @Override
  public SeriesPage list(Client client, NamespaceName hash, int limit, Optional<String> pageToken) {
    String query = "?limit=" + limit + pageToken.map(token -> "&page_token=" + token).orElse("");
    return voter.get(client, path(hash, query), SeriesPage.class);
  }

  private static String path(NamespaceName hash, String rest) {
    return "/v1/namespaces/%s/series%s".formatted(hash, rest);
  }
}
