package io.ngrid.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A fault to inject into a consumer's ledger, to demonstrate that the comparison detects it. */
enum LedgerFault {
    /** Removes one element. */
    LOST,
    /** Duplicates one element. */
    DOUBLED,
    /** Swaps two adjacent elements. */
    SWAPPED;

    void inject(Path ledger) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(ledger));
        // distinct positions, since faults can be combined
        int position = lines.size() * (ordinal() + 1) / (values().length + 1);
        switch (this) {
            case LOST -> lines.remove(position);
            case DOUBLED -> lines.add(position, lines.get(position));
            case SWAPPED -> lines.add(position - 1, lines.remove(position));
        }
        Files.write(ledger, lines);
    }
}
