package dev.inlay.internal.workflow;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A pattern with the syntax of Go's {@code path.Match}: {@code *}, {@code ?}, {@code [a-z]}, {@code [^a-z]} and the escape {@code \}. The
 * first two do not match a slash. Matching needs no backtracking. Immutable.
 */
final class Glob {

    /** @param repeats whether it matches any number of characters, instead of one */
    private record Part(IntPredicate accepts, boolean repeats) {}

    private final List<Part> parts = new ArrayList<>();

    /** @throws IllegalArgumentException if the pattern is malformed */
    Glob(String pattern) {
        Deque<Integer> rest = new ArrayDeque<>(pattern.codePoints().boxed().toList());
        while (!rest.isEmpty()) {
            int next = rest.remove();
            if (next == '*' || next == '?') {
                parts.add(new Part(character -> character != '/', next == '*'));
            } else if (next == '[') {
                parts.add(new Part(characterClass(rest), false));
            } else {
                int literal = next == '\\' ? take(rest) : next;
                parts.add(new Part(character -> character == literal, false));
            }
        }
    }

    private static IntPredicate characterClass(Deque<Integer> rest) {
        boolean isNegated = skip(rest, '^');
        List<IntPredicate> ranges = new ArrayList<>();
        do {
            int low = bound(rest);
            int high = skip(rest, '-') ? bound(rest) : low;
            ranges.add(character -> character >= low && character <= high);
        } while (!skip(rest, ']'));
        return character -> ranges.stream().anyMatch(range -> range.test(character)) != isNegated;
    }

    private static int bound(Deque<Integer> rest) {
        int next = take(rest);
        if (next == '-' || next == ']') {
            throw new IllegalArgumentException("a range of characters is incomplete");
        }
        return next == '\\' ? take(rest) : next;
    }

    private static boolean skip(Deque<Integer> rest, int expected) {
        boolean isNext = Integer.valueOf(expected).equals(rest.peek());
        if (isNext) {
            rest.remove();
        }
        return isNext;
    }

    private static int take(Deque<Integer> rest) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("it ends within [ ] or after \\");
        }
        return rest.remove();
    }

    boolean matches(String name) {
        // The numbers of parts that the characters so far can have passed.
        BitSet passed = new BitSet();
        passed.set(0);
        for (int character : name.codePoints().toArray()) {
            skipRepetitions(passed);
            BitSet next = new BitSet();
            for (int i = 0; i < parts.size(); i++) {
                if (passed.get(i) && parts.get(i).accepts().test(character)) {
                    next.set(parts.get(i).repeats() ? i : i + 1);
                }
            }
            passed = next;
        }
        skipRepetitions(passed);
        return passed.get(parts.size());
    }

    private void skipRepetitions(BitSet passed) {
        for (int i = 0; i < parts.size(); i++) {
            if (passed.get(i) && parts.get(i).repeats()) {
                passed.set(i + 1);
            }
        }
    }
}
