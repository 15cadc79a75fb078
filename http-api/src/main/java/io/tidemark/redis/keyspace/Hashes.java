package io.tidemark.redis.keyspace;

import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.api.register.SeriesPage;
import io.tidemark.http.api.register.SeriesValues;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.redis.keyspace.Keyspace.Client;
import java.util.List;
import java.util.Optional;

/**
 * The fields of hashes, for a caller that is already authorized. Thread-safe; the methods block,
 * and throw a {@link ProblemException}.
 */
public interface Hashes {

  /** Takes this many numbers of each field, all or none, and returns them in order. */
  List<String> take(Client client, NamespaceName hash, List<String> fields, int countEach);

  SeriesValues read(Client client, NamespaceName hash, List<String> fields);

  /**
   * Returns how many fields it created. To raise one, the caller needs the permission to manage.
   */
  int seed(Client client, NamespaceName hash, List<SeriesCommand.Last> values, boolean ifAbsent);

  /** Returns how many fields it deleted. */
  int delete(Client client, NamespaceName hash, List<String> fields);

  SeriesPage list(Client client, NamespaceName hash, int limit, Optional<String> pageToken);
}
