package io.tidemark.tools.snapshot;

import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.RestoreHistory;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of a restore that treat single namespaces differently. */
final class NamespaceBoundOptions {

  @Option(
      names = "--raise-namespace",
      paramLabel = "PATTERN=N",
      converter = BoundConverter.class,
      description =
          "Raise the matching sequences by N values instead of the general bound. PATTERN is NAME"
              + " or TENANT/NAME; both parts may end in *. Repeatable; the largest matching N"
              + " applies.")
  List<RestoreHistory.Bound> bounds = new ArrayList<>();

  @Option(
      names = "--no-hold",
      paramLabel = "PATTERN",
      converter = PatternConverter.class,
      description =
          "Let the matching namespaces continue without a hold. A retried ref or transaction can"
              + " then get a second ID, and a gapless sequence gets a gap. Repeatable.")
  List<NamespacePattern> noHolds = new ArrayList<>();

  @Option(
      names = "--hold",
      paramLabel = "PATTERN",
      converter = PatternConverter.class,
      description =
          "Hold the matching gapless sequences, although a wider --no-hold matches them."
              + " Repeatable.")
  List<NamespacePattern> holds = new ArrayList<>();

  @Option(
      names = "--allow-exhaustion",
      paramLabel = "PATTERN",
      converter = PatternConverter.class,
      description = "Accept that the bound uses up the matching sequences. Repeatable.")
  List<NamespacePattern> exhaustible = new ArrayList<>();

  static final class PatternConverter implements ITypeConverter<NamespacePattern> {
    @Override
    public NamespacePattern convert(String text) {
      return NamespacePattern.parse(text)
          .orElseThrow(() ->
              new TypeConversionException(
                  "'%s' is not a pattern like invoices, invoices-* or acme/*".formatted(text)));
    }
  }

  static final class BoundConverter implements ITypeConverter<RestoreHistory.Bound> {
    @Override
    public RestoreHistory.Bound convert(String text) {
      if (!text.matches("[^=]*=[0-9]{1,18}")) {
        throw new TypeConversionException(
            "'%s' is not a pattern and a number of values, like invoices=500".formatted(text));
      }
      int equals = text.indexOf('=');
      return new RestoreHistory.Bound(
          new PatternConverter().convert(text.substring(0, equals)),
          Long.parseLong(text.substring(equals + 1)));
    }
  }
}
