package io.ngrid.spi.selector;

import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import shaded.io.ngrid.qpid.selector.filter.BinaryExpression;
import shaded.io.ngrid.qpid.selector.filter.ConstantExpression;
import shaded.io.ngrid.qpid.selector.filter.Expression;
import shaded.io.ngrid.qpid.selector.filter.PropertyExpression;
import shaded.io.ngrid.qpid.selector.filter.UnaryExpression;

/**
 * Writes a parsed selector so that its spellings give the same text: spaces, comments, the case of keywords, redundant parentheses, the
 * notation of numbers, and the order of operands where it has no effect.
 */
final class NormalForm {
    private static final Set<String> SYMMETRIC = Set.of("=", "*", "+");

    private final Iterator<String> arguments;

    /** @param arguments see {@link Source#arguments} */
    NormalForm(List<String> arguments) {
        this.arguments = arguments.iterator();
    }

    String of(Expression expression) {
        if (expression instanceof ConstantExpression constant) {
            Object value = constant.getValue();
            return value instanceof String text
                    ? quoted(text, "'")
                    : value instanceof Number number ? of(number) : String.valueOf(value);
        }
        if (expression instanceof PropertyExpression property) {
            return quoted(property.getName(), "\"");
        }
        return expression instanceof UnaryExpression unary ? unary(unary) : binary((BinaryExpression) expression);
    }

    private static String of(Number number) {
        return Double.isFinite(number.doubleValue())
                ? new BigDecimal(number.toString()).stripTrailingZeros().toString()
                : number.toString();
    }

    private static String quoted(String text, String quote) {
        return quote + text.replace(quote, quote + quote) + quote;
    }

    private String unary(UnaryExpression expression) {
        String symbol = expression.getExpressionSymbol();
        String operand = of(expression.getRight());
        return switch (symbol) {
            case "" -> operand;
            case "NOT", "-" -> symbol + "(" + operand + ")";
            default -> symbol + "(" + operand + " " + arguments.next() + ")";
        };
    }

    private String binary(BinaryExpression expression) {
        String symbol = expression.getExpressionSymbol();
        if (symbol.equals("AND") || symbol.equals("OR")) {
            SortedSet<String> operands = new TreeSet<>();
            collect(expression, symbol, operands);
            return operands.size() == 1 ? operands.first() : symbol + "(" + String.join(" ", operands) + ")";
        }
        String left = of(expression.getLeft());
        String right = of(expression.getRight());
        boolean swap = symbol.startsWith(">") || (SYMMETRIC.contains(symbol) && left.compareTo(right) > 0);
        return symbol.replace('>', '<') + "(" + (swap ? right + " " + left : left + " " + right) + ")";
    }

    private void collect(Expression expression, String symbol, Set<String> operands) {
        if (expression instanceof BinaryExpression binary
                && binary.getExpressionSymbol().equals(symbol)) {
            collect(binary.getLeft(), symbol, operands);
            collect(binary.getRight(), symbol, operands);
        } else {
            operands.add(of(expression));
        }
    }
}
