package io.ngrid.spi.selector;

import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.AND;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.BETWEEN;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.EOF;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.ESCAPE;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.IN;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.IS;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.LIKE;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.NOT;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.OR;
import static shaded.io.ngrid.qpid.selector.parser.SelectorParserImplConstants.STRING_LITERAL;

import io.ngrid.api.Printable;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import shaded.io.ngrid.qpid.selector.filter.Expression;
import shaded.io.ngrid.qpid.selector.parser.ParseException;
import shaded.io.ngrid.qpid.selector.parser.SelectorParserImpl;
import shaded.io.ngrid.qpid.selector.parser.Token;
import shaded.io.ngrid.qpid.selector.parser.TokenMgrError;

/**
 * Prepares the text of a selector for the parser. It enforces the limits before anything recurses, takes out the patterns of {@code LIKE}, and
 * puts the operand of {@code NOT} in parentheses, because the parser reads {@code NOT a = 1} as {@code (NOT a) = 1}. Every problem is an
 * {@link IllegalArgumentException}.
 */
final class Source {
    private static final String HINT =
            ". Put a name with dots or hyphens in double quotes, and select by properties instead of XPath";

    private static final Set<String> SYMBOLS = Set.of("=", "<>", "<", "<=", ">", ">=", "+", "-", "*", "/", "%");
    private static final Set<Integer> WORDS = Set.of(NOT, AND, OR, BETWEEN, LIKE, IN, IS);

    /** A construct whose end is still to come. */
    private enum Open {
        PARENTHESIS,
        NEGATION,
        RANGE
    }

    private final List<Token> tokens = new ArrayList<>();
    private final List<Like> likes = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();
    private final Deque<Open> open = new ArrayDeque<>();
    private final StringBuilder prepared = new StringBuilder();
    private final boolean isLong;
    private int operators;
    private int alternatives;
    private boolean afterAlternative;

    /** @param isLong see {@link Condition#parseLong} */
    Source(String text, int maxLength, boolean isLong) {
        this.isLong = isLong;
        limit(text.length(), maxLength, "characters");
        // The final line break ends a comment.
        SelectorParserImpl lexer = new SelectorParserImpl(new StringReader(text + "\n"));
        try {
            for (Token token = lexer.getNextToken(); token.kind != EOF; token = lexer.getNextToken()) {
                tokens.add(token);
            }
        } catch (TokenMgrError e) {
            throw new IllegalArgumentException(
                    "it has an unexpected character or an unclosed quote. Put a name with special characters in double quotes",
                    e);
        }
        int next = 0;
        while (next < tokens.size()) {
            next = copy(next);
        }
        endNegations();
    }

    /** The patterns, from left to right. */
    List<Like> likes() {
        return likes;
    }

    /** The pattern of each {@code LIKE} and the sorted values of each {@code IN}, which the parsed form does not expose. */
    List<String> arguments() {
        return arguments;
    }

    Expression parse() {
        try {
            return new SelectorParserImpl(new StringReader(prepared.toString())).JmsSelector();
        } catch (StackOverflowError e) { // the parser prints a misplaced chain recursively for its own message
            throw new IllegalArgumentException("it is not a condition in the syntax of JMS" + HINT, e);
        } catch (ParseException | RuntimeException e) {
            throw new IllegalArgumentException(
                    "it is not a condition in the syntax of JMS"
                            + (e.getMessage() == null ? "" : " (" + Printable.value(e.getMessage()) + ")") + HINT,
                    e);
        }
    }

    /** Returns the index of the next token to copy. */
    private int copy(int index) {
        Token token = tokens.get(index);
        if (WORDS.contains(token.kind) || SYMBOLS.contains(token.image)) {
            count(token);
        }
        if (token.kind == AND && open.peek() == Open.RANGE) {
            open.pop();
        } else if (token.kind == AND || token.kind == OR) {
            endNegations();
        } else if (token.image.equals(")")) {
            endNegations();
            open.poll();
        }
        prepared.append(token.image).append(' ');
        if (token.image.equals("(")) {
            begin(Open.PARENTHESIS);
        } else if (token.kind == BETWEEN) {
            open.push(Open.RANGE);
        } else if (token.kind == NOT && isNegation(index)) {
            begin(Open.NEGATION);
            prepared.append("( ");
        } else if (token.kind == LIKE) {
            return takePattern(index + 1);
        } else if (token.kind == IN) {
            arguments.add(tokens.subList(index, tokens.size()).stream()
                    .takeWhile(next -> !next.image.equals(")"))
                    .filter(next -> next.kind == STRING_LITERAL)
                    .map(next -> next.image)
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" ")));
        }
        return index + 1;
    }

    /** A chain of {@code OR} is compiled without recursion, and one free operator per alternative adds only one level to it. */
    private void count(Token operator) {
        boolean isAlternative = isLong && operator.kind == OR;
        if (isAlternative) {
            limit(++alternatives, Condition.MAX_ALTERNATIVES, "OR operators");
        } else if (!afterAlternative) {
            limit(++operators, Condition.MAX_OPERATORS, "operators");
        }
        afterAlternative = isAlternative;
    }

    private static void limit(int count, int max, String what) {
        if (count > max) {
            throw new IllegalArgumentException("it has more than " + max + " " + what);
        }
    }

    private boolean isNegation(int index) {
        int next = kind(index + 1);
        return kind(index - 1) != IS && next != BETWEEN && next != LIKE && next != IN;
    }

    private void begin(Open construct) {
        open.push(construct);
        if (open.size() > Condition.MAX_NESTING) {
            throw new IllegalArgumentException("it is nested more than " + Condition.MAX_NESTING + " levels deep");
        }
    }

    private void endNegations() {
        while (open.peek() == Open.NEGATION) {
            open.pop();
            prepared.append(") ");
        }
    }

    private int takePattern(int index) {
        boolean escaped = kind(index + 1) == ESCAPE;
        String escape = escaped ? string(index + 2) : null;
        likes.add(new Like(string(index), escape));
        arguments.add(tokens.get(index).image + (escaped ? " " + tokens.get(index + 2).image : ""));
        prepared.append("'' ");
        return index + (escaped ? 3 : 1);
    }

    private String string(int index) {
        if (kind(index) != STRING_LITERAL) {
            throw new IllegalArgumentException("LIKE and ESCAPE must be followed by a text in single quotes");
        }
        String quoted = tokens.get(index).image;
        return quoted.substring(1, quoted.length() - 1).replace("''", "'");
    }

    private int kind(int index) {
        return index >= 0 && index < tokens.size() ? tokens.get(index).kind : EOF;
    }
}
