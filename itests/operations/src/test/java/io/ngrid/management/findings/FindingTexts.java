package io.ngrid.management.findings;

/** Lets tests run the commands in the advice of findings without causing their conditions. */
public final class FindingTexts {
    private FindingTexts() {}

    public static String shellWord(String name) {
        return Findings.shellWord(name);
    }
}
