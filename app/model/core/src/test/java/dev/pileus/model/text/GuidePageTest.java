package dev.pileus.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.GuidePage.Heading;
import dev.pileus.model.text.GuidePage.Paragraph;
import dev.pileus.model.text.GuidePage.Span;
import dev.pileus.model.text.GuidePage.Style;
import dev.pileus.model.text.GuidePage.Table;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuidePageTest {
    @Test
    void readsHeadingsListsAndLinksWithoutPictures() {
        var page =
                GuidePage.parse("# Title\n\n![A map](map.png)\n\n- [Map](map.md)\n1. **Go**`now`");

        assertThat(page.blocks())
                .containsExactly(
                        new Heading("Title"),
                        new Paragraph(List.of(plain("• "), new Span(Style.LINK, "Map", "map.md"))),
                        new Paragraph(
                                List.of(
                                        plain("1. "),
                                        new Span(Style.STRONG, "Go", ""),
                                        new Span(Style.CODE, "now", ""))));
    }

    @Test
    void joinsTheLinesOfAParagraphButNotOfCode() {
        assertThat(GuidePage.parse("a\nb\n```\n# c\n```").blocks())
                .containsExactly(
                        new Paragraph(List.of(plain("a"), plain(" b"))),
                        new Paragraph(List.of(new Span(Style.CODE, "# c", ""))));
    }

    @Test
    void readsATable() {
        assertThat(GuidePage.parse("| a | b |\n|---|---|\n| c | d |").blocks())
                .containsExactly(
                        new Table(
                                List.of(
                                        List.of(cell("a"), cell("b")),
                                        List.of(cell("c"), cell("d")))));
    }

    private static Paragraph cell(String text) {
        return new Paragraph(List.of(plain(text)));
    }

    private static Span plain(String text) {
        return new Span(Style.PLAIN, text, "");
    }
}
