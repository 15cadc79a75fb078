// Draws the Mermaid diagrams. The library is large, so only pages with a diagram load it.
{
  const diagrams = document.querySelectorAll(".mermaid");
  if (diagrams.length > 0) {
    const script = document.createElement("script");
    script.src = `${path_to_root}mermaid.tiny.js`;
    script.onload = async () => {
      for (const diagram of diagrams) {
        diagram.textContent = diagram.dataset.source;
      }
      mermaid.initialize({ startOnLoad: false, theme: "neutral" });
      await mermaid.run();
      // The diagrams have moved the headings below them.
      document.querySelector(":target")?.scrollIntoView();
    };
    document.head.append(script);
  }
}
