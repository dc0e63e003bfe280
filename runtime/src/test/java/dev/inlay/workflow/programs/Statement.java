package dev.inlay.workflow.programs;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A part of a generated workflow program. Each statement has a text as its value.
 *
 * @param number a duration or a time in seconds, which is even
 */
public record Statement(Kind kind, String label, int number, List<Statement> parts) {

    public enum Kind {
        CALL(0),
        FAILING_CALL(0),
        SLEEP(0),
        AWAIT_SIGNAL(0),
        THROW(0),
        ON_FAILURE(0),
        SEQUENCE(3),
        LOOP(1),
        IF(3),
        CATCH_ACTIVITY_FAILURE(2),
        CATCH_ALL(2),
        FINALLY(2),
        UNCANCELLABLE(1),
        PARALLEL(3);

        private final int parts;

        Kind(int parts) {
            this.parts = parts;
        }
    }

    /** A signal arrives every two seconds until then. */
    public static final int LAST_SIGNAL = 8;

    public static Statement generate(Random random) {
        return generate(random, "s", 1 + random.nextInt(4), true);
    }

    private static Statement generate(Random random, String label, int depth, boolean isRoot) {
        boolean isLeaf = depth == 0 || random.nextInt(6) == 0;
        List<Kind> kinds = Stream.concat(
                        Stream.of(Kind.values()), Stream.of(Kind.CALL, Kind.CALL, Kind.CALL, Kind.PARALLEL))
                .filter(kind -> (kind.parts == 0) == isLeaf && (isRoot || kind != Kind.ON_FAILURE))
                .toList();
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        List<Statement> parts = IntStream.range(0, kind.parts)
                .mapToObj(i -> generate(random, label + i, depth - 1, isRoot && kind != Kind.PARALLEL))
                .map(part -> kind == Kind.PARALLEL ? part.afterACall() : part)
                .toList();
        return new Statement(kind, label, 2 + 2 * random.nextInt(LAST_SIGNAL / 2), parts);
    }

    /** So that a function fails only after its start, and leaves no task behind. */
    private Statement afterACall() {
        return kind == Kind.CALL || kind == Kind.FAILING_CALL
                ? this
                : new Statement(
                        Kind.SEQUENCE, label, 0, List.of(new Statement(Kind.CALL, label + "b", 2, List.of()), this));
    }

    Statement part(int index) {
        return parts.get(index);
    }
}
