package io.ngrid.spi.selector;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.qpid.selector.filter.BinaryExpression;
import shaded.io.ngrid.qpid.selector.filter.BooleanExpression;
import shaded.io.ngrid.qpid.selector.filter.ConstantExpression;
import shaded.io.ngrid.qpid.selector.filter.Expression;
import shaded.io.ngrid.qpid.selector.filter.FilterException;
import shaded.io.ngrid.qpid.selector.filter.Filterable;
import shaded.io.ngrid.qpid.selector.filter.PropertyExpression;
import shaded.io.ngrid.qpid.selector.filter.UnaryExpression;

/**
 * Turns the parser's tree into terms. Qpid JMS only validates selectors with that tree. Its evaluation lacks the three-valued logic of JMS, so
 * that {@code a <> 1} is true without {@code a}, and it throws for operands of the wrong type.
 */
final class Terms {
    private final Iterator<Like> likes;

    Terms(List<Like> likes) {
        this.likes = likes.iterator();
    }

    /**
     * Compiles a whole selector, or an operand of its logical operators. A predicate on a value that is not known yet gets the result that
     * favours a match, so the selector fails only if no such value could make it true.
     *
     * @param favourable false below an odd number of negations
     * @throws IllegalArgumentException if an operator cannot have its operands
     */
    Term condition(Expression expression, boolean favourable) {
        if (expression instanceof UnaryExpression unary
                && unary.getExpressionSymbol().equals("NOT")) {
            Term operand = condition(unary.getRight(), !favourable);
            return evaluation -> operand.evaluate(evaluation) instanceof Boolean truth ? Boolean.valueOf(!truth) : null;
        }
        if (expression instanceof BinaryExpression binary && isLogical(binary.getExpressionSymbol())) {
            return logic(
                    binary.getExpressionSymbol().equals("OR"),
                    operands(binary).stream()
                            .map(operand -> condition(operand, favourable))
                            .toList());
        }
        Term predicate = compile(expression);
        return evaluation -> evaluation.assuming(favourable, predicate);
    }

    /** The operands of a chain of one operator, from left to right. The parser nests a chain as deep as it is long. */
    private static Deque<Expression> operands(BinaryExpression chain) {
        Deque<Expression> operands = new ArrayDeque<>();
        Expression rest = chain;
        while (rest instanceof BinaryExpression link
                && link.getExpressionSymbol().equals(chain.getExpressionSymbol())) {
            operands.addFirst(link.getRight());
            rest = link.getLeft();
        }
        operands.addFirst(rest);
        return operands;
    }

    /** Returns the strings of which a property must equal one for a condition to be true, or null if the condition does not list them. */
    static @Nullable Set<String> requiredValues(Expression condition, String property) {
        if (!(condition instanceof BinaryExpression binary)) {
            return null;
        }
        if (!isLogical(binary.getExpressionSymbol())) {
            return binary.getExpressionSymbol().equals("=")
                            && binary.getLeft() instanceof PropertyExpression left
                            && left.getName().equals(property)
                            && binary.getRight() instanceof ConstantExpression right
                            && right.getValue() instanceof String value
                    ? Set.of(value)
                    : null;
        }
        boolean needsAll = binary.getExpressionSymbol().equals("AND");
        Set<String> union = new HashSet<>();
        for (Expression operand : operands(binary)) {
            Set<String> values = requiredValues(operand, property);
            if (needsAll == (values != null)) {
                return values; // one operand restricts a conjunction, and one frees a disjunction
            } else if (values != null) {
                union.addAll(values);
            }
        }
        return needsAll ? null : union;
    }

    private static boolean isLogical(String symbol) {
        return symbol.equals("AND") || symbol.equals("OR");
    }

    private Term compile(Expression expression) {
        if (expression instanceof ConstantExpression constant) {
            Object value = constant.getValue();
            return evaluation -> value;
        }
        if (expression instanceof PropertyExpression property) {
            String name = property.getName();
            return evaluation -> evaluation.property(name);
        }
        return expression instanceof UnaryExpression unary ? unary(unary) : binary((BinaryExpression) expression);
    }

