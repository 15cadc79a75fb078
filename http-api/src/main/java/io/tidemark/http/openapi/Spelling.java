package io.tidemark.http.openapi;

import java.util.List;

/**
 * A parameter's name without case and punctuation, for recognizing near misses. A match refuses a
 * request, so the shorter a name is, the fewer slips count: {@code rev} is not {@code ref}, and
 * {@code data} is not {@code date}. Comparisons take linear time.
 */
record Spelling(String letters) {

  private static final Spelling DRY_RUN = of("dry_run");
  private static final List<String> NEGATIONS =
      List.of("nodry", "notdry", "nondry", "skipdry", "disabledry");

  private static final int SWAP_LENGTH_MIN = 3;
  private static final int OMISSION_LENGTH_MIN = 5;
  private static final int ANY_SLIP_LENGTH_MIN = 6;

  static Spelling of(String name) {
    StringBuilder letters = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      if (Character.isLetterOrDigit(name.charAt(i))) {
        letters.append(Character.toLowerCase(name.charAt(i)));
      }
    }
    return new Spelling(letters.toString());
  }

  /** Matches more than {@link #resembles}, because an ignored dry run does the most harm. */
  boolean meansDryRun() {
    return letters.equals("dry") || letters.contains(DRY_RUN.letters) || resembles(DRY_RUN);
  }

  /** Returns whether the name reverses its value, as {@code no_dry_run} does. */
  boolean negatesDryRun() {
    return NEGATIONS.stream().anyMatch(letters::contains);
  }

  /** Returns whether this is the known name, with at most one slip. */
  boolean resembles(Spelling known) {
    String name = known.letters;
    if (letters.equals(name) || (name.equals("ref") && letters.equals("reference"))) {
      return true;
    }
    if (name.length() < SWAP_LENGTH_MIN) {
      return false;
    }
    int at = 0;
    while (at < Math.min(letters.length(), name.length())
        && letters.charAt(at) == name.charAt(at)) {
      at++;
    }
    // Another first letter usually makes another word, as in "season" and "reason".
    boolean anyLetter = name.length() >= ANY_SLIP_LENGTH_MIN && at > 0;
    return switch (letters.length() - name.length()) {
      case -1 -> name.length() >= OMISSION_LENGTH_MIN && restMatches(at, name, at + 1);
      case 0 -> isSwap(at, name) || (anyLetter && restMatches(at + 1, name, at + 1));
      case 1 -> (anyLetter || isDoubledOrPlural(at)) && restMatches(at + 1, name, at);
      default -> false;
    };
  }

  private boolean isSwap(int at, String name) {
    return at + 1 < name.length()
        && letters.charAt(at) == name.charAt(at + 1)
        && letters.charAt(at + 1) == name.charAt(at)
        && restMatches(at + 2, name, at + 2);
  }

  private boolean isDoubledOrPlural(int at) {
    return (at > 0 && letters.charAt(at) == letters.charAt(at - 1))
        || (at == letters.length() - 1 && letters.charAt(at) == 's');
  }

  private boolean restMatches(int from, String name, int nameFrom) {
    return letters.regionMatches(from, name, nameFrom, name.length() - nameFrom);
  }
}
