package io.ngrid.architecture.planted.node;

/** Dispatches on a sealed type in legal and illegal ways. */
public final class Shapes {
    sealed interface Shape {}

    record Circle(int radius) implements Shape {}

    record Square(int side) implements Shape {}

    record Line(int length) implements Shape {}

    private Shapes() {}

    static int exhaustively(Shape shape) {
        return switch (shape) {
            case Circle(int radius) -> radius;
            case Square square when square.side() > 0 -> square.side();
            case Square _, Line _ -> 0;
        };
    }

    static int byTwoPatterns(Shape shape) {
        return shape instanceof Circle circle ? circle.radius() : shape instanceof Square square ? square.side() : 0;
    }

    static int byChain(Shape shape) {
        if (shape instanceof Circle circle) {
            return circle.radius();
        } else if (shape instanceof Square square) {
            return square.side();
        }
        return shape instanceof Line line ? line.length() : 0;
    }

    static int byDefault(Shape shape) {
        return switch (shape) {
            case Circle circle -> circle.radius();
            default -> 0;
        };
    }

    static int byTotalPattern(Shape shape) {
        return switch (shape) {
            case Circle circle -> circle.radius();
            case Shape _ -> 0;
        };
    }
}
