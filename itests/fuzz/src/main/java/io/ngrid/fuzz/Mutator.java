package io.ngrid.fuzz;

import java.util.Arrays;
import java.util.SplittableRandom;

/** Derives corrupt input from valid input. */
final class Mutator {
    private static final int MAX_RANDOM_BYTES = 300;
    private static final byte[] EXTREMES = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};

    private Mutator() {}

    static byte[] mutate(byte[] valid, SplittableRandom random) {
        if (valid.length == 0) {
            return randomBytes(random.nextInt(MAX_RANDOM_BYTES), random);
        }
        int at = random.nextInt(valid.length);
        int length = 1 + random.nextInt(Math.min(64, valid.length - at));
        return switch (random.nextInt(6)) {
            case 0 -> randomBytes(random.nextInt(MAX_RANDOM_BYTES), random);
            case 1 -> Arrays.copyOf(valid, at);
            case 2 -> flipBits(valid, random);
            case 3 -> splice(valid, at + length, valid, at); // duplicate a range
            case 4 -> splice(valid, at, valid, at + length); // drop a range
            default -> extreme(valid, at, length, random);
        };
    }

    static byte[] randomBytes(int length, SplittableRandom random) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] flipBits(byte[] valid, SplittableRandom random) {
        byte[] mutated = valid.clone();
        for (int i = random.nextInt(4); i >= 0; i--) {
            mutated[random.nextInt(mutated.length)] ^= (byte) (1 << random.nextInt(8));
        }
        return mutated;
    }

    /** Produces lengths and counts that are huge or negative. */
    private static byte[] extreme(byte[] valid, int at, int length, SplittableRandom random) {
        byte[] mutated = valid.clone();
        Arrays.fill(mutated, at, at + Math.min(length, 9), EXTREMES[random.nextInt(EXTREMES.length)]);
        return mutated;
    }

    private static byte[] splice(byte[] first, int end, byte[] second, int from) {
        byte[] both = Arrays.copyOf(first, end + second.length - from);
        System.arraycopy(second, from, both, end, second.length - from);
        return both;
    }
}
