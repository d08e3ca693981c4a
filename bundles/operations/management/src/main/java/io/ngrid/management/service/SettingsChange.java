package io.ngrid.management.service;

import java.util.Map;

/** The result of changing the settings of a queue, topic or map. */
record SettingsChange(boolean changed, Map<String, String> before, Map<String, String> after) {
    /** For the caller. Scripts match this text. */
    String summary() {
        return changed ? "changed" : "nothing to change";
    }

    /** For the audit trail. */
    String detail() {
        return (summary() + " " + SettingsText.differences(before, after)).strip();
    }
}
