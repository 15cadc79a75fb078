package io.tidemark.importer.document;

import static io.tidemark.importer.document.ReadFile.PLAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.file.SuggestedOption;
import java.io.IOException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the reader asks instead of guessing, and how it takes the answers. */
final class QuestionsTest {

  private static final List<String> NO =
      List.of(
          ("|0|false|ONWAAR|FAŁSZ|FALSKT|ЛОЖЬ|否|Tidak|T|EPÄTOSI|NA|NaT|nan|#N/A|?|☐|-1|2|Not"
               + " cancelled|Cancelled: no|void?|1970-01-01|1969-12-31"
               + " 19:00|1899-12-30|1900-01-01|00.01.1900|"
               + "9999-12-31|2099-12-31|0000-00-00|0001-01-01T00:00:00Z|2000-01-01|01/01/00|12/30/99|01.01.04|25569|36526|2958465|19000101|99991231|12:00:00"
               + " AM|1.5")
              .split("\\|"));
  private static final List<String> YES =
      List.of("true|WAAR|Sí|x|Void|ИСТИНА|是|sent twice|2026-03-20|20.3.26|46101".split("\\|"));

  private static ReadFile read(String text, String... options) throws IOException {
    return ReadFile.of(
        PLAIN,
        text,
        Stream.concat(Stream.of("column id=No"), Stream.of(options)).toArray(String[]::new));
  }

  private static List<String> cancelled(ReadFile file) {
    return file.rows().stream().filter(DocumentRow::isCancelled).map(DocumentRow::id).toList();
  }

  private static void assertAsks(String words, ReadFile file) {
    assertTrue(file.problems().toString().contains(words), file.problems()::toString);
  }

  private static String any(List<String> values, Random random) {
    return values.get(random.nextInt(values.size()));
  }

  @Test
  void randomMarksNeverCancelAValidDocumentAndTrueAnswersGiveTheTrueStates() throws Exception {
    Random random = new Random(7);
    for (int run = 0; run < 500; run++) {
      String heading = any(List.of("Cancelled", "Void Date", "voided_at", "Stornogrund"), random);
      String no = any(NO, random);
      String date = any(List.of("", "2026-03-13", "13.03.2026"), random);
      String text =
          "No;Date;%s\n1;%2$s;%3$s\n2;%2$s;%4$s\n3;%2$s;%3$s"
              .formatted(heading, date, no, any(YES, random));
      List<String> options = new ArrayList<>();
      if (random.nextBoolean()) {
        options.add("cancelled_if " + heading);
      }
      ReadFile unanswered = read(text, options.toArray(String[]::new));
      assertTrue(List.of("2").containsAll(cancelled(unanswered)), text);

      for (SuggestedOption question : unanswered.findings().remedies()) {
        assertTrue(question.needsAnswer(), text);
        options.add(
            "state "
                + (question.value().endsWith(": " + no + "=issued")
                    ? question.value()
                    : question.alternatives().getFirst()));
      }
      ReadFile answered = read(text, options.toArray(String[]::new));
      assertEquals(List.of(), answered.problems(), text);
      assertEquals(List.of("2"), cancelled(answered), text);
    }
  }

  @Test
  void aDateCancelsOnlyBetweenTheDocumentsDateAndToday() throws Exception {
    ReadFile file =
        read(
            """
            No,Date,Void date
            1,2026-03-13,2026-03-20
            2,2026-03-13,2025-06-01
            3,,2027-06-01
            4,,1
            """);

    assertEquals(List.of("1"), cancelled(file));
    assertEquals(3, file.problems().size());
  }

  @Test
  void reasonsShareAQuestionButAPlaceholderAmongThemHasItsOwn() throws Exception {
    String text =
        IntStream.rangeClosed(1, 100)
            .mapToObj(i -> i + "," + (i <= 30 ? "ticket " + i : "keiner"))
            .collect(Collectors.joining("\n", "No,Void reason\n", ""));

    assertEquals("state Void reason: keiner=issued", read(text).remedies().getFirst());
    assertEquals(7, read(text).problems().size());
    ReadFile answered = read(text, "state keiner=issued", "state Void reason: *=cancelled");
    assertEquals(100, answered.documents().size());
    assertEquals(30, cancelled(answered).size());
  }

