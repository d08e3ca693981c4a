package io.ngrid.architecture;

import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.Figure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes the manual's tables of findings and figures. */
record StatusGenerator(GeneratedFiles files) {
    void generate() {
        for (FindingType.Section section : FindingType.Section.values()) {
            Stream<List<String>> rows = Stream.of(FindingType.values())
                    .filter(type -> type.section() == section)
                    .map(type -> List.of("`" + type.code() + "`", type.condition()));
            files.putBlock(
                    "docs/operate/findings.md",
                    section.name().toLowerCase(Locale.ROOT),
                    GeneratedFiles.table(List.of("code", "condition"), rows));
        }
        Stream<List<String>> figures = Stream.of(Figure.values())
                .map(figure ->
                        List.of("`" + figure.label() + "`", "`ngrid_" + figure.key() + "`", figure.description()));
        files.putBlock(
                "docs/operate/status.md",
                "figures",
                GeneratedFiles.table(List.of("row", "metric", "meaning"), figures));
    }
}
