package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TerminalLayoutTest {
    private static Table queues() {
        return new Table(
                        Column.name("Queue", 0),
                        Column.name("Codec", 2),
                        Column.number("Size", 1),
                        Column.name("Paused", Column.WIDE_ONLY))
                .row("orders", "string", 3, false);
    }

    @Test
    void addsColumnsByRankAndKeepsTheirOrder() {
        assertThat(new TerminalLayout(queues(), 19).lines())
                .containsExactly("Queue   Size", "------  ----", "orders     3");
        assertThat(new TerminalLayout(queues(), 20).lines()).startsWith("Queue   Codec   Size");
        assertThat(new TerminalLayout(queues(), 200).omitsColumns()).isTrue();
        TerminalLayout wide = new TerminalLayout(queues(), TerminalLayout.UNLIMITED);
        assertThat(wide.lines()).startsWith("Queue   Codec   Size  Paused");
        assertThat(wide.omitsColumns()).isFalse();
    }

    @Test
    void wrapsTextBeforeNames() {
        Table table = new Table(Column.name("Name", 0), Column.text("Reason", 0))
                .row("n".repeat(50), "the payment service did not answer in time");
        assertThat(new TerminalLayout(table, 80).lines())
                .endsWith("n".repeat(50) + "  the payment service did not", " ".repeat(52) + "answer in time");
    }

    @Test
    void truncatesPreviewsUnlessWide() {
        Table table = new Table(Column.preview("Content", 0)).row("x".repeat(100));
        assertThat(new TerminalLayout(table, 80).lines()).endsWith("x".repeat(77) + "...");
        assertThat(new TerminalLayout(table, TerminalLayout.UNLIMITED).lines()).endsWith("x".repeat(100));
    }

    @Test
    void countsTerminalColumnsAndKeepsSurrogatePairs() {
        assertThat(TextWidth.wrap("\u6ce8\u6587\u6ce8", 5)).containsExactly("\u6ce8\u6587", "\u6ce8");
        assertThat(TextWidth.of("e\u0301")).isOne();
        String ideograph = Character.toString(0x20000);
        assertThat(TextWidth.wrap(ideograph.repeat(2), 3)).containsExactly(ideograph, ideograph);
    }

    @Test
    void emptyTableIsOneLine() {
        TerminalLayout layout =
                new TerminalLayout(new Table(Column.name("Queue", Column.WIDE_ONLY)).whenEmpty("no queues"), 80);
        assertThat(layout.lines()).containsExactly("no queues");
        assertThat(layout.omitsColumns()).isFalse();
    }
}