  @Test
  void anAnswerAboutTheStatusSaysNothingAboutAMark() throws Exception {
    assertAsks("may or may not", read("No,Status,Void\n1,paid,2", "state 2=cancelled"));
  }

  @Test
  void aMarkThatContradictsTheStatusCanBeAnsweredEitherWay() throws Exception {
    String text = "No,Status,Void\n1,paid,yes";

    assertEquals(List.of("1 cancelled"), read(text, "cancelled_if Void").documents());
    assertEquals(List.of("1 issued"), read(text, "cancelled_if Void=(never)").documents());
  }

  @Test
  void theFirstAnswersNeitherCancelNorLeaveOutADocument() throws Exception {
    for (String text :
        List.of(
            "No,Status\n1,Cancellation refused\n2,İptal edilmedi",
            "No,Status,Void\n1,paid,yes\n2,paid,",
            "No,Subscription\n1,cancelled\n2,monthly",
            "No,Memo\n1,Cancelado\n2,Debe",
            "No,Name\n1,Oak\n2,",
            "No,Void\n1,X\n2,O",
            "No,Void\n1,Tak\n2,Ya",
            "No,Void\n1,1\n2,2")) {
      ReadFile answered = read(text, read(text).remedies().toArray(String[]::new));

      assertEquals(2, answered.documents().size(), text);
      assertEquals(List.of(), cancelled(answered), text);
    }
    assertAsks("has 'x'", read("No,Void\n1,x\n2,✓"));
  }

  @Test
  void aComparisonWarnsOfWhatIsImplausible() throws Exception {
    for (String text :
        List.of(
            "No,Status\n1,void\n2,void\n3,void",
            "No,Date\n1,2027-01-15",
            "No,Date\n1,2026-01-15\n2,",
            "No,Void reason\n1,sent twice\n2,")) {
      ReadFile file = ReadFile.compared(text);

      assertEquals(List.of(), file.problems(), text);
      assertTrue(
          file.warnings().getLast().endsWith(read(text).problems().getFirst().detail()), text);
    }
    assertEquals(List.of("1"), cancelled(ReadFile.compared("No,Void reason\n1,twice\n2,")));
    assertAsks("ONWAAR", ReadFile.compared("No,Void\n1,ONWAAR\n2,WAAR"));
  }

  @Test
  void aCancellationColumnInAnotherLanguageGetsAWarning() throws Exception {
    for (String heading :
        "Mitätöity İptal Zrušeno Ακυρώθηκε Аннулирован 取消 Sztornó".split(" ", -1)) {
      ReadFile file = read("No,Status," + heading + "\n1,paid,\n2,paid,x");

      assertTrue(file.warnings().getLast().contains("--cancelled-if '" + heading), heading);
    }
  }

  @Test
  void canceladoMayMeanPaid() throws Exception {
    String text = "No,Estado\n1,Cancelado\n2,Anulado";

    assertAsks("may mean paid", read(text));
    assertAsks("may mean paid", read("No,Estado\n1,Cancelada\n2,Pendiente"));
    assertAsks("may or may not", read("No,Cancelado,Anulado\n1,Sí,No"));
    assertEquals(
        List.of("1 issued", "2 cancelled"), read(text, "state Cancelado=issued").documents());
    assertEquals(
        List.of("1 cancelled", "2 issued"), read(text.replace("Anulado", "Vigente")).documents());
  }

  @Test
  void aMostlyCancelledFileNeedsAConfirmationThatIsNeverSuggested() throws Exception {
    String text = "No,Status\n1,void\n2,void\n3,void\n4,paid";

    assertAsks("3 of 4", read(text));
    assertEquals(List.of(), read(text).remedies());
    assertEquals(4, read(text, "allow_mostly_cancelled true").documents().size());
    assertEquals(List.of(), read("No,Status\n1,void\n1,void\n1,void\n2,paid").problems());
  }

  @Test
  void anExportIsNotQuestioned() throws Exception {
    String text =
        IntStream.rangeClosed(1, 4)
            .mapToObj(i -> i + ",,,,,2031-01-01,cancelled,2026-01-01T00:00:00Z,root")
            .collect(
                Collectors.joining(
                    "\n", "id,ref,transaction,series,period,date,state,issued_at,by\n", ""));

    assertEquals(4, ReadFile.of(PLAIN, text).documents().size());
  }

