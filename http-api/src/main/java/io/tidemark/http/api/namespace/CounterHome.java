package io.tidemark.http.api.namespace;

import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * The namespace of a Redis key.
 *
 * @param name the namespace
 * @param vacant whether it has yet to be created for the key. Until then, another spelling can take
 *     the name
 */
public record CounterHome(String name, Boolean vacant) {

  /** Finds a key's namespace, and refuses a second spelling that can't have one. Blocks. */
  public static CounterHome read(
      ServiceSet services,
      RequestContext context,
      NamespaceName name,
      @Nullable KeySpelling spelling,
      Consistency consistency) {
    return switch (services.redisKeys().home(context, name, spelling, consistency)) {
      case KeySpelling.Stored(NamespaceName stored) -> new CounterHome(stored.value(), false);
      case KeySpelling.Vacant(NamespaceName vacant) -> new CounterHome(vacant.value(), true);
      case KeySpelling.Refused(String detail) ->
          throw ProblemException.refused(Problem.Code.PRECONDITION_FAILED, detail);
    };
  }
}
