package io.tidemark.http.api.namespace;

import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.ServiceSet;
import io.tidemark.node.namespace.NamespaceReadService.Listed;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;

/**
 * What the Redis port needs to know to revive a deleted key.
 *
 * @param start its first value
 * @param highWaterMark the first value that was never reserved
 */
public record DeletedCounter(@LongAsString Long start, @LongAsString Long highWaterMark) {

  /**
   * Reads a deleted namespace that could serve as a Redis key, as any unused sequence can. Blocks.
   */
  public static DeletedCounter read(
      ServiceSet services, RequestContext context, NamespaceName name) {
    Listed listed = services.namespaceReads().findDeleted(context, name).orElse(null);
    SequenceRule rule = listed == null ? null : listed.namespace().rule().sequence();
    if (listed == null
        || rule == null
        || (listed.namespace().isFrozen() && !RedisKeyService.isPlain(rule))) {
      throw ProblemException.refused(
          Problem.Code.NAMESPACE_NOT_FOUND, "there is no deleted counter named %s".formatted(name));
    }
    return new DeletedCounter(rule.start(), listed.highWaterMark().orElse(rule.start()));
  }
}
