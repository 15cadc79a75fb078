package io.tidemark.node.issue;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.layout.NanoIdText;
import io.tidemark.layout.Uuid4Layout;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.RandomBits;
import io.tidemark.node.issue.window.StampPrinter;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Issues {@code uuid4} and {@code nanoid}, which are only probabilistically unique and need no
 * reservation.
 */
final class RandomIdGenerator implements IdGenerator {

  private final Kind kind;
  private final BiConsumer<RandomBits, IdText> printer;
  private final IssuingContext context;

  RandomIdGenerator(Kind kind, Form form, IssuingContext context) {
    this.kind = kind;
    this.printer = printer(kind, form);
    this.context = context;
  }

  private static BiConsumer<RandomBits, IdText> printer(Kind kind, Form form) {
    if (kind == Kind.UUID4 && form instanceof Form.Rendered(var rendering)) {
      return (random, text) ->
          StampPrinter.addUuid(
              rendering, Uuid4Layout.most(random.next()), Uuid4Layout.least(random.next()), text);
    }
    if (kind == Kind.NANOID) {
      return (random, text) -> text.add(NanoIdText.format(random.next(), random.next()));
    }
    throw new IllegalArgumentException("%s as %s is not random".formatted(kind, form));
  }

  @Override
  public Kind kind() {
    return kind;
  }

  @Override
  public Result<IdText> tryIssue(int count, IdText text) {
    for (int i = 0; i < count; i++) {
      printer.accept(context.secure(), text);
    }
    context.metrics().issued(kind, count);
    return text.success();
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    IdText text = new IdText();
    tryIssue(count, text);
    return Result.of(text.ids());
  }
}
