package io.ngrid.management.operations;

import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ChangeResult.Simple;
import java.util.Map;

/** The result of changing the settings of a queue, topic or map. */
record SettingsChange(boolean changed, Map<String, String> before, Map<String, String> after) {
    ChangeResult result() {
        return changed ? Simple.CHANGED : Simple.UNCHANGED;
    }

    /** For the audit trail. */
    String detail() {
        return (result().summary() + " " + SettingsText.differences(before, after)).strip();
    }
}