  @Test
  void aDraftThatCountsAsADocumentIsCheckedWhateverItsNumber() throws Exception {
    String text = "No,Status,Name\n1,paid,Oak\nD-2,Draft,Elm\nDraft 3,Draft,Ash\n,Draft,Fir";

    assertEquals(Map.of("draft", 3), read(text).skipped());
    assertEquals(Map.of("draft", 3), read(text, "state Draft=skip").skipped());
    for (String state : List.of("issued", "cancelled")) {
      ReadFile file = read(text, "state Draft=" + state);

      assertEquals(List.of("1 issued", "D-2 " + state, "Draft 3 " + state), file.documents());
      assertTrue(file.warnings().getLast().startsWith("row 5 has no number"));
    }
  }

  @Test
  void aRowWithAStatusThatTheUserHasExplainedIsNoNote() throws Exception {
    assertEquals(
        List.of("1 issued", "Rechnung 2 issued"),
        read("No,Status\n1,paid\nRechnung 2,Shelved", "state Shelved=issued").documents());
  }

  @Test
  void anImplausibleDateNeedsAConfirmation() throws Exception {
    for (String date : List.of("15/01/2569", "2026-12-22", "1980-01-01")) {
      assertAsks("--allow-unusual-dates", read("No,Date\n1," + date));
      assertEquals(List.of(), read("No,Date\n1," + date, "allow_unusual_dates true").problems());
    }
    assertAsks("too old to record", read("No,Date\n1,1970-01-01"));
    assertEquals(List.of(), read("No,Date\n1,2026-12-21").problems());
  }

  @Test
  void anotherColumnContradictsAnOrderOfDayAndMonth() throws Exception {
    String text = "No,Date,Due\n1,01/05/2025,01/19/2025";

    assertEquals(List.of("date_format mdy"), read(text).remedies());
    assertFalse(read(text).findings().remedies().getFirst().needsAnswer());
    assertEquals(List.of("date_format mdy"), read(text.replace('/', '.')).remedies());
    assertAsks("the column 'Due'", read(text, "date_format dmy"));
    assertEquals(
        List.of("1 2025-05-01"),
        read(text, "date_format dmy", "allow_unusual_dates true").documents());
    assertEquals(List.of(), read(text + "\n2,13/05/2025,", "date_format dmy").problems());
  }

  @Test
  void randomDatesAreReadRightOrAskedAbout() throws Exception {
    Random random = new Random(8);
    for (int run = 0; run < 300; run++) {
      String pattern =
          any(
              List.of("dd.MM.yy", "yy.MM.dd", "MM.dd.yyyy", "M/d/yy", "d/M/yyyy", "yy-MM-dd"),
              random);
      DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
      LocalDate day = LocalDate.of(2020, 1, 1).plusDays(random.nextInt(2_400));
      StringBuilder text = new StringBuilder("No,Date,Due");
      List<String> expected = new ArrayList<>();
      for (int i = 1; i <= 4; i++) {
        day = day.plusDays(1 + random.nextInt(5));
        text.append("\n%d,%s,%s".formatted(i, format.format(day), format.format(day.plusDays(14))));
        expected.add(i + " " + day);
      }
      ReadFile file = read(text.toString());

      assertTrue(!file.problems().isEmpty() || file.documents().equals(expected), text::toString);
      assertEquals(expected, read(text.toString(), "date_format " + pattern).documents());
    }
  }

  @Test
  void numbersThatWereFilledInAheadAreAQuestion() throws Exception {
    String text = "No,Name,Total\n1,Oak,5\n2,,\n3,Elm,7\n4,,0.00\n5,,\nTotal,,12";

    assertEquals(List.of(5, 6), read(text).problems().getFirst().rows());
    assertEquals(List.of("1", "2", "3"), read(text, "state (only a number)=skip").documents());
    assertEquals(5, read(text, "state (only a number)=issued").documents().size());
    assertEquals(3, read("No,Status\n1,void\n2,\n3,").documents().size());
  }

  @Test
  void aWarningCountsTheCancellationsThatAreNotRead() throws Exception {
    assertTrue(
        read("No,Party\n1,(cancelled)\n2,(cancelled)\n3,Oak\n4,Elm")
            .warnings()
            .getLast()
            .endsWith("(2 such cells)"));
  }
}
