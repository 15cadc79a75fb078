package io.tidemark.template;

/** A part of a template. */
sealed interface Token {

  /** Returns the minimum printed width, at least 1. */
  int widthMin();

  /** Returns the maximum printed width. */
  int widthMax();

  /** Returns the characters that it may print. */
  AsciiSet alphabet();

  /** Returns the characters that it may begin with. */
  default AsciiSet first() {
    return alphabet();
  }

  /** Returns the characters that it may end with. */
  default AsciiSet last() {
    return alphabet();
  }

  default boolean isFixedWidth() {
    return widthMin() == widthMax();
  }

  /** Returns its source text in the template. */
  String text();

  /**
   * Returns whether it was added after the first version of templates, so older nodes reject it.
   */
  default boolean isExtendedSyntax() {
    return false;
  }

  /** Literal text. */
  record Literal(String text) implements Token {

    @Override
    public int widthMin() {
      return text.length();
    }

    @Override
    public int widthMax() {
      return text.length();
    }

    @Override
    public AsciiSet alphabet() {
      return AsciiSet.of(text);
    }

    @Override
    public AsciiSet first() {
      return AsciiSet.of(text.substring(0, 1));
    }

    @Override
    public AsciiSet last() {
      return AsciiSet.of(text.substring(text.length() - 1));
    }
  }

  /**
   * The sequence value.
   *
   * @param widthMin the width that it is padded to
   * @param widthMax the maximum width; wider values can't be printed
   */
  record Sequence(String text, int widthMin, int widthMax, NumberBase base) implements Token {

    @Override
    public AsciiSet alphabet() {
      return base.alphabet();
    }
  }

  /** The value of the line under a keyed permutation of all numbers of the width. */
  record Opaque(String text, int width, NumberBase base) implements Token {

    @Override
    public int widthMin() {
      return width;
    }

    @Override
    public int widthMax() {
      return width;
    }

    @Override
    public AsciiSet alphabet() {
      return base.alphabet();
    }
  }

  /**
   * A field of the period's or the document's date.
   *
   * @param widthMin the width that it is padded to
   */
  record Date(String text, DateField field, int widthMin) implements Token {

    @Override
    public boolean isExtendedSyntax() {
      return field.isExtendedSyntax();
    }

    @Override
    public int widthMax() {
      return field.width();
    }

    @Override
    public AsciiSet alphabet() {
      return AsciiSet.DIGITS;
    }
  }

  /** Check digits over the rest of the ID. */
  record Check(String text, Checksum checksum) implements Token {

    @Override
    public boolean isExtendedSyntax() {
      return checksum.isExtendedSyntax();
    }

    @Override
    public int widthMin() {
      return checksum.width();
    }

    @Override
    public int widthMax() {
      return checksum.width();
    }

    @Override
    public AsciiSet alphabet() {
      return AsciiSet.DIGITS;
    }
  }

  /** Random symbols. Uniqueness does not depend on them. */
  record Random(String text, int width, NumberBase base) implements Token {

    @Override
    public int widthMin() {
      return width;
    }

    @Override
    public int widthMax() {
      return width;
    }

    @Override
    public AsciiSet alphabet() {
      return base.alphabet();
    }
  }

  /** The series that the request names. */
  record Series(String text) implements Token {

    static final AsciiSet ALPHABET =
        AsciiSet.of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-");

    @Override
    public int widthMin() {
      return 1;
    }

    @Override
    public int widthMax() {
      return Template.SERIES_LENGTH_MAX;
    }

    @Override
    public AsciiSet alphabet() {
      return ALPHABET;
    }
  }

  /** The name of the issuing node. */
  record Node(String text) implements Token {

    private static final AsciiSet ALPHABET = AsciiSet.of("abcdefghijklmnopqrstuvwxyz0123456789._-");

    @Override
    public int widthMin() {
      return 1;
    }

    @Override
    public int widthMax() {
      return Template.NODE_LENGTH_MAX;
    }

    @Override
    public AsciiSet alphabet() {
      return ALPHABET;
    }
  }

  /** The cluster's epoch. */
  record Epoch(String text) implements Token {

    @Override
    public int widthMin() {
      return 1;
    }

    @Override
    public int widthMax() {
      return NumberBase.BASE10.widthMax();
    }

    @Override
    public AsciiSet alphabet() {
      return AsciiSet.DIGITS;
    }
  }
}
