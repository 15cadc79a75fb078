package io.tidemark.importer.document;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The columns that tell two invoices from two line items of one. The position of a missing one is
 * -1.
 *
 * @param total that of the whole invoice; a plain "Total" may be a line's
 */
public record InvoiceColumns(int customer, int total, boolean hasLineItems) {

  private static final Pattern CUSTOMER =
      Vocabulary.anyOf(
"""
(?:customer|client|contact|buyer|debtor|partner|party|company|bill(?:ed|ing)?(?: to)?) ?name,
(?:customer|client|buyer|debtor|partner|party) ?(?:id|no|nr|number|code)?, (?:bill|billed|sold) to,
(?:kund(?:en?)?|debitor(?:en)?|klant|debiteur) ?(?:name|naam|namn|navn|nr|nummer)?,
(?:rechnungs)?empfanger, (?:(?:nom|nome|nombre|code) )?(?:d(?:u|o|el?) )?cliente?,
raz[oa][no] social, ra(?:gione|ison) sociale, klient, kontrahent, nabywca, odberatel, asiakas,
musteri, vevo, клиент, покупатель, контрагент, 客户(?:名称)?, 顧客名?, 取引先名?
""");

  private static final Pattern TOTAL =
      Vocabulary.anyOf(
"""
(?:invoice|document|grand) ?total, invoice ?(?:amount|value), rechnungs(?:betrag|summe),
factuur(?:bedrag|totaal), totale? (?:factur[ea]|fatt?ura|documento)
""");

  /** The lines of an invoice, or of its entry in a journal. */
  private static final Pattern LINE_ITEM =
      Vocabulary.anyOf(
"""
(?:.* )?(?:line ?item|line|item|produ[ck]?t[oa]?|produit|prodotto|sku|qty|quantity|unit)(?: .*)?,
arti[ck].*, pos(?:ition)?, menge, anzahl, quantit[ea], quantidade, cantidad, aa?ntall?, ilosc,
description, bezeichnung, designation, descri(?:pcion|zione|cao), omschrijving, service,
account, konto, compte(?: ?num)?, debit, soll(?: .*)?, (?:vat|tax) rate, steuersatz
""");

  public static InvoiceColumns of(List<String> headings) {
    List<String> words = headings.stream().map(Vocabulary::words).toList();
    return new InvoiceColumns(
        find(CUSTOMER, words), find(TOTAL, words), find(LINE_ITEM, words) >= 0);
  }

  private static int find(Pattern heading, List<String> words) {
    return IntStream.range(0, words.size())
        .filter(i -> heading.matcher(words.get(i)).matches())
        .findFirst()
        .orElse(-1);
  }
}