    private Term unary(UnaryExpression expression) {
        String symbol = expression.getExpressionSymbol();
        if (symbol.equals("NOT")) {
            return condition(expression, true);
        }
        Term operand = symbol.equals("-") ? value(expression.getRight()) : compile(expression.getRight());
        return switch (symbol) {
            case "" -> evaluation -> evaluation.truth(operand.evaluate(evaluation));
            case "-" -> evaluation -> Numbers.negate(evaluation.number(operand.evaluate(evaluation)));
            case "LIKE" -> like(operand, likes.next());
            default -> evaluation -> in(expression, operand.evaluate(evaluation));
        };
    }

    private static Term like(Term operand, Like pattern) {
        return evaluation ->
                operand.evaluate(evaluation) instanceof String text ? pattern.matches(text, evaluation) : null;
    }

    /** Only the parser's expression knows its list. */
    private static @Nullable Object in(Expression list, @Nullable Object value) {
        try {
            return value == null ? null : list.evaluate(new Only(value));
        } catch (FilterException e) {
            return null;
        }
    }

    private Term binary(BinaryExpression expression) {
        String symbol = expression.getExpressionSymbol();
        if (isLogical(symbol)) {
            return condition(expression, true);
        }
        if (symbol.equals("=")) {
            Term left = compile(expression.getLeft());
            return expression.getRight() instanceof ConstantExpression constant && constant.getValue() == null
                    ? evaluation -> left.evaluate(evaluation) == null
                    : equality(left, compile(expression.getRight()));
        }
        Term left = value(expression.getLeft());
        Term right = value(expression.getRight());
        return switch (symbol) {
            case "<" -> comparison(left, right, order -> order < 0);
            case "<=" -> comparison(left, right, order -> order <= 0);
            case ">" -> comparison(left, right, order -> order > 0);
            case ">=" -> comparison(left, right, order -> order >= 0);
            default ->
                evaluation -> Numbers.calculate(
                        symbol.charAt(0),
                        evaluation.number(left.evaluate(evaluation)),
                        evaluation.number(right.evaluate(evaluation)));
        };
    }

    /** This check also keeps the terms small: BETWEEN has its operand twice, so nesting it would double them at each level. */
    private Term value(Expression expression) {
        if (expression instanceof BooleanExpression) {
            throw new IllegalArgumentException("a condition is used as a number");
        }
        return compile(expression);
    }

    /** The decisive value is true for OR, and false for AND. */
    private static Term logic(Boolean decisive, List<Term> operands) {
        return evaluation -> {
            boolean unknown = false;
            for (Term operand : operands) {
                Object value = operand.evaluate(evaluation);
                if (decisive.equals(value)) {
                    return decisive;
                }
                unknown |= value == null;
            }
            return unknown ? null : Boolean.valueOf(!decisive);
        };
    }

    private static Term equality(Term left, Term right) {
        return evaluation -> {
            Object first = left.evaluate(evaluation);
            Object second = right.evaluate(evaluation);
            if (first == null || second == null) {
                return null;
            }
            if (first instanceof Number || second instanceof Number) {
                return Numbers.are(evaluation.number(first), evaluation.number(second), order -> order == 0);
            }
            if (first instanceof Boolean || second instanceof Boolean) {
                Boolean truth = evaluation.truth(first);
                return truth != null && truth.equals(evaluation.truth(second));
            }
            return first instanceof String && first.equals(second);
        };
    }

    private static Term comparison(Term left, Term right, IntPredicate wanted) {
        return evaluation -> {
            Object first = left.evaluate(evaluation);
            Object second = right.evaluate(evaluation);
            return (first == null || second == null)
                    ? null
                    : Boolean.valueOf(Numbers.are(evaluation.number(first), evaluation.number(second), wanted));
        };
    }

    /** A message in which every property has one value. */
    private record Only(Object value) implements Filterable {
        @Override
        public Object getProperty(String name) {
            return value;
        }

        @Override
        public <T> @Nullable T getBodyAs(Class<T> type) {
            return null;
        }

        @Override
        public @Nullable Object getLocalConnectionId() {
            return null;
        }
    }
}
