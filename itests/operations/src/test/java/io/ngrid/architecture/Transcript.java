package io.ngrid.architecture;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A command line for Karaf's shell in a code block of the manual.
 *
 * @param output the lines up to the next command, or to the end of the block
 */
record Transcript(String page, String command, List<String> output) {
    private static final String PROMPT = "karaf@root()> ";
    private static final Pattern RULE = Pattern.compile("-{2,}(?:(?: {2}|\\+)-{2,})+");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");

    /** A table in a block without a command gives a transcript with an empty command. */
    static List<Transcript> parse(String page, String text) {
        List<Transcript> all = new ArrayList<>();
        for (MatchResult block : Manual.matches(Manual.CODE_BLOCK, text)) {
            Transcript current = new Transcript(page, "", new ArrayList<>());
            all.add(current);
            for (String indented : block.group(3).lines().toList()) {
                String line = indented.replaceFirst("^" + block.group(1), "");
                if (line.startsWith(PROMPT) || line.matches("ngrid:[a-z-]+( .*)?")) {
                    String command = line.replace(PROMPT, "").replaceFirst(" +# .*", "");
                    current = new Transcript(page, command, new ArrayList<>());
                    all.add(current);
                } else {
                    current.output.add(line);
                }
            }
        }
        all.removeIf(each -> each.command.isEmpty() && headings(each.output).isEmpty());
        return all;
    }

    /** The words of the command up to a pipe, without their quotes. */
    List<String> words() {
        return Manual.matches(WORD, command).stream()
                .map(word -> word.group(3) == null
                        ? word.group().substring(1, word.group().length() - 1)
                        : word.group())
                .takeWhile(word -> !word.equals("|"))
                .toList();
    }

    /** Returns the heading of each table with single spaces. For a table of properties, the names of its rows follow. */
    static List<String> headings(List<String> output) {
        List<String> headings = new ArrayList<>();
        for (int i = 1; i < output.size(); i++) {
            if (RULE.matcher(output.get(i)).matches()) {
                String heading = output.get(i - 1).strip().replaceAll(" +", " ");
                headings.add(heading);
                if (heading.startsWith("Property ")) {
                    headings.addAll(rowNames(output.subList(i + 1, output.size()), output.get(i)));
                }
            }
        }
        return headings;
    }

    /** Stops at a line without a gap after the first column, such as an element's content. */
    private static List<String> rowNames(List<String> rows, String rule) {
        int width = rule.split("[ +]", 2)[0].length();
        return rows.stream()
                .takeWhile(
                        row -> row.length() > width + 1 && row.substring(width).matches("(  |\\| ).*"))
                .map(row -> row.substring(0, width).strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }

    @Override
    public String toString() {
        return page + ": " + command;
    }
}
