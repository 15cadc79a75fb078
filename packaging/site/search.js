// Corrects two things about the page that a search result opens.
{
  // mdBook highlights every word of the query, so "replace a node" would highlight each letter a.
  const results = document.getElementById("mdbook-searchresults");
  new MutationObserver(() => {
    for (const link of results.querySelectorAll("a")) {
      const words = new URLSearchParams(link.search).get("highlight").toLowerCase().split(" ");
      link.search = `highlight=${encodeURIComponent(words.filter(elasticlunr.stopWordFilter).join(" "))}`;
    }
  }).observe(results, { childList: true });

  // A result links to a heading, but an error code or a setting can be far down in its table.
  addEventListener("load", () => {
    const marks = [...document.querySelectorAll("main :target, main mark")];
    const first = marks[marks.findIndex((element) => element.matches(":target")) + 1];
    if (first?.closest("td") && first.getBoundingClientRect().bottom > innerHeight) {
      first.scrollIntoView({ block: "center" });
    }
  });
}
